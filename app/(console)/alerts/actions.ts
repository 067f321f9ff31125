"use server";

import { action } from "#app/_server/action.ts";

export const saveChannel = action("alerts.saveChannel");
export const removeChannel = action("alerts.removeChannel");
export const testChannel = action("alerts.test");
export const tryChannel = action("alerts.tryChannel");
export const createSilence = action("silences.create");
export const endSilence = action("silences.end");
