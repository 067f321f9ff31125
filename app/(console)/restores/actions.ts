"use server";

import { action } from "#app/_server/action.ts";
import { followedAction } from "#app/_server/followed-action.ts";
import { preflightQuery } from "./queries.ts";

export const startPreflight = followedAction("restores.startPreflight", { query: preflightQuery });
export const revealImpactValue = action("comparisons.reveal");
export const checkToken = action("restores.checkToken");
export const startRestore = action("restores.start");
export const requestRestore = action("restores.request");
export const approveRestore = action("restores.approve");
export const declineRestore = action("restores.decline");
export const cancelRestore = action("restores.cancel");
export const checkAgain = action("restores.checkAgain");
export const finishWatch = action("restores.finishWatch");
export const writeAuthMethods = action("restores.writeAuthMethods");
export const planNodeRepair = action("restores.planNodeRepair");
export const repairNodes = action("restores.repairNodes");
export const restorePreviousToken = action("restores.usePreviousToken");
export const returnToSafety = action("restores.returnToSafety");
export const dismissRepairs = action("restores.dismissRepairs");
