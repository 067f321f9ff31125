"use server";

import { action } from "#app/_server/action.ts";

export const planPart = action("recoveries.plan");
export const runDrill = action("drills.start");
export const markIntended = action("losses.markIntended");
export const markNotNeeded = action("protection.markNotNeeded");
export const markNeeded = action("protection.markNeeded");
export const testDestination = action("copies.test");
export const dismissOffer = action("datacenters.dismissOffer");
