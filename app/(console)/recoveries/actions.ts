"use server";

import { action } from "#app/_server/action.ts";

export const planPartialRestore = action("recoveries.plan");
export const applyPartialRestore = action("recoveries.apply");
export const requestPartialRestore = action("recoveries.request");
export const approvePartialRestore = action("approvals.agree");
export const declinePartialRestore = action("approvals.decline");
export const undoPartialRestore = action("recoveries.undo");
export const planWithFolders = action("recoveries.addFolders");
export const revealPlannedValue = action("recoveries.reveal");
