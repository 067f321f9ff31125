import { apiQuery } from "#app/_client/requests/api-query.ts";
import type { AssessedCoverage, DestinationList } from "#core/backup/destinations/contract.ts";

export const destinationsQuery = apiQuery<DestinationList>("copies", "/destinations");

export const coverageQuery = apiQuery<AssessedCoverage>("copies", "/copies/coverage");
