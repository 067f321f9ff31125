import { createStore } from "#app/_client/store.ts";
import type { SnapshotRow } from "#core/backup/snapshots/contract.ts";

/** Initial values of the dialog for a new snapshot. */
export type TakeDialogDefaults = {
  clusterId?: string;
  datacenter?: string;
  mode?: "consistent" | "stale";
  maxStaleMs?: number;
  note?: string;
  pin?: boolean;
  token?: string;
};

export type TakeDialogState =
  | { kind: "closed" }
  | { kind: "form"; seed: TakeDialogDefaults }
  | { kind: "progress"; id: string; request: TakeDialogDefaults | null };

/** The state of the dialog is outside React, so that it stays open when the page changes. */
const dialog = createStore<TakeDialogState>({ kind: "closed" });

export function openTakeDialog(seed: TakeDialogDefaults = {}): void {
  dialog.set({ kind: "form", seed });
}

/** @param request what the user has entered. It is kept while the dialog is open, because a failed row has no pin or token. */
export function showTakeProgress(id: string, request: TakeDialogDefaults | null = null): void {
  dialog.set({ kind: "progress", id, request });
}

/** Closes the dialog. A snapshot in progress continues; the top bar shows it and announces its end. */
export function closeTakeDialog(): void {
  dialog.set({ kind: "closed" });
}

export function useTakeDialog(): TakeDialogState {
  return dialog.useValue((state) => state);
}

/** The request of an earlier attempt: the user's own if the dialog still has it, or else what its row says. */
export function getTakeRequest({ id, clusterId, datacenter, mode, note }: SnapshotRow): TakeDialogDefaults {
  const state = dialog.get();
  if (state.kind === "progress" && state.id === id && state.request !== null) return state.request;
  return {
    note,
    ...(clusterId === null ? {} : { clusterId }),
    ...(datacenter === null ? {} : { datacenter }),
    ...(mode === "stale" ? { mode } : {}),
  };
}

export function reopenTakeDialog(row: SnapshotRow): void {
  openTakeDialog(getTakeRequest(row));
}
