import { z } from "zod";
import type { Grant } from "#core/kernel/operations/permission.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import { grantView } from "../contract.ts";

// Without a cluster, a role applies everywhere, so a datacenter alone would give more access than it says.
const stored = z
  .array(grantView)
  .refine((grants) => grants.every((grant) => grant.clusterId !== null || grant.datacenter === null));
const storedGrants = defineStoredJson("the roles of a user", stored);

/** Parses stored roles. Invalid data gives no permissions. */
export function parseGrants(json: string | null | undefined): Grant[] {
  return storedGrants.readOr(json ?? null, []);
}

export function toGrantsJson(grants: readonly Grant[]): string {
  return JSON.stringify(
    grants.map(({ role, clusterId, datacenter, folder }) => ({ role, clusterId, datacenter, folder })),
  );
}

/** The role with all permissions everywhere. */
export const globalAdministratorGrant: Grant = { role: "administrator", clusterId: null, datacenter: null };

export const isGlobalAdministrator = (grants: readonly Grant[]): boolean =>
  grants.some((grant) => grant.role === "administrator" && grant.clusterId === null);
