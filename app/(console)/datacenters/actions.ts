"use server";

import { createServerAction } from "#app/_server/action.ts";

export const planPart = createServerAction("recoveries.plan");
export const planRevert = createServerAction("folders.planRevert");
export const runDrill = createServerAction("drills.start");
export const markIntended = createServerAction("losses.markIntended");
export const markNotNeeded = createServerAction("protection.markNotNeeded");
export const markNeeded = createServerAction("protection.markNeeded");
export const testDestination = createServerAction("copies.test");
export const dismissOffer = createServerAction("datacenters.dismissOffer");
