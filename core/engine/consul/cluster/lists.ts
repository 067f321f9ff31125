import { z } from "zod";
import type { ConsulClient } from "../client.ts";
import { parseConsulResponse } from "./facts.ts";

type ChecksQuery = { datacenter: string; token: string | undefined };

/** Reads a list of any length. Memory only holds the fields that the schema of an item names. */
export async function readConsulList<Item extends z.ZodObject>(
  client: ConsulClient,
  path: string,
  item: Item,
  token: string | undefined,
): Promise<z.output<Item>[]> {
  const json = await client.getJson(path, {
    token,
    keepOfItem: (listItem) => parseConsulResponse(item, listItem, path),
  });
  return parseConsulResponse(z.array(item), json, path);
}

const buildChecksPath = (state: string, { datacenter }: ChecksQuery): string =>
  `/v1/health/state/${state}?dc=${encodeURIComponent(datacenter)}`;
const check = z.object({ Node: z.string(), CheckID: z.string(), Status: z.string() });

/** The nodes with a Consul agent that the token can read. Only they have the check serfHealth. */
export async function readAgentNodes(client: ConsulClient, where: ChecksQuery) {
  const path = `${buildChecksPath("any", where)}&filter=${encodeURIComponent('CheckID == "serfHealth"')}`;
  const checks = await readConsulList(client, path, check, where.token);
  // Consul before 1.5 ignores the filter.
  return checks
    .filter(({ CheckID }) => CheckID === "serfHealth")
    .map(({ Node, Status }) => ({ node: Node, isHealthy: Status === "passing" }));
}

export type CheckCounts = { total: number; passing: number };

/** Counts the health checks that the token can read. Consul can't count, so it sends each with its output. */
export async function readHealthCheckCounts(client: ConsulClient, where: ChecksQuery): Promise<CheckCounts> {
  const checks = await readConsulList(
    client,
    buildChecksPath("any", where),
    check.pick({ Status: true }),
    where.token,
  );
  return { total: checks.length, passing: checks.filter(({ Status }) => Status === "passing").length };
}

/** The raft index of the latest change to any health check. It comes with the list of a state that no check has. */
export async function readChecksIndex(client: ConsulClient, where: ChecksQuery): Promise<number | null> {
  return (await client.getJsonWithStaleness(buildChecksPath("unknown", where), { token: where.token })).index;
}
