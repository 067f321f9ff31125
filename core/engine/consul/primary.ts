import { z } from "zod";
import type { ConsulClient } from "./client.ts";
import { consulSays } from "./consul-texts.ts";

/**
 * The datacenter that owns the ACLs and config entries of another one, and replicates them there whenever they differ.
 */
export type Primary = {
  readonly datacenter: string;
  /**
   * What it replicates besides config entries. Tokens only with `enable_token_replication`. `none`: ACLs are disabled.
   */
  readonly acls: "none" | "policies" | "tokens";
  /** Whether the last replication succeeded. If not, changes of the primary currently don't arrive. */
  readonly isReplicating: boolean;
};

const replicationSchema = z.object({
  Enabled: z.boolean(),
  SourceDatacenter: z.string(),
  ReplicationType: z.string(),
  LastSuccess: z.string(),
  LastError: z.string(),
});

/**
 * Finds the datacenter that owns the ACLs of this one, or null if it owns them itself. Needs no token, so it also works
 * for a restored datacenter without tokens.
 */
export async function readPrimary(client: ConsulClient, datacenter: string): Promise<Primary | null> {
  try {
    const json = await client.getJson(`/v1/acl/replication?dc=${encodeURIComponent(datacenter)}`);
    const found = replicationSchema.parse(json);
    const { Enabled, SourceDatacenter: source, ReplicationType, LastSuccess, LastError } = found;
    if (!Enabled || source === "" || source === datacenter) return null;
    return {
      datacenter: source,
      acls: ReplicationType === "tokens" ? "tokens" : "policies",
      isReplicating: Date.parse(LastSuccess) >= Date.parse(LastError),
    };
  } catch (error) {
    if (consulSays("aclsDisabled", error)) return readPrimaryWithoutAcls(client, datacenter);
    throw error;
  }
}

const selfSchema = z.object({
  Config: z.object({ Datacenter: z.string() }),
  DebugConfig: z.object({ PrimaryDatacenter: z.string().nullish() }).nullish(),
});

/** Config entries are replicated even if ACLs are disabled. Only an agent of the datacenter itself knows that. */
async function readPrimaryWithoutAcls(client: ConsulClient, datacenter: string): Promise<Primary | null> {
  const { Config, DebugConfig } = selfSchema.parse(await client.getJson("/v1/agent/self"));
  const primary = DebugConfig?.PrimaryDatacenter ?? "";
  if (Config.Datacenter !== datacenter || primary === "" || primary === datacenter) return null;
  return { datacenter: primary, acls: "none", isReplicating: true };
}
