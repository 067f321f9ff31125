"use server";

import { createServerAction } from "#app/_server/action.ts";

export const startDrill = createServerAction("drills.start");
export const cancelDrill = createServerAction("drills.cancel");
export const removeDrillSchedule = createServerAction("drills.removeSchedule");
