import { createStore } from "#app/_client/store.ts";
import type { PartialRestoreSelection } from "#core/restore/partial/contract.ts";
import { selectionsMax } from "#core/restore/partial/names.ts";

/** An item selected in a snapshot, with its description. */
export type Chosen = { id: string; selection: PartialRestoreSelection; words: string };
type State = { snapshotId: string; chosen: readonly Chosen[] };

const nothing: readonly Chosen[] = [];
const store = createStore<State>({ snapshotId: "", chosen: nothing });

const selectChosenItems = (snapshotId: string) => (state: State) =>
  state.snapshotId === snapshotId ? state.chosen : nothing;

export const getChosenItems = (snapshotId: string): readonly Chosen[] =>
  selectChosenItems(snapshotId)(store.get());

/**
 * Only one snapshot has a selection at a time; selecting in another one starts again. Ignores items beyond the maximum
 * of a plan.
 */
export function choose(snapshotId: string, item: Chosen): void {
  const before = getChosenItems(snapshotId);
  if (before.length >= selectionsMax || before.some(({ id }) => id === item.id)) return;
  store.set({ snapshotId, chosen: [...before, item] });
}

export function deselectItem(snapshotId: string, id: string): void {
  store.set({ snapshotId, chosen: getChosenItems(snapshotId).filter((item) => item.id !== id) });
}

export function clearChosen(snapshotId: string): void {
  store.set({ snapshotId, chosen: nothing });
}

/** The selected items of this snapshot. */
export function useChosen(snapshotId: string): readonly Chosen[] {
  return store.useValue(selectChosenItems(snapshotId));
}
