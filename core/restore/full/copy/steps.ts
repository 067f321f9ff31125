import type { Origin } from "#core/inspect/origin/contract.ts";
import { formatStoredLabel } from "#core/inspect/origin/index.ts";
import { describeOriginSource } from "#core/inspect/origin/names.ts";
import type { ExplainedStep } from "#core/restore/verdict/contract.ts";

const common = { command: null, manual: "/manual/another-cluster" };

export const copiedVaultText =
  "A Vault that is unsealed on the copied data acts as the source's Vault. It can revoke leases and rotate credentials that the source still uses.";

/** @param origin as the reader may see it. */
export function buildCopyNextStep(origin: Origin | null): ExplainedStep {
  const source = origin === null ? "another datacenter" : describeOriginSource(origin, formatStoredLabel);
  if (origin?.sourceServers === "unavailable")
    return {
      ...common,
      title: `Unless this datacenter takes the place of ${source}, keep applications away from its hosts`,
      text: `Lookups here can now return the hosts of ${source}, and this datacenter has its secrets and tokens. Only if its servers are gone for good, join its client agents to these servers. Otherwise, that merges the two clusters.`,
    };
  return {
    ...common,
    title: `Keep applications away from the hosts of ${source}`,
    text: `Lookups here can now return the live hosts of ${source}, and this datacenter has its secrets and tokens. Change the addresses and credentials here before you start an application that must not reach those hosts.`,
  };
}

export const copiedTokensStep: ExplainedStep = {
  ...common,
  title: "If an agent or application logs ACL not found, create a new token for it",
  text: "Only the source's tokens work here now, and they may not cover this datacenter's nodes and services. Create the new tokens in this datacenter, with a management token from the snapshot. Keep the previous tokens, because a rollback needs them again.",
  command: "consul acl set-agent-token agent <new token>",
};

export const copiedVaultStep: ExplainedStep = {
  ...common,
  title: "Start Vault here only if it takes the place of the source's Vault",
  text: `${copiedVaultText} For a test, first block its access to the source's databases and cloud accounts. It needs the source's unseal keys.`,
};

export const copyRollbackStep: ExplainedStep = {
  ...common,
  title: "Restart workloads that started since the copy",
  text: "They may still use addresses and secrets from the copied data, and may have lost their registration or token.",
};
