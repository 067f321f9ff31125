"use server";

import { createServerAction } from "#app/_server/action.ts";
import { createStreamingServerAction } from "#app/_server/followed-action.ts";
import { preflightQuery } from "./queries.ts";

export const startPreflight = createStreamingServerAction("restores.startPreflight", {
  query: preflightQuery,
});
export const revealImpactValue = createServerAction("comparisons.reveal");
export const checkToken = createServerAction("restores.checkToken");
export const startRestore = createServerAction("restores.start");
export const requestRestore = createServerAction("restores.request");
export const approveRestore = createServerAction("restores.approve");
export const declineRestore = createServerAction("restores.decline");
export const cancelRestore = createServerAction("restores.cancel");
export const checkAgain = createServerAction("restores.checkAgain");
export const finishWatch = createServerAction("restores.finishWatch");
export const writeAuthMethods = createServerAction("restores.writeAuthMethods");
export const planNodeRepair = createServerAction("restores.planNodeRepair");
export const repairNodes = createServerAction("restores.repairNodes");
export const restorePreviousToken = createServerAction("restores.usePreviousToken");
export const checkRollbackTokens = createServerAction("restores.checkRollbackTokens");
export const returnToSafety = createServerAction("restores.returnToSafety");
export const dismissRepairs = createServerAction("restores.dismissRepairs");
