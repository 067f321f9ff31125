"use server";

import { createServerAction } from "#app/_server/action.ts";

export const saveSchedule = createServerAction("schedules.save");
export const saveRetention = createServerAction("retention.save");
export const approveChange = createServerAction("approvals.agree");
export const declineChange = createServerAction("approvals.decline");
export const removeSchedule = createServerAction("schedules.remove");
export const releaseSnapshots = createServerAction("retention.releaseKept");
export const saveDrillSchedule = createServerAction("drills.saveSchedule");
export const removeRetention = createServerAction("retention.remove");
