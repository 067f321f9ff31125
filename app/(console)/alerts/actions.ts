"use server";

import { createServerAction } from "#app/_server/action.ts";

export const saveChannel = createServerAction("alerts.saveChannel");
export const removeChannel = createServerAction("alerts.removeChannel");
export const testChannel = createServerAction("alerts.test");
export const tryChannel = createServerAction("alerts.tryChannel");
export const createSilence = createServerAction("silences.create");
export const endSilence = createServerAction("silences.end");
