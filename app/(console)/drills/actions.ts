"use server";

import { action } from "#app/_server/action.ts";

export const startDrill = action("drills.start");
export const cancelDrill = action("drills.cancel");
export const removeDrillSchedule = action("drills.removeSchedule");
