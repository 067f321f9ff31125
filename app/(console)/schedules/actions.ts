"use server";

import { action } from "#app/_server/action.ts";

export const saveSchedule = action("schedules.save");
export const saveRetention = action("retention.save");
export const approveChange = action("approvals.agree");
export const declineChange = action("approvals.decline");
export const removeSchedule = action("schedules.remove");
export const releaseSnapshots = action("retention.releaseKept");
export const saveDrillSchedule = action("drills.saveSchedule");
