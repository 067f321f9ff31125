import { createStore } from "#app/_client/store.ts";
import type { PartialRestoreSelection } from "#core/restore/partial/contract.ts";
import { selectionsMax } from "#core/restore/partial/names.ts";

/** An item selected in a snapshot, with its description. */
export type SelectedSnapshotItem = { id: string; selection: PartialRestoreSelection; words: string };
type State = { snapshotId: string; chosen: readonly SelectedSnapshotItem[] };

const nothing: readonly SelectedSnapshotItem[] = [];
const store = createStore<State>({ snapshotId: "", chosen: nothing });

const createItemsSelector = (snapshotId: string) => (state: State) =>
  state.snapshotId === snapshotId ? state.chosen : nothing;

export const getSelectedItems = (snapshotId: string): readonly SelectedSnapshotItem[] =>
  createItemsSelector(snapshotId)(store.get());

/**
 * Only one snapshot has a selection at a time; selecting in another one starts again. Ignores items beyond the maximum
 * of a plan.
 */
export function selectSnapshotItem(snapshotId: string, item: SelectedSnapshotItem): void {
  const before = getSelectedItems(snapshotId);
  if (before.length >= selectionsMax || before.some(({ id }) => id === item.id)) return;
  store.set({ snapshotId, chosen: [...before, item] });
}

export function deselectItem(snapshotId: string, id: string): void {
  store.set({ snapshotId, chosen: getSelectedItems(snapshotId).filter((item) => item.id !== id) });
}

export function clearSelectedItems(snapshotId: string): void {
  store.set({ snapshotId, chosen: nothing });
}

/** The selected items of this snapshot. */
export function useSelectedItems(snapshotId: string): readonly SelectedSnapshotItem[] {
  return store.useValue(createItemsSelector(snapshotId));
}
