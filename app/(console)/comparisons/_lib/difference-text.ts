import { formatNumber } from "#app/_ui/text/format.ts";
import type { Times } from "#app/_ui/text/times.ts";
import { getRecordKindLabels } from "#core/engine/archive/names.ts";
import type { Comparison } from "#core/inspect/comparisons/contract.ts";
import { sumBy, sumField } from "#core/kernel/collections/sum.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type {
  DifferenceGroup,
  DifferenceList,
  DifferenceOutline,
  LeftOutReason,
  OutlineFolder,
  OutlineRow,
} from "#core/restore/differences/contract.ts";
import { countSelectedDifferences, type DifferenceChoice } from "./difference-choice.ts";
import { formatMinute, formatSideTimes } from "./side-text.ts";

/** The word at the end of a row that a partial restore leaves out. */
const reasonTexts: Record<LeftOutReason, string> = {
  locks: "lock",
  vault: "Vault's storage",
  catalog: "catalog",
  issuedTokens: "issued token",
  replicated: "primary datacenter",
  added: "added ACL record",
  unsupported: "needs a full restore",
  newer: "newer",
  returned: "not in the snapshot",
};

function describeReason({ reason, kind }: OutlineFolder): string | null {
  if (reason === undefined) return null;
  return reason === "added" && !kind.startsWith("acl-")
    ? `added ${getRecordKindLabels(kind, "").one}`
    : reasonTexts[reason];
}

export const changeTitles = {
  removed: "Deleted",
  changed: "Changed",
  added: "Added",
  touched: "Written again",
} as const;

const consulTexts = {
  migrated: "Migrated by Consul",
  lost: "Dropped by Consul",
  replicated: "From the primary",
} as const;

export const describeDifferenceRow = ({ change, byConsul }: OutlineRow, folder: OutlineFolder): string =>
  describeReason(folder) ?? (byConsul === null ? changeTitles[change] : consulTexts[byConsul.act]);

/** `3 deleted, 260 changed` */
export const formatFolderChangeCounts = (parts: readonly OutlineFolder[]): string =>
  (["removed", "changed", "added", "touched"] as const)
    .map((change) => ({ change, count: sumBy(parts, ({ changes }) => changes[change]) }))
    .filter(({ count }) => count > 0)
    .map(({ change, count }) => `${formatNumber(count)} ${changeTitles[change].toLowerCase()}`)
    .join(", ");

export function describeDifferenceFolder({ parts }: { parts: readonly OutlineFolder[] }): string {
  const count = sumField(parts, "count");
  const [reason, ...otherReasons] = new Set(parts.map(describeReason));
  const counts =
    !reason || otherReasons.length > 0
      ? formatFolderChangeCounts(parts)
      : `${formatNumber(count)} · ${reason}`;
  // The server leaves out the parts without a match, so the size of several parts is unknown.
  const size = parts.length === 1 ? (parts[0]?.size ?? count) : count;
  return count === size ? counts : `${counts}, of ${formatNumber(size)}`;
}

/** `Undo “3 keys changed in shop/” (00:35)` */
export function formatUndoTitle(
  { title, takenAt }: NonNullable<DifferenceList["change"]>,
  times: Times,
): string {
  const time = formatMinute(takenAt, times);
  return title === "" ? `Undo the ${time} change` : `Undo “${title}” (${time})`;
}

/** @param lostWrites the list, if the page shows lost writes. */
export function formatComparisonTitle(
  comparison: Comparison,
  outline: DifferenceOutline,
  lostWrites: DifferenceList | undefined,
  times: Times,
): string {
  const { keyFolder, search } = outline;
  const folderText = keyFolder === undefined ? "" : ` in ${keyFolder}`;
  const filterText = search === undefined ? folderText : ` matching “${search.pattern}”`;
  if (lostWrites !== undefined && filterText === "") {
    // Records that are back after an accident aren't writes that the datacenter has lost.
    const count =
      outline.total - (lostWrites.leftOut.find(({ reason }) => reason === "returned")?.count ?? 0);
    return count === 0 ? "Lost writes" : `${formatCountWithNoun(count, "write")} may be lost`;
  }
  const { a, b } = comparison;
  const differences = formatCountWithNoun((search ?? outline).total, "difference") + filterText;
  if (a.snapshotId !== null && b.snapshotId !== null)
    return `${differences} between ${formatSideTimes(comparison, times).join(" and ")}`;
  return `${differences} since the ${formatMinute((a.snapshotId === null ? b : a).takenAt, times)} snapshot`;
}

/** The main button: `Restore 12 keys and 1 record…`, `Restore 12 keys, delete 1…` */
export function formatRestoreSelectionButton(
  choice: DifferenceChoice,
  groups: readonly DifferenceGroup[],
): string {
  const summarizeSelectedForAction = (action: DifferenceGroup["action"]) => {
    const acting = groups.filter((group) => group.action === action);
    const total = countSelectedDifferences(choice, acting);
    const keys = countSelectedDifferences(
      choice,
      acting.filter(({ kind }) => kind === "kv"),
    );
    const nouns = [
      keys > 0 && formatCountWithNoun(keys, "key"),
      total > keys && formatCountWithNoun(total - keys, "record"),
    ];
    return { total, text: nouns.filter(Boolean).join(" and ") };
  };
  const restored = summarizeSelectedForAction("restore");
  const deleted = summarizeSelectedForAction("delete");
  if (restored.total === 0) return deleted.total === 0 ? "Restore…" : `Delete ${deleted.text}…`;
  return `Restore ${restored.text}${deleted.total === 0 ? "" : `, delete ${formatNumber(deleted.total)}`}…`;
}
