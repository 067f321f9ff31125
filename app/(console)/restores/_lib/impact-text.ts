import { formatBytes, formatNumber } from "#app/_ui/text/format.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type { RestoreImpact } from "#core/restore/full/contract.ts";

export type ImpactKey = RestoreImpact["keys"][number];
type Counts = RestoreImpact["total"];

/** In the order of the list: what a restore destroys comes first. */
export const keyChanges = {
  disappears: { sign: "−", tone: "bad", word: "Removed", copyWord: "Removed", className: "c-bad med" },
  reverts: { sign: "~", tone: "warn", word: "Reverted", copyWord: "Replaced", className: "c-warn med" },
  comes_back: { sign: "+", tone: "good", word: "Comes back", copyWord: "Added", className: "t3" },
} as const satisfies Record<ImpactKey["change"], object>;

export const sortKeysByChangeType = (keys: readonly ImpactKey[]): ImpactKey[] =>
  Object.keys(keyChanges).flatMap((change) => keys.filter((key) => key.change === change));

export const countChanges = ({ comesBack, reverts, disappears }: Counts): number =>
  comesBack + reverts + disappears;

export const changesOnlyKeys = ({ total, keysTotal }: RestoreImpact): boolean =>
  countChanges(total) === keysTotal;

/** `12 keys come back, 1 is reverted, 1 is removed`. Empty if nothing differs. */
export function describeImpact(impact: RestoreImpact, isCopy: boolean): string {
  const { comesBack, reverts, disappears } = impact.total;
  const noun = changesOnlyKeys(impact) ? "key" : "record";
  const toPassive = (count: number, verb: string) => ({
    count,
    verb: `${count === 1 ? "is" : "are"} ${verb}`,
  });
  return [
    isCopy
      ? toPassive(comesBack, "added")
      : { count: comesBack, verb: comesBack === 1 ? "comes back" : "come back" },
    toPassive(reverts, isCopy ? "replaced" : "reverted"),
    toPassive(disappears, "removed"),
  ]
    .filter(({ count }) => count > 0)
    .map(
      ({ count, verb }, position) =>
        `${position === 0 ? formatCountWithNoun(count, noun) : formatNumber(count)} ${verb}`,
    )
    .join(", ");
}

/** ` (9 removed, 10 reverted)`: the losses among the keys that aren't shown. Empty if there are none. */
export function describeUnlistedKeyLosses(
  { groups }: RestoreImpact,
  shownKeys: readonly ImpactKey[],
  isCopy: boolean,
): string {
  const keyCounts = groups.find(({ group }) => group === "kv");
  const losses = (["disappears", "reverts"] as const)
    .map((change) => ({
      count: (keyCounts?.[change] ?? 0) - shownKeys.filter((key) => key.change === change).length,
      word: keyChanges[change][isCopy ? "copyWord" : "word"].toLowerCase(),
    }))
    .filter(({ count }) => count > 0)
    .map(({ count, word }) => `${formatNumber(count)} ${word}`);
  return losses.length === 0 ? "" : ` (${losses.join(", ")})`;
}

/** `72 B to 64 B`: the live size, then the size after the restore. */
export const formatSizes = ({ liveBytes, snapshotBytes }: ImpactKey): string =>
  [liveBytes, snapshotBytes]
    .filter((bytes) => bytes !== null)
    .map((bytes) => formatBytes(bytes))
    .join(" to ");
