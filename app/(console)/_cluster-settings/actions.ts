"use server";

import { createServerAction } from "#app/_server/action.ts";

export const updateCluster = createServerAction("clusters.update");
