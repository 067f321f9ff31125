import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { streamLiveKeys } from "../keys/list-keys.ts";
import { isLock } from "../keys/locks.ts";
import type { PlanConnection } from "../keys/read-keys.ts";
import { toUnrestoredItems } from "../outcome/missing.ts";
import type { PartialRestoreOutcome } from "../outcome/outcome.ts";
import { hashPlanValue } from "../planning/plan-archive.ts";
import type { StoredPlanFacts } from "../rows.ts";
import { formatLatin1KeyLabel, keyToLatin1 } from "../selection/selection.ts";
import { formatKeyVersion } from "./manifest.ts";

type Ended = { outcome: PartialRestoreOutcome; facts: StoredPlanFacts };

/**
 * Lists the folder again, and compares its names, values and flags with those of the snapshot. Locks aren't compared.
 * @returns the names of the keys that differ.
 */
export async function findFolderDifferences(
  reading: PlanConnection,
  folder: string,
  manifest: ReadonlyMap<string, string | null>,
): Promise<string[]> {
  const differingNames: string[] = [];
  const listedNames = new Set<string>();
  const prefix = keyToLatin1(Buffer.from(folder));
  for await (const { name, live } of streamLiveKeys(reading, prefix, { needsAllKeys: true })) {
    listedNames.add(name);
    const version = manifest.get(name);
    if (version === null || isLock(live)) continue;
    if (version !== formatKeyVersion(hashPlanValue(live.value), live.flags)) differingNames.push(name);
  }
  for (const [name, version] of manifest)
    if (version !== null && !listedNames.has(name)) differingNames.push(name);
  return differingNames.sort();
}

/** The comparison decides the result of a revert, and not its writes, because others can write at the same time. */
export function applyComparison({ outcome, facts }: Ended, differingNames: readonly string[]): Ended {
  const differences = toUnrestoredItems([["differs", differingNames.map(formatLatin1KeyLabel)]]);
  if (differences.count === 0)
    return {
      outcome: { state: "applied", text: `${outcome.text} The folder matches the snapshot.`, audit: "ok" },
      facts: { ...facts, missing: differences },
    };
  const count = formatCountWithNoun(
    differences.count,
    "key in the folder differs",
    "keys in the folder differ",
  );
  const hasWrites = outcome.state !== "applied" || facts.counts.applied + facts.counts.matched > 0;
  return {
    outcome: {
      state: "partial",
      text: `${hasWrites ? outcome.text : "Nothing was written."} ${count} from the snapshot.`,
      audit: facts.counts.applied > 0 ? "ok" : "failed",
    },
    facts: { ...facts, missing: { ...differences, todos: [...differences.todos, ...facts.missing.todos] } },
  };
}

/** For a revert whose folder could not be listed after its writes. */
export const toUncomparedOutcome = (
  { text }: PartialRestoreOutcome,
  cause: string,
): PartialRestoreOutcome => ({
  state: "interrupted",
  text: `${text} It is unknown whether the folder matches the snapshot. ${cause}`.trim(),
  audit: "unknown",
});
