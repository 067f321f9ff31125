import { isEnterprise, parseConsulVersion } from "#core/kernel/consul/consul-version.ts";
import { nullIfExpected } from "#core/kernel/errors.ts";
import type { ConsulClient } from "../client.ts";
import { readAgentSelf } from "./facts.ts";
import { readGossipMembers } from "./members.ts";
import { statusTimeoutMs } from "./server-status.ts";

type Where = { client: ConsulClient; datacenter: string; token?: string };

/**
 * The version of a datacenter's servers with their edition, such as `1.21.4+ent`. Autopilot and the catalog leave the
 * edition out, and a client agent can have another one than its servers. Every server has to load a snapshot, so the
 * oldest one with Community Edition decides.
 * @returns null if the token can see no server
 */
export async function readServerBuild(where: Where): Promise<string | null> {
  const sources = [
    () => readMemberBuilds(where, "lan"),
    () => readMemberBuilds(where, "wan"),
    () => readAgentVersionIfServer(where),
  ];
  for (const read of sources) {
    const builds = ((await read().catch(nullIfExpected)) ?? []).flatMap(stripRevision);
    builds.sort((left, right) => left.localeCompare(right, "en", { numeric: true }));
    const decidingBuild = builds.find((build) => !isEnterprise(build)) ?? builds[0];
    if (decidingBuild !== undefined) return decidingBuild;
  }
  return null;
}

async function readMemberBuilds(
  { client, datacenter, token }: Where,
  pool: "lan" | "wan",
): Promise<string[]> {
  const query = { pool, token, timeoutMs: statusTimeoutMs, onlyServers: true };
  const servers = await readGossipMembers(client, datacenter, query);
  return servers.filter(({ isAlive }) => isAlive).map(({ build }) => build);
}

async function readAgentVersionIfServer({ client, datacenter, token }: Where): Promise<string[]> {
  const agent = await readAgentSelf(client, { token, datacenter });
  return agent.server && agent.datacenter === datacenter ? [agent.version] : [];
}

/** A tag looks like `1.21.4+entrc1:59b8b905`. */
function stripRevision(build: string): string[] {
  const version = parseConsulVersion(build);
  return version === null ? [] : [`${version.join(".")}${isEnterprise(build) ? "+ent" : ""}`];
}
