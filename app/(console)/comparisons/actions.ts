"use server";

import { action } from "#app/_server/action.ts";
import { followedAction } from "#app/_server/followed-action.ts";
import { readPageUrl } from "#app/_server/read-url.ts";
import type { Comparison } from "#core/inspect/comparisons/contract.ts";
import { pageQueries } from "./_lib/listed.ts";
import { compareParams } from "./_lib/params.ts";
import { comparisonQuery } from "./queries.ts";

export const startComparison = followedAction("comparisons.start", {
  query: comparisonQuery,
  next: async (comparison: Comparison) => pageQueries(comparison, await readPageUrl(compareParams)),
});
export const revealDifference = action("comparisons.reveal");
export const exportComparison = action("comparisons.export");
export const planDifferences = action("recoveries.planDifferences");
export const planOneDifference = action("recoveries.plan");
