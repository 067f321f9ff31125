import { AppError } from "#core/kernel/errors.ts";
import {
  type PartialRestoreSelection,
  type PlannedSelection,
  plannedKeysMax,
} from "#core/restore/partial/contract.ts";
import {
  createSelectionTooLargeError,
  toBulkChoice,
  toKindAndIdentity,
} from "#core/restore/partial/index.ts";
import type { DifferenceGroup, DifferenceList, DifferenceSelection } from "./contract.ts";
import type { SortedDifference } from "./list.ts";

type IsSelected = (groupId: number, itemId: number) => boolean;

const createInvalidGroupsError = (userMessage: string) =>
  new AppError({ code: "invalid_input", field: "groups", userMessage });

/**
 * Checks a selection against its list.
 * @param isOwnDatacenter whether both sides are from the target. Elsewhere, "added" says nothing about its data.
 * @throws AppError `invalid_input`
 */
export function resolveDifferenceSelection(
  list: DifferenceList,
  input: DifferenceSelection,
  isOwnDatacenter: boolean,
) {
  const restoreGroupIds = list.groups
    .filter(({ action, isPreselected }) => (input.view === undefined ? action === "restore" : isPreselected))
    .map(({ id }) => id);
  const groups = new Set(input.groups ?? (input.items === undefined ? restoreGroupIds : []));
  const items = new Set(input.items);
  const except = new Set(input.except);
  const listedIds = new Set(list.groups.flatMap((group) => group.items.map(({ id }) => id)));
  if (
    [...groups].some((id) => id >= list.groups.length) ||
    [...items, ...except].some((id) => !listedIds.has(id))
  )
    throw createInvalidGroupsError("The selected group or item isn't in this comparison. Reload the list.");
  const selectedGroups = list.groups.filter(
    (group) => groups.has(group.id) || group.items.some(({ id }) => items.has(id)),
  );
  if (!isOwnDatacenter && selectedGroups.some(({ action }) => action === "delete"))
    throw createInvalidGroupsError(
      "To delete what was added, both sides of the comparison must be from the target datacenter.",
    );
  const isSelected: IsSelected = (group, item) => (groups.has(group) || items.has(item)) && !except.has(item);
  const selections = new Map(
    selectedGroups.map((group) => [`${group.action} ${group.title}`, toPlannedSelection(group)]),
  );
  return { selections: [...selections.values()], isSelected };
}

function toPlannedSelection({ action, kind, title }: DifferenceGroup): PlannedSelection {
  const differences = `${title} (${action === "delete" ? "additions" : "differences"})`;
  return kind === "kv" ? { differences } : { differences, kind };
}

/**
 * Names each selected key and record, so that the plan leaves the rest of their folders alone.
 * @param showsTarget whether side B is from the target. Otherwise, the list doesn't show the values that the plan overwrites.
 */
export async function collectSelectedDifferences(
  sorted: AsyncIterable<SortedDifference>,
  isSelected: IsSelected,
  showsTarget: boolean,
) {
  const listedIndexes = new Map<string, number>();
  const selectionsToRestore: PartialRestoreSelection[] = [];
  const keys: Buffer[] = [];
  const configEntries: string[] = [];
  for await (const difference of sorted) {
    if ("reason" in difference || !isSelected(difference.group.id, difference.id)) continue;
    if (selectionsToRestore.length + keys.length >= plannedKeysMax) throw createSelectionTooLargeError();
    const { kind, action } = difference.group;
    const { id, after } = difference.line;
    const index = after === null ? 0 : after.modifyIndex;
    if (showsTarget && index !== null) listedIndexes.set(toKindAndIdentity(kind, id), index);
    if (action === "restore")
      selectionsToRestore.push(kind === "kv" ? { keyId: id } : { kind, identity: id });
    else if (kind === "kv") keys.push(Buffer.from(id, "base64url"));
    else configEntries.push(id);
  }
  return toBulkChoice(selectionsToRestore, { deletions: { keys, configEntries }, listedIndexes });
}
