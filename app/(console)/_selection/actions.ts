"use server";

import { createServerAction } from "#app/_server/action.ts";

export const planPartialRestore = createServerAction("recoveries.plan");
