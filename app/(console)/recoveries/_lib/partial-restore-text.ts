import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import { restorableKindLabels } from "#app/_ui/restores/restorable-kinds.ts";
import { type BadgeSpec, type StateName, states } from "#app/_ui/status/states.ts";
import { formatNumber } from "#app/_ui/text/format.ts";
import { formatAndList, formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { stripSelectionSuffixes } from "#core/kernel/text/selection-suffix.ts";
import type {
  PartialRestore,
  PartialRestoreCounts,
  PartialRestoreState,
  PlannedSelection,
  UnrestoredItems,
} from "#core/restore/partial/contract.ts";
import { countWrites, isRevertPlan, replacedPlanText } from "#core/restore/partial/names.ts";
import { formatMoreSuffix } from "#core/restore/partial/sentence.ts";

const stateNames = {
  planning: ["running", "Planning"],
  planned: ["todo", "Planned"],
  applying: ["running", "Restoring"],
  applied: ["done", "Restored"],
  partial: ["warning", "Partly restored"],
  failed: ["failed", "Failed"],
  interrupted: ["interrupted", "Interrupted"],
  undoing: ["running", "Undoing"],
  undone: ["cancelled", "Undone"],
  "undone-partial": ["warning", "Partly undone"],
} as const satisfies Record<PartialRestoreState, readonly [StateName, string]>;

const requestStateNames = {
  waiting: ["waiting", "Waiting for approval"],
  declined: ["declined", "Declined"],
  expired: ["expired", "Expired"],
} as const;

/** The state of a partial restore as shown in a row. A plan has the state of its request, if there is one. */
export function toPartialRestoreBadge({
  state,
  requestState,
  outcomeText,
}: Pick<PartialRestore, "state" | "requestState" | "outcomeText">): BadgeSpec {
  const [name, word] =
    outcomeText === replacedPlanText
      ? (["cancelled", "Replaced"] as const)
      : requestState === undefined || requestState === "approved"
        ? stateNames[state]
        : requestStateNames[requestState];
  return { name, word, tone: states[name].tone };
}

/** In these states, the page polls every second. */
export function isPartialRestoreInProgress(row: Pick<PartialRestore, "state">): boolean {
  return row.state === "planning" || row.state === "applying" || row.state === "undoing";
}

/** Whether it has ended, and the datacenter still has what it wrote. */
export const isInEffect = ({ state, undoneAt }: Pick<PartialRestore, "state" | "undoneAt">): boolean =>
  undoneAt === null && (state === "applied" || state === "partial" || state === "interrupted");

/** Consul's refusals, and the notes about what it hides. A plan only stores them as texts. */
const refusalPattern =
  /permission denied|ACL not found|must be bootstrapped|token (?:can't read|does not exist|has expired)/i;

/** Whether Consul has refused the token or hidden records from it, or the plan changes the token's permissions. */
export function mayNeedOtherToken({
  state,
  counts,
  warnings,
  notes,
  outcomeText,
}: Pick<PartialRestore, "state" | "counts" | "warnings" | "notes" | "outcomeText">): boolean {
  return (
    counts.refused > 0 ||
    // What Consul refuses to undo stays applied.
    (state === "undone-partial" && counts.applied > 0) ||
    warnings.some(({ name, detail }) => name === "token" || refusalPattern.test(detail)) ||
    refusalPattern.test([outcomeText, ...notes].join())
  );
}

/** "Keys" if only keys are selected, "records" if there are none. */
function chooseNouns(selections: readonly PlannedSelection[]): readonly [one: string, many: string] {
  const records = selections.filter((selection) => "kind" in selection).length;
  if (records === 0) return ["key", "keys"];
  return records === selections.length ? ["record", "records"] : ["key or record", "keys and records"];
}

type Chosen = { counts: PartialRestoreCounts; selections: readonly PlannedSelection[] };

type Plan = Chosen & Pick<PartialRestore, "clusterName" | "datacenter">;

/** The count with its noun: `15 keys`. */
export function formatSelectedItemCount({ selections }: Pick<Chosen, "selections">, count: number): string {
  const [singular, many] = chooseNouns(selections);
  return formatCountWithNoun(count, singular, many);
}

/** `12 keys to create, 3 to change, 40 unchanged`. */
export function describePlanCounts({ counts, selections }: Chosen): string {
  const { create, update, unchanged } = counts;
  const parts = [
    { count: create, words: "to create" },
    { count: update, words: "to update" },
    { count: counts.delete, words: "to delete" },
    { count: unchanged, words: "unchanged" },
  ].filter(({ count }) => count > 0);
  if (parts.length === 0) return "Nothing to restore";
  return parts
    .map(({ count, words }, index) =>
      index === 0
        ? `${formatSelectedItemCount({ selections }, count)} ${words}`
        : `${formatNumber(count)} ${words}`,
    )
    .join(", ");
}

/** The text of the button: what is restored, and where. */
export function formatPartialRestoreButton(row: Plan): string {
  const { create, update, delete: deleted } = row.counts;
  if (deleted > 0 && create + update === 0)
    return `Delete ${formatSelectedItemCount(row, deleted)} in ${formatDatacenterLabel(row)}`;
  const itemsText =
    deleted > 0
      ? `${formatNumber(create + update)} and delete ${formatNumber(deleted)}`
      : formatSelectedItemCount(row, create + update);
  return `Restore ${itemsText} in ${formatDatacenterLabel(row)}`;
}

/** The text of the approver's button: everything that it does. */
export function formatApproveButton(row: Chosen): string {
  const { create, update, delete: deleted } = row.counts;
  const restored = formatSelectedItemCount(row, create + update);
  if (deleted === 0) return `Approve and restore ${restored}`;
  if (create + update === 0) return `Approve and delete ${formatSelectedItemCount(row, deleted)}`;
  return `Approve: restore ${restored}, delete ${formatNumber(deleted)}`;
}

/** Describes a plan that a user applied without an approval: `restored 2 keys`. */
export function describeWhatUserApplied(row: Chosen & Pick<PartialRestore, "state">): string {
  const { applied, undone, undoConflict, delete: deleted } = row.counts;
  const restored = applied + undone + undoConflict;
  if (row.state === "applying" || restored === 0) return "started this restore";
  return deleted > 0 ? "applied this plan" : `restored ${formatSelectedItemCount(row, restored)}`;
}

export const describeDeletions = ({
  counts,
  warnings,
}: Pick<PartialRestore, "counts" | "warnings">): string =>
  counts.delete === 0 && !warnings.some(({ name }) => name === "deleted_items")
    ? "This plan deletes nothing."
    : "Snapkeep keeps a copy of everything that this plan deletes.";

export function formatUndoSentence(row: Plan): string {
  return `Undo the restore of ${formatSelectedItemCount(row, row.counts.applied)} in ${formatDatacenterLabel(row)}`;
}

type Row = Plan & Pick<PartialRestore, "state"> & Partial<Pick<PartialRestore, "missing" | "requestState">>;

/** The part of the selection that the plan or its result lacks. null: none, or it is irrelevant in this state. */
export function findUnrestoredItems({ state, missing }: Row): UnrestoredItems | null {
  const isAboutIt = state === "planned" || state === "partial" || state === "failed";
  return isAboutIt && missing !== undefined && missing.count > 0 ? missing : null;
}

/** Its `missing` has the keys that differed afterwards, also those that the plan didn't have. */
const isDifferingRevert = ({ state, selections }: Row): boolean =>
  state === "partial" && isRevertPlan(selections);

const titleNamesMax = 2;

/** The keys that differ after a revert. Empty if the title names them all. */
export function describeDifferingKeys(row: Row): string {
  const missing = findUnrestoredItems(row);
  if (missing === null || !isDifferingRevert(row) || missing.count <= titleNamesMax) return "";
  return `Keys that differ: ${missing.names.join(", ")}${formatMoreSuffix(missing.count - missing.names.length)}`;
}

/** The sentence that the page opens with. */
export function formatPartialRestoreTitle(row: Row): string {
  const missing = findUnrestoredItems(row);
  if (missing === null) return formatStateTitle(row);
  const firstNames = missing.names.slice(0, titleNamesMax);
  const unnamedCount = missing.count - firstNames.length;
  const itemsText = formatAndList(
    unnamedCount === 0 ? firstNames : [...firstNames, `${formatNumber(unnamedCount)} more`],
  );
  if (row.state === "planned") return `The plan doesn't include ${itemsText}`;
  if (isDifferingRevert(row))
    return `${itemsText} ${missing.count === 1 ? "differs" : "differ"} from the snapshot`;
  return `${itemsText} ${missing.count === 1 ? "wasn't" : "weren't"} restored`;
}

function formatStateTitle(row: Row): string {
  const { state, counts } = row;
  const datacenter = formatDatacenterLabel(row);
  switch (state) {
    case "planning":
      return "Checking what would change";
    case "planned":
      return describePlanCounts(row);
    case "applying":
      return `Restoring to ${datacenter}`;
    case "applied":
      if (counts.delete > 0 && counts.create + counts.update === 0)
        return `${formatSelectedItemCount(row, counts.delete)} deleted in ${datacenter}`;
      if (counts.delete > 0)
        return `${formatSelectedItemCount(row, counts.create + counts.update)} restored and ${formatNumber(counts.delete)} deleted in ${datacenter}`;
      return countWrites(counts) === 0
        ? `Nothing to restore${counts.unchanged > 0 ? ": everything already matched" : ""}`
        : `${formatSelectedItemCount(row, counts.applied + counts.matched)} restored in ${datacenter}`;
    case "partial":
      if (counts.applied + counts.matched === 0) return "Nothing was written";
      return `${isDifferingRevert(row) ? "" : "Only "}${formatSelectedItemCount(row, counts.applied + counts.matched)} ${counts.delete > 0 ? "restored or deleted" : "restored"}`;
    case "failed":
      return "Nothing was written";
    case "interrupted":
      return `Interrupted after ${formatSelectedItemCount(row, counts.applied)}`;
    case "undoing":
      return `Undoing the changes in ${datacenter}`;
    case "undone":
      return `${formatSelectedItemCount(row, counts.undone)} undone in ${datacenter}`;
    case "undone-partial":
      return counts.undone === 0
        ? "Nothing was undone"
        : `Only ${formatSelectedItemCount(row, counts.undone)} undone`;
    default:
      return state satisfies never;
  }
}

/** What the state means for the datacenter, and what to do if something is missing. Empty if the title says it all. */
export function explainPartialRestore(row: Row): string {
  if (row.requestState === "declined" || row.requestState === "expired") return "Nothing was written.";
  const todo = findUnrestoredItems(row)?.todos.join(" ");
  if (todo === undefined) return explainState(row);
  if (row.state === "planned") return `${describePlanCounts(row)}. Nothing has been written yet. ${todo}`;
  return `${row.counts.applied + row.counts.matched === 0 ? "Nothing was written" : formatStateTitle(row)}. ${todo}`;
}

function explainState(row: Row): string {
  const { state, counts } = row;
  const datacenter = formatDatacenterLabel(row);
  switch (state) {
    case "planning":
      return `Comparing the archive with ${datacenter}. Nothing has been written yet.`;
    case "planned":
      if (row.requestState === "waiting")
        return "Nothing has been written yet. If an item has changed in Consul since the plan, Snapkeep skips it.";
      if (countWrites(counts) > 0)
        return "Nothing has been written yet. If an item changes in Consul before you confirm, Snapkeep skips it.";
      return counts.unchanged > 0
        ? `${datacenter} already has this data.`
        : "The selected items already exist, aren't in the snapshot, or were left out of the plan.";
    case "applying":
      return "Anything that changed since the plan was created is skipped. You can close this page.";
    case "applied":
      return counts.matched === 0
        ? ""
        : `Someone else had already made ${formatNumber(counts.matched)} of the planned changes.`;
    case "partial":
      return "Someone else changed the others in the meantime, or Consul rejected them. See the list for details.";
    case "failed":
      return `${datacenter} was not changed.`;
    case "interrupted":
      return counts.unknown === 0
        ? "The changes that were written stay in place. The others weren't sent."
        : `${formatSelectedItemCount(row, counts.unknown)} may or may not have been written. See the list for details.`;
    case "undoing":
      return "Anything changed since the restore is skipped.";
    case "undone":
      return "";
    case "undone-partial":
      return "Someone else changed the others, Consul rejected them, or their state is unknown. See the list for details.";
    default:
      return state satisfies never;
  }
}

/** What was selected. A folder is named once, even if the plan both restores and deletes keys there. */
export const listSelectionLabels = (selections: readonly PlannedSelection[]): string[] => [
  ...new Set(selections.map(formatSelectionLabel)),
];

function formatSelectionLabel(selection: PlannedSelection): string {
  if ("differences" in selection) return stripSelectionSuffixes(selection.differences);
  if ("folder" in selection) return selection.only?.join(", ") ?? selection.folder;
  if ("prefix" in selection) return selection.prefix === "" ? "All keys" : `${selection.prefix}…`;
  if ("keyId" in selection) return decodeKeyName(selection.keyId);
  if ("identity" in selection) return `${restorableKindLabels[selection.kind]} ${selection.identity}`;
  const except = selection.except?.length ? `, except ${formatNumber(selection.except.length)}` : "";
  return `${restorableKindLabels[selection.kind]}: ${selection.lossId === undefined ? "all missing" : "all from this loss"}${except}`;
}

/** Decodes the name of a key from its ID. Invalid bytes are replaced. */
function decodeKeyName(keyId: string): string {
  try {
    const binary = atob(keyId.replaceAll("-", "+").replaceAll("_", "/"));
    return new TextDecoder().decode(Uint8Array.from(binary, (character) => character.charCodeAt(0)));
  } catch {
    return keyId;
  }
}
