"use server";

import { createServerAction } from "#app/_server/action.ts";

export const revealValue = createServerAction("contents.revealValue");
export const revealRecord = createServerAction("contents.revealRecord");
export const exportFolder = createServerAction("contents.exportFolder");
