import { createStore } from "#app/_client/store.ts";
import type { SnapshotRow } from "#core/backup/snapshots/contract.ts";

/** Initial values of the dialog for a new snapshot. */
export type TakeDialogDefaults = { clusterId?: string; datacenter?: string; mode?: "consistent" | "stale" };

export type TakeDialogState =
  { kind: "closed" } | { kind: "form"; seed: TakeDialogDefaults } | { kind: "progress"; id: string };

/** The state of the dialog is outside React, so that it stays open when the page changes. */
const dialog = createStore<TakeDialogState>({ kind: "closed" });

export function openTakeDialog(seed: TakeDialogDefaults = {}): void {
  dialog.set({ kind: "form", seed });
}

export function showTakeProgress(id: string): void {
  dialog.set({ kind: "progress", id });
}

/** Closes the dialog. A snapshot in progress continues; the top bar shows it and announces its end. */
export function closeTakeDialog(): void {
  dialog.set({ kind: "closed" });
}

export function useTakeDialog(): TakeDialogState {
  return dialog.useValue((state) => state);
}

/** Opens the form with the datacenter and the mode of an earlier attempt. */
export function reopenTakeDialog({ clusterId, datacenter, mode }: SnapshotRow): void {
  openTakeDialog({
    ...(clusterId === null ? {} : { clusterId }),
    ...(datacenter === null ? {} : { datacenter }),
    ...(mode === "stale" ? { mode } : {}),
  });
}
