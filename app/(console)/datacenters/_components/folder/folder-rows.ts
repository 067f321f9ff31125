import { formatCount, formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type {
  FolderChanges,
  FolderLog,
  FolderRestoreRow,
  FolderSnapshotRow,
} from "#core/restore/folders/contract.ts";
import { describeDifferingKeys } from "#core/restore/partial/names.ts";

export type FolderRow = FolderLog["rows"][number];

const verbs = { changed: "changed", written: "written", added: "added", removed: "deleted" } as const;

/** `1 key changed, 2 added` */
export const formatStepCounts = ({ counts }: Pick<FolderChanges, "counts">): string =>
  (["changed", "written", "added", "removed"] as const)
    .filter((change) => counts[change] > 0)
    .map(
      (change, at) =>
        `${at === 0 ? formatCountWithNoun(counts[change], "key") : formatCount(counts[change])} ${verbs[change]}`,
    )
    .join(", ");

/** How many restores a step includes. They stand between it and its earlier snapshot. */
export const countIncludedRestores = (
  { at, before }: FolderSnapshotRow,
  rows: readonly FolderRow[],
): number =>
  rows.filter((row) => row.type === "restore" && before !== null && row.at > before.takenAt && row.at <= at)
    .length;

/** `maria reverted this folder to 16:00` */
export function describeRestore(
  { kind, byName, keyCount, snapshotTakenAt, isComplete, differingKeyCount }: FolderRestoreRow,
  formatTime: (at: string) => string,
): string {
  const keys = formatCountWithNoun(keyCount ?? 0, "key");
  const target = snapshotTakenAt === null ? "" : ` to ${formatTime(snapshotTakenAt)}`;
  const [done, begun] = {
    full: [`restored the whole datacenter${target}`, `began to restore the whole datacenter${target}`],
    revert: [`reverted this folder${target}`, `began to revert this folder${target}`],
    partial: [`restored ${keys} here`, "began to restore keys here"],
    undo: ["undid a restore here", "began to undo a restore here"],
  }[kind];
  const name = byName ?? "Someone";
  if (differingKeyCount !== undefined)
    return `${name} ${done}, but ${describeDifferingKeys(differingKeyCount)}`;
  return `${name} ${isComplete ? done : begun}`;
}
