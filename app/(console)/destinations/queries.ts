import { apiListQuery, apiQuery } from "#app/_client/api-query.ts";
import type {
  AnsweredCoverage,
  DestinationList,
  KeepPreviewInput,
} from "#core/backup/destinations/contract.ts";
import type { Effect } from "#core/backup/retention/contract.ts";

export const destinationsQuery = apiQuery<DestinationList>("copies", "/destinations");

export const coverageQuery = apiQuery<AnsweredCoverage>("copies", "/copies/coverage");

/** Previews the effect of the form's retention rules on the copies of a destination. */
export const keepPreviewQuery = (id: string, input: Omit<KeepPreviewInput, "id">) =>
  apiListQuery<Effect>("copies", `/destinations/${id}/preview`, { input, every: false });
