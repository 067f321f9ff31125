import { toShortPrintableLine } from "#core/kernel/text/clean-text.ts";
import { formatShortList } from "#core/kernel/text/format-text.ts";
import type { PlannedSelection } from "../contract.ts";
import { countWrites } from "../names.ts";
import { describePlanWrites, formatPlanItems, type PlanWrites } from "../sentence.ts";

/** What was selected, for the audit log and reports. */
export function formatSelectionNames(selections: readonly PlannedSelection[]): string[] {
  return selections.flatMap((selection) => {
    if ("differences" in selection) return toShortPrintableLine(selection.differences);
    if ("folder" in selection)
      return (
        selection.only?.map((name) => toShortPrintableLine(name)) ??
        `${toShortPrintableLine(selection.folder)}*`
      );
    if ("keyId" in selection)
      return toShortPrintableLine(Buffer.from(selection.keyId, "base64url").toString("utf8"));
    if ("prefix" in selection)
      return selection.prefix === "" ? "all keys" : `${toShortPrintableLine(selection.prefix)}*`;
    if ("identity" in selection) return `${selection.kind} ${toShortPrintableLine(selection.identity)}`;
    const except = selection.except?.length
      ? ` except ${toShortPrintableLine(selection.except.join(", "))}`
      : "";
    return `every ${selection.lossId === undefined ? "missing" : "lost"} ${selection.kind}${except}`;
  });
}

type LabelParts = {
  snapshotId: string;
  datacenter: string;
  clusterName: string;
  selections: readonly PlannedSelection[];
  /** Known once the plan is ready. */
  writes?: PlanWrites;
};

/**
 * Names what a plan from a list of differences writes. Its selections only have the titles of that list's groups, such
 * as "Keys without a folder".
 * @returns null for other plans, whose selections say what the user chose.
 */
export function formatListedWrites(
  selections: readonly PlannedSelection[],
  writes: PlanWrites | undefined,
): string | null {
  if (!writes?.changes || !selections.some((selection) => "differences" in selection)) return null;
  const { counts, changes } = writes;
  const keyCount = changes.restoredKeys + changes.deletedKeys;
  if (countWrites(counts) === 0) return null;
  const sentence = describePlanWrites(writes, "planned");
  return sentence?.path
    ? `${toShortPrintableLine(sentence.path, 120)}${sentence.ending}`
    : formatPlanItems(changes, countWrites(counts), keyCount);
}

const labelNamesMax = 3;

/** The target of the audit entries of a partial restore. */
export function formatPartialRestoreLabel({
  snapshotId,
  datacenter,
  clusterName,
  selections,
  writes,
}: LabelParts): string {
  const names = formatSelectionNames(selections).map((name) => toShortPrintableLine(name, 120));
  return `part of ${snapshotId} (${formatListedWrites(selections, writes) ?? formatShortList(names, labelNamesMax)}) into ${datacenter} in ${clusterName}`;
}

/** The selections that a label leaves out or cuts. A later one counts even if it is a part of another name there. */
export const findNamesMissingFromLabel = (label: string, selections: readonly PlannedSelection[]): string[] =>
  formatSelectionNames(selections).filter((name, at) => at >= labelNamesMax || !label.includes(name));
