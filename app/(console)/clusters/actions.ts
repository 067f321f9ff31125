"use server";

import { createServerAction } from "#app/_server/action.ts";

export const createCluster = createServerAction("clusters.create");
export const removeCluster = createServerAction("clusters.remove");
export const removeDatacenter = createServerAction("clusters.removeDatacenter");
export const testConnection = createServerAction("clusters.test");
export const dismissMove = createServerAction("clusters.dismissMove");
