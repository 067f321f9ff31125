import { apiPath, apiQuery } from "#app/_client/requests/api-query.ts";
import { choosePollInterval } from "#app/_client/requests/change-stream.ts";
import { neverRefetch } from "#app/_client/requests/never-refetch.ts";
import { isRestoreInProgress, isRestoreMonitored } from "#app/_client/shared-data/restore-state.ts";
import type { ValueDifference } from "#core/inspect/comparisons/contract.ts";
import type { AuthMethodsCheck, PreflightView, RestoreDetail } from "#core/restore/full/contract.ts";

const movingMs = 1_000;
const waitingMs = 2_000;
const calmMs = 5_000;
const quietMs = 15_000;

/** Polled often, because users wait for it. The server takes samples only as often as this polls. */
export const restoreDetailQuery = (id: string) =>
  apiQuery<RestoreDetail>("restores", apiPath`/restores/${id}`, { every: choosePollIntervalMs });

function choosePollIntervalMs(row: RestoreDetail | undefined): number {
  if (row === undefined) return calmMs;
  if (isRestoreInProgress(row)) return movingMs;
  if (row.state === "waiting") return choosePollInterval(waitingMs);
  return isRestoreMonitored(row) ? calmMs : choosePollInterval(quietMs);
}

/** The server reports every new result. Only the progress bar of a long comparison is polled. */
export const preflightQuery = (id: string) =>
  apiQuery<PreflightView>("preflights", apiPath`/restores/preflights/${id}`, {
    every: (preflight) => {
      if (preflight?.state !== "running") return choosePollInterval(quietMs);
      return preflight.progress === null ? choosePollInterval(movingMs) : movingMs;
    },
  });

/** A key before and after a full restore, from the comparison of its preflight. */
export const impactValueQuery = (comparisonId: string, keyId: string) => ({
  ...apiQuery<ValueDifference>("comparisons", apiPath`/comparisons/${comparisonId}/value`, {
    input: { keyId, masked: true },
    every: false,
  }),
  ...neverRefetch,
});

/** Asked again each time its dialog opens, because the user may have added an address. */
export const authMethodsCheckQuery = (id: string) => ({
  ...apiQuery<AuthMethodsCheck>("clusters", apiPath`/restores/${id}/auth-methods/check`, { every: false }),
  gcTime: 0,
});
