import type { CliCommand } from "#app/_ui/layout/cli-tabs.tsx";
import { quoteForShell } from "#core/kernel/text/format-text.ts";
import type { TokenView } from "#core/platform/tokens/contract.ts";
import type { ClusterScopes } from "./use-scopes.ts";

/**
 * Commands to paste into a backup script. The token itself stays in its variable.
 * @returns null for a token without the required role.
 */
export function buildBackupCommands(
  grants: TokenView["grants"],
  clusters: readonly ClusterScopes[],
  origin: string,
): CliCommand[] | null {
  const grant = grants.find(({ role }) => role === "backup");
  if (grant === undefined) return null;
  const cluster = clusters.find(({ id }) => id === grant.clusterId) ?? clusters[0];
  const address = `${origin}/consul/${encodeURIComponent(cluster?.name ?? "CLUSTER")}`;
  const dc = grant.datacenter === null ? "" : ` -datacenter ${quoteForShell(grant.datacenter)}`;
  const query = grant.datacenter === null ? "" : `?dc=${encodeURIComponent(grant.datacenter)}`;
  const save = `consul snapshot save${dc} backup.snap`;
  // Before 1.13, Consul doesn't accept a path in an address, so the token must determine the cluster.
  const isForOne = new Set(grants.map(({ clusterId }) => clusterId)).size === 1 && grant.clusterId !== null;
  return [
    { name: "consul", command: `CONSUL_HTTP_ADDR=${quoteForShell(address)} ${save}` },
    ...(isForOne
      ? [{ name: "consul before 1.13", command: `CONSUL_HTTP_ADDR=${quoteForShell(origin)} ${save}` }]
      : []),
    {
      name: "curl",
      command: `curl --fail -H "X-Consul-Token: $CONSUL_HTTP_TOKEN" -o backup.snap ${quoteForShell(`${address}/v1/snapshot${query}`)}`,
    },
  ];
}
