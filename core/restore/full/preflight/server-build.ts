import { z } from "zod";
import { parseAs, readAgentSelf, statusTimeoutMs } from "#core/engine/consul/index.ts";
import { isEnterprise, parseConsulVersion } from "#core/kernel/consul-version.ts";
import { nullIfExpected } from "#core/kernel/errors.ts";
import type { Where } from "#core/restore/new-servers/index.ts";

const alive = 1;
const liveServer = z.object({
  Status: z.literal(alive),
  Tags: z.object({ role: z.literal("consul"), dc: z.string(), build: z.string() }),
});

/**
 * The version of a datacenter's servers with their edition, such as `1.21.4+ent`. Autopilot and the catalog leave the
 * edition out, and a client agent can have another one than its servers. Every server has to load a snapshot, so the
 * oldest one with Community Edition decides.
 * @returns null if the token can see no server
 */
export async function readServerBuild(where: Where): Promise<string | null> {
  const sources = [
    () => readMemberBuilds(where, "/v1/agent/members"),
    () => readMemberBuilds(where, "/v1/agent/members?wan=1"),
    () => readOwnBuild(where),
  ];
  for (const read of sources) {
    const builds = ((await read().catch(nullIfExpected)) ?? []).flatMap(withoutRevision);
    builds.sort((left, right) => left.localeCompare(right, "en", { numeric: true }));
    const decidingBuild = builds.find((build) => !isEnterprise(build)) ?? builds[0];
    if (decidingBuild !== undefined) return decidingBuild;
  }
  return null;
}

async function readMemberBuilds({ client, datacenter, token }: Where, path: string): Promise<string[]> {
  const keepOfItem = (member: unknown) => liveServer.safeParse(member).data;
  const json = await client.getJson(path, { token, timeoutMs: statusTimeoutMs, keepOfItem });
  const servers = parseAs(z.array(liveServer), json, path);
  return servers.filter(({ Tags }) => Tags.dc === datacenter).map(({ Tags }) => Tags.build);
}

async function readOwnBuild({ client, datacenter, token }: Where): Promise<string[]> {
  const agent = await readAgentSelf(client, { token });
  return agent.server && agent.datacenter === datacenter ? [agent.version] : [];
}

/** A tag looks like `1.21.4+entrc1:59b8b905`. */
function withoutRevision(build: string): string[] {
  const version = parseConsulVersion(build);
  return version === null ? [] : [`${version.join(".")}${isEnterprise(build) ? "+ent" : ""}`];
}
