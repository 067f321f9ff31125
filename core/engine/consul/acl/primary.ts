import { z } from "zod";
import { nullIfExpected } from "#core/kernel/errors.ts";
import type { ConsulClient } from "../client.ts";
import { parseConsulResponse } from "../cluster/facts.ts";
import { hasConsulErrorText } from "../errors/consul-texts.ts";
import { replicationSchema, toPrimaryDatacenterName } from "./acl-replication.ts";

/**
 * The datacenter that owns the ACLs and config entries of another one, and replicates them there whenever they differ.
 */
export type ConsulPrimary = {
  readonly datacenter: string;
  /**
   * What it replicates besides config entries. Tokens only with `enable_token_replication`. `none`: ACLs are disabled.
   */
  readonly acls: "none" | "policies" | "tokens";
  /** Whether the last replication succeeded. If not, changes of the primary currently don't arrive. */
  readonly isReplicating: boolean;
};

const selfSchema = z.object({
  Config: z.object({ Datacenter: z.string() }),
  DebugConfig: z.object({ PrimaryDatacenter: z.string().nullish() }).nullish(),
});

/** Where Consul writes the config entries, intentions and global ACL records that Snapkeep sends to a datacenter. */
export type WriteTarget = ConsulPrimary & {
  /** Whether it is known to own them. Without ACLs, only an agent of the datacenter itself knows that. */
  readonly isOwner: boolean;
};

/**
 * Finds the datacenter that owns the ACLs of this one, or null if it owns them itself. Needs no token, so it also works
 * for a restored datacenter without tokens.
 */
export async function readPrimaryIfSecondary(
  client: ConsulClient,
  datacenter: string,
): Promise<ConsulPrimary | null> {
  const { isOwner, ...target } = await readWriteTarget(client, datacenter);
  return isOwner && target.datacenter !== datacenter ? target : null;
}

/** null: the datacenter owns its ACLs. undefined: Consul didn't say. */
export type ReportedPrimary = ConsulPrimary | null | undefined;

export const tryReadPrimaryIfSecondary = (
  client: ConsulClient,
  datacenter: string,
): Promise<ReportedPrimary> =>
  readPrimaryIfSecondary(client, datacenter).catch((error: unknown) => nullIfExpected(error) ?? undefined);

export async function readWriteTarget(client: ConsulClient, datacenter: string): Promise<WriteTarget> {
  try {
    const path = `/v1/acl/replication?dc=${encodeURIComponent(datacenter)}`;
    const replication = parseConsulResponse(replicationSchema, await client.getJson(path), path);
    const { ReplicationType, LastSuccess, LastError } = replication;
    return {
      datacenter: toPrimaryDatacenterName(replication) ?? datacenter,
      acls: ReplicationType === "tokens" ? "tokens" : "policies",
      isReplicating: Date.parse(LastSuccess) >= Date.parse(LastError),
      isOwner: true,
    };
  } catch (error) {
    if (hasConsulErrorText("aclsDisabled", error)) return readTargetWithoutAcls(client, datacenter);
    throw error;
  }
}

/** Consul ignores `?dc=` when it writes a config entry, and uses the primary datacenter of the agent's own servers. */
async function readTargetWithoutAcls(client: ConsulClient, datacenter: string): Promise<WriteTarget> {
  const path = "/v1/agent/self";
  const { Config, DebugConfig } = parseConsulResponse(
    selfSchema,
    await client.getJson(path, { datacenter }),
    path,
  );
  return {
    datacenter: DebugConfig?.PrimaryDatacenter || Config.Datacenter,
    acls: "none",
    isReplicating: true,
    isOwner: Config.Datacenter === datacenter,
  };
}

/** Where a user without a token gets one. Only a primary datacenter is ever bootstrapped. */
export function describeFirstTokenHelp(primary: ReportedPrimary): string {
  if (primary === undefined) return "A secondary datacenter needs a global token.";
  return primary === null
    ? "In a new cluster, create the first one with: consul acl bootstrap"
    : `Use a global token from ${primary.datacenter}.`;
}
