"use server";

import { createServerAction } from "#app/_server/action.ts";

export const applyRevert = createServerAction("folders.applyRevert");
export const planRevert = createServerAction("folders.planRevert");
