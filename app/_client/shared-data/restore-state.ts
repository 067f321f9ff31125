import type { RestoreRow } from "#core/restore/full/contract.ts";

/** In these states, the page polls every second. */
export function isRestoreInProgress(row: Pick<RestoreRow, "state">): boolean {
  return row.state === "running" || row.state === "interrupted";
}

/** Monitoring continues after the restore has ended. */
export function isRestoreMonitored(row: Pick<RestoreRow, "phase" | "state">): boolean {
  return row.phase === "watching" && row.state !== "running";
}
