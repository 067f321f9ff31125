import { apiPath, apiQuery } from "#app/_client/requests/api-query.ts";
import type { AssessedCoverage, DestinationList, SoleCopies } from "#core/backup/destinations/contract.ts";

export const destinationsQuery = apiQuery<DestinationList>("copies", "/destinations");

export const coverageQuery = apiQuery<AssessedCoverage>("copies", "/copies/coverage");

export const soleCopiesQuery = (id: string) =>
  apiQuery<SoleCopies>("copies", apiPath`/destinations/${id}/sole-copies`, { every: false });
