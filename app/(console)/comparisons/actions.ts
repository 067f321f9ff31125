"use server";

import { createServerAction } from "#app/_server/action.ts";
import { createStreamingServerAction } from "#app/_server/followed-action.ts";
import { readPageUrl } from "#app/_server/read-url.ts";
import type { Comparison } from "#core/inspect/comparisons/contract.ts";
import { compareParams } from "./_lib/params.ts";
import { buildComparisonResultQueries } from "./_lib/result-queries.ts";
import { comparisonQuery } from "./queries.ts";

export const startComparison = createStreamingServerAction("comparisons.start", {
  query: comparisonQuery,
  next: async (comparison: Comparison) =>
    buildComparisonResultQueries(comparison, await readPageUrl(compareParams)),
});
export const revealDifference = createServerAction("comparisons.reveal");
export const exportComparison = createServerAction("comparisons.export");
export const planDifferences = createServerAction("recoveries.planDifferences");
export const matchDifferenceItems = createServerAction("comparisons.matchItems");
