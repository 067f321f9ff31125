"use server";

import { action } from "#app/_server/action.ts";

export const createCluster = action("clusters.create");
export const updateCluster = action("clusters.update");
export const removeCluster = action("clusters.remove");
export const removeDatacenter = action("clusters.removeDatacenter");
export const testConnection = action("clusters.test");
export const dismissMove = action("clusters.dismissMove");
