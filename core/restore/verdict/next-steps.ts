import type { ExplainedStep } from "./contract.ts";

/** A step as the command prints it. */
export type NextStep = Omit<ExplainedStep, "manual">;

/** In the order in which they are needed. If Snapkeep can't know whether a step is needed, its title names the symptom. */
const steps = {
  copiedPeering: {
    title: "If the snapshot's cluster is still running, turn off peering here",
    text: "Otherwise, its peers can return the hosts of this cluster. Restart these servers with peering { enabled = false }, then restart the leader of the other cluster. Don't delete the peering here: that ends it for the other cluster, too.",
    command: null,
    manual: "/manual/integrations#cluster-peering",
  },
  peerServices: {
    title: "Restart the leader, so that peers send their services again",
    text: "Until then, a peer's services can keep their old addresses from the snapshot, although the peering is shown as active.",
    command: null,
    manual: "/manual/integrations#cluster-peering",
  },
  leader: {
    title: "Restart the leader",
    text: "ACLs and config entries belong to the primary datacenter. Consul replicates all of them again after the next leader change. Until then, deleted tokens and old versions of policies may still apply.",
    command: null,
    manual: "/manual/integrations#secondary-datacenters",
  },
  snapkeepToken: {
    title: "Update Snapkeep's ACL token",
    text: "The current token isn't in the snapshot and no longer works. The cluster needs a token that is in the snapshot.",
    command: null,
    manual: "/manual/consul-token#after-a-restore",
  },
  replicatedToken: {
    title: "Check Snapkeep's ACL token",
    text: "The current token isn't in the snapshot. A global token works again once Consul has replicated it from the primary datacenter. Replace a local one.",
    command: null,
    manual: "/manual/integrations#secondary-datacenters",
  },
  oldTokens: {
    title: "Use ACL tokens from the snapshot",
    text: "The snapshot's tokens work again. Tokens created later are gone, including the bootstrap token of a new cluster.",
    command: null,
    manual: "/manual/after-a-restore#tokens",
  },
  agentTokens: {
    title: "If an agent logs ACL not found, set its token again",
    text: "An agent whose token isn't in the snapshot needs a token from the snapshot, also in its configuration. Other agents need no change.",
    command: "consul acl set-agent-token agent <token>",
    manual: "/manual/after-a-restore#tokens",
  },
  vault: {
    title: "Start Vault again",
    text: "If Vault uses this Consul as storage, its cache is from before the restore. Start each Vault server, then unseal it. It can stay in standby for about a minute, until its restored lock has expired.",
    command: null,
    manual: "/manual/after-a-restore#after-a-full-restore",
  },
  maybeVault: {
    title: "If Vault uses this Consul as storage, start it again",
    text: "Snapkeep can't tell whether the data of this rollback has Vault's storage. If it does, start each Vault server, then unseal it.",
    command: null,
    manual: "/manual/after-a-restore#after-a-full-restore",
  },
  vaultMounts: {
    title: "If Vault doesn't find the restored secrets, check its list of engines",
    text: "Start and unseal Vault, and read a secret. An engine that was removed or replaced also needs the old core/mounts. Restoring that key hides newer engines, so follow the steps in the docs.",
    command: null,
    manual: "/manual/integrations#secrets-engines",
  },
  watchers: {
    title: "If an application still has a value from before the restore, restart it",
    text: "After a restore, indexes go backwards, so blocking queries can miss the change until they time out, usually after five minutes. Restart consul watch and similar programs. For the watches in an agent's configuration, reload that agent.",
    command: "consul reload",
    manual: "/manual/after-a-restore#after-a-full-restore",
  },
  mesh: {
    title: "If an agent or proxy logs a different trust domain, restart it",
    text: "The snapshot has another certificate authority for the service mesh. An agent, dataplane or gateway that still uses the replaced CA gets no new certificates. The others need no restart.",
    command: null,
    manual: "/manual/after-a-restore#after-a-full-restore",
  },
  deadPeering: {
    title: "If one of this cluster's own peerings is missing or broken, establish it again",
    text: "A peering that was deleted after the snapshot is listed again, but doesn't work. A peering that was created later is gone. Delete it in both clusters, then establish it with a new token.",
    command: "consul peering list",
    manual: "/manual/integrations#cluster-peering",
  },
  caProvider: {
    title: "Check the external CA provider",
    text: "The provider's settings and credentials are now from the snapshot. If they have changed since, or belong to another cluster, replace them with consul connect ca set-config.",
    command: "consul connect ca get-config",
    manual: "/manual/integrations#an-external-ca-provider",
  },
  sessions: {
    title: "If a service keeps waiting for a lock, check who holds it",
    text: "Restored sessions start again with their full TTL. Sessions without a TTL keep their locks, even if their hosts were replaced.",
    command: "consul kv get -detailed <key>",
    manual: "/manual/after-a-restore#after-a-full-restore",
  },
  cachedAcls: {
    title: "If an application is still denied, wait 30 seconds",
    text: "Client agents cache tokens, policies and roles for that long, unless acl.token_ttl, acl.policy_ttl or acl.role_ttl is set. Then restart the applications that have stopped trying.",
    command: null,
    manual: "/manual/after-a-restore#after-a-partial-restore",
  },
  cachedIntentions: {
    title: "If the service mesh still refuses connections, restart the client agent",
    text: "The servers have the intentions again, but a client agent may have cached the denial. Restart the Consul agent on each node that runs the destination service.",
    command: null,
    manual: "/manual/after-a-restore#after-a-partial-restore",
  },
} as const satisfies Record<string, ExplainedStep>;

export type NextStepName = keyof typeof steps;
export const nextStepNames = Object.keys(steps) as NextStepName[];

/** The steps that are needed, once each and in their order. */
export function toNextSteps(neededSteps: Partial<Record<NextStepName, boolean>>): ExplainedStep[] {
  return nextStepNames.filter((name) => neededSteps[name]).map((name) => steps[name]);
}

/**
 * The step for the clients that can't find new servers, if the checks of a preflight have found any.
 * @param options.keepsCommand also gives the command for an unknown origin, where the user has no way to state it.
 */
export function buildAgentJoinSteps(
  lines: readonly { stranded?: string[] }[],
  { isOriginUnknown, keepsCommand = false }: { isOriginUnknown: boolean; keepsCommand?: boolean },
): ExplainedStep[] {
  const addresses = lines.flatMap(({ stranded }) => stranded ?? []);
  if (addresses.length === 0) return [];
  const hasCommand = keepsCommand || !isOriginUnknown;
  const caution = isOriginUnknown
    ? "Snapkeep can't tell which cluster this file is from. If that cluster is still running, joining its clients merges the two clusters. "
    : "";
  const action = hasCommand
    ? "run this on a new server"
    : `join the clients (${addresses.join(", ")}) from a new server`;
  return [
    {
      title: isOriginUnknown
        ? "If these servers replace those of the snapshot, join its client agents"
        : "If client agents are still running, join them to the new servers",
      text: `${caution}Clients only look for servers at the old addresses. If the old servers are gone for good, ${action}, with a management token from the snapshot. Once one client has joined, the others follow. Applications can need another minute or two. Then update retry_join on each client, or it is cut off again at its next restart.`,
      command: hasCommand ? `consul join ${addresses.join(" ")}` : null,
      manual: "/manual/after-a-restore#after-a-full-restore",
    },
  ];
}
