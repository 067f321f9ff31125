import { apiListQuery, apiQuery } from "#app/_client/requests/api-query.ts";
import type {
  AssessedCoverage,
  CopyRulesPreviewInput,
  DestinationList,
} from "#core/backup/destinations/contract.ts";
import type { RetentionEffect } from "#core/backup/retention/contract.ts";

export const destinationsQuery = apiQuery<DestinationList>("copies", "/destinations");

export const coverageQuery = apiQuery<AssessedCoverage>("copies", "/copies/coverage");

/** Previews the effect of the form's retention rules on the copies of a destination. */
export const copyRetentionPreviewQuery = (id: string, input: Omit<CopyRulesPreviewInput, "id">) =>
  apiListQuery<RetentionEffect>("copies", `/destinations/${id}/preview`, { input, every: false });
