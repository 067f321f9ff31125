import { z } from "zod";
import { type ConsulClient, parseAs, readList } from "#core/engine/consul/index.ts";

/** A datacenter, and the token to use there. undefined is the token of the connection. */
export type Where = { client: ConsulClient; datacenter: string; token: string | undefined };
export type LiveNode = { name: string; id: string; address: string };
/** `segment` is a network segment of Consul Enterprise. An agent only knows the members of its own. */
export type Member = LiveNode & { isAlive: boolean; isServer: boolean; segment: string };

export const inDatacenter = ({ datacenter }: Where): string => `dc=${encodeURIComponent(datacenter)}`;
const texts = z.record(z.string(), z.string()).nullish();

const fromLeader = (where: Where, path: string): string => `${path}?${inDatacenter(where)}&consistent`;

const memberTags = z
  .object({ dc: z.string(), id: z.string(), role: z.string(), segment: z.string() })
  .partial();
const member = z.object({
  Name: z.string(),
  Addr: z.string(),
  Status: z.number(),
  Tags: memberTags.nullish(),
});
/** Serf's statuses. The leader removes members that have left from the catalog. */
const [alive, failed] = [1, 4];

/**
 * The live and failed members. An agent only knows those of its own datacenter, and silently leaves out those that the token can't
 * read. @returns null if no address of the cluster names any.
 */
export async function readMembers({ client, datacenter, token }: Where): Promise<Member[] | null> {
  const path = "/v1/agent/members";
  const membersIn = (json: unknown): Member[] =>
    parseAs(z.array(member), json, path)
      .filter(({ Status, Tags }) => [alive, failed].includes(Status) && Tags?.dc === datacenter)
      .map(({ Name, Addr, Status, Tags }) => ({
        name: Name,
        id: Tags?.id ?? "",
        address: Addr,
        isAlive: Status === alive,
        isServer: Tags?.role === "consul",
        segment: Tags?.segment ?? "",
      }));
  const isPoor = (json: unknown): boolean => membersIn(json).length === 0;
  const keepOfItem = (item: unknown) => parseAs(member, item, path);
  const members = membersIn(await client.getJson(path, { token, isPoor, keepOfItem }));
  return members.length === 0 ? null : members;
}

const catalogNode = z.object({
  ID: z.string(),
  Node: z.string(),
  Address: z.string(),
  TaggedAddresses: texts,
  Meta: texts,
  ModifyIndex: z.number(),
});
export type CatalogNode = z.output<typeof catalogNode>;

/** The nodes that the token can read. */
export const readCatalog = (where: Where): Promise<CatalogNode[]> =>
  readList(where.client, fromLeader(where, "/v1/catalog/nodes"), catalogNode, where.token);

const servicesSchema = z.object({
  Services: z.record(z.string(), z.object({ Address: z.string() })).nullish(),
});

/** The addresses that the services of a node have instead of the node's. */
export async function readServiceAddresses(where: Where, node: string): Promise<string[]> {
  const path = `/v1/catalog/node/${encodeURIComponent(node)}`;
  const json = await where.client.getJson(fromLeader(where, path), { token: where.token });
  const catalogEntry = parseAs(servicesSchema.nullable(), json, path);
  return Object.values(catalogEntry?.Services ?? {}).map(({ Address }) => Address);
}

const session = z.object({ ID: z.string(), Name: z.string(), Node: z.string(), Behavior: z.string() });

/** The sessions that the token can read. */
export const readSessions = (where: Where): Promise<z.output<typeof session>[]> =>
  readList(where.client, fromLeader(where, "/v1/session/list"), session, where.token);
