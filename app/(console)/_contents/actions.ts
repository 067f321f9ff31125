"use server";

import { action } from "#app/_server/action.ts";

export const revealValue = action("contents.revealValue");
export const revealRecord = action("contents.revealRecord");
export const exportFolder = action("contents.exportFolder");
