import type { VerdictList } from "#core/datacenters/contract.ts";
import { apiQuery } from "./api-query.ts";

/** The verdict and the five facts of every datacenter. */
export const verdictsQuery = apiQuery<VerdictList>("verdicts", "/verdicts");

/** The same for the six worst ones, because every page has this list in its navigation. */
export const worstVerdictsQuery = apiQuery<VerdictList>("verdicts", "/verdicts", { input: { limit: 6 } });
