import type { VerdictList } from "#core/datacenters/contract.ts";
import { apiQuery } from "./api-query.ts";

/** The verdict and the five facts of every datacenter. */
export const verdictsQuery = apiQuery<VerdictList>("verdicts", "/verdicts");
