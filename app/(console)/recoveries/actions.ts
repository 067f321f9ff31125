"use server";

import { createServerAction } from "#app/_server/action.ts";

export const applyPartialRestore = createServerAction("recoveries.apply");
export const requestPartialRestore = createServerAction("recoveries.request");
export const approvePartialRestore = createServerAction("approvals.agree");
export const declinePartialRestore = createServerAction("approvals.decline");
export const undoPartialRestore = createServerAction("recoveries.undo");
export const planWithFolders = createServerAction("recoveries.addFolders");
export const revealPlannedValue = createServerAction("recoveries.reveal");
