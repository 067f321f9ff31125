import type { DifferenceLine } from "#core/engine/archive/thread/index.ts";
import { getDeepestFolder } from "#core/kernel/consul/key-folders.ts";
import { createFieldError } from "#core/kernel/errors.ts";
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
import { describeLeftChanges, isPartOfChange } from "./left-changes.ts";
import { decodeDifferenceKey } from "./left-out.ts";
import type { SortedDifference } from "./list.ts";
import {
  createItemBitmap,
  decodeItemBitmap,
  hasItem,
  type ItemBitmap,
  listItemIds,
  setItems,
} from "./names.ts";

type IsSelected = (groupId: number, itemId: number) => boolean;

const createInvalidGroupsError = (userMessage: string) => createFieldError("groups", userMessage);

const createUnlistedError = () =>
  createInvalidGroupsError("The selected group or item isn't in this comparison. Reload the list.");

/** The items of a list have the IDs from 1 to this number. */
const countItems = ({ groups }: DifferenceList): number =>
  groups.reduce((last, { itemRanges }) => Math.max(last, itemRanges.at(-1)?.[1] ?? 0), 0);

/** @throws AppError `invalid_input` */
export function parseItemBitmap(text: string, list: DifferenceList): ItemBitmap {
  let bitmap: ItemBitmap;
  try {
    bitmap = decodeItemBitmap(text);
  } catch {
    throw createFieldError("itemBitmap", "The bitmap must be in base64url.");
  }
  const unlistedIds = listItemIds([
    [0, 0],
    [countItems(list) + 1, bitmap.length * 8],
  ]);
  for (const id of unlistedIds) if (hasItem(bitmap, id)) throw createUnlistedError();
  return bitmap;
}

function hasItemOfGroup(items: ItemBitmap, { itemRanges }: DifferenceGroup): boolean {
  for (const id of listItemIds(itemRanges)) if (hasItem(items, id)) return true;
  return false;
}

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
  const hasItems = input.items !== undefined || input.itemBitmap !== undefined;
  const groups = new Set(input.groups ?? (hasItems ? [] : restoreGroupIds));
  const except = new Set(input.except);
  const itemCount = countItems(list);
  if (
    [...groups].some((id) => id >= list.groups.length) ||
    [...(input.items ?? []), ...except].some((id) => id < 1 || id > itemCount)
  )
    throw createUnlistedError();
  const items = setItems(parseItemBitmap(input.itemBitmap ?? "", list), input.items ?? [], true);
  const selectedGroups = list.groups.filter((group) => groups.has(group.id) || hasItemOfGroup(items, group));
  if (!isOwnDatacenter && selectedGroups.some(({ action }) => action === "delete"))
    throw createInvalidGroupsError(
      "To delete what was added, both sides of the comparison must be from the target datacenter.",
    );
  const isSelected: IsSelected = (group, item) =>
    (groups.has(group) || hasItem(items, item)) && !except.has(item);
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
  readSorted: () => AsyncIterable<SortedDifference>,
  isSelected: IsSelected,
  showsTarget: boolean,
) {
  const listedIndexes = new Map<string, number>();
  const selectionsToRestore: PartialRestoreSelection[] = [];
  const keys: Buffer[] = [];
  const configEntries: string[] = [];
  const selectedFolders = new Set<string>();
  let leavesChanges = false;
  for await (const difference of readSorted()) {
    if ("reason" in difference) continue;
    if (!isSelected(difference.group.id, difference.id)) {
      leavesChanges ||= isPartOfChange(difference.group);
      continue;
    }
    if (selectionsToRestore.length + keys.length >= plannedKeysMax) throw createSelectionTooLargeError();
    const { kind, action } = difference.group;
    const { id, after } = difference.line;
    const index = after === null ? 0 : after.modifyIndex;
    if (showsTarget && index !== null) listedIndexes.set(toKindAndIdentity(kind, id), index);
    if (kind === "kv") selectedFolders.add(getDeepestFolder(decodeDifferenceKey(difference.line)));
    if (action === "restore")
      selectionsToRestore.push(kind === "kv" ? { keyId: id } : { kind, identity: id });
    else if (kind === "kv") keys.push(Buffer.from(id, "base64url"));
    else configEntries.push(id);
  }
  const notes =
    showsTarget && leavesChanges ? await describeLeftChanges(readSorted(), isSelected, selectedFolders) : [];
  return toBulkChoice(selectionsToRestore, { deletions: { keys, configEntries }, listedIndexes, notes });
}

/** Names a key or record together with its last write on side B. null if Consul has no index for it. */
function toWriteName({ kind, id, after }: DifferenceLine): string | null {
  const index = after === null ? 0 : after.modifyIndex;
  return index === null ? null : `${index} ${toKindAndIdentity(kind, id)}`;
}

/**
 * Finds some items of an earlier list in a later one, where the same keys and records have other IDs. It leaves out those
 * that were written in between, because that could be a hotfix.
 */
export async function matchUnwrittenItems(
  items: ItemBitmap,
  earlier: AsyncIterable<SortedDifference>,
  later: AsyncIterable<SortedDifference>,
): Promise<ItemBitmap> {
  const names = new Set<string | null>();
  for await (const difference of earlier) {
    if ("reason" in difference || !hasItem(items, difference.id)) continue;
    if (names.size >= plannedKeysMax) throw createSelectionTooLargeError();
    names.add(toWriteName(difference.line));
  }
  names.delete(null);
  const ids: number[] = [];
  for await (const difference of later)
    if (!("reason" in difference) && names.has(toWriteName(difference.line))) ids.push(difference.id);
  return createItemBitmap(ids);
}
