import { z } from "zod";
import {
  type ConsulClient,
  type GossipMember,
  parseConsulResponse,
  readConsulList,
  readGossipMembers,
} from "#core/engine/consul/index.ts";

/** A datacenter, and the token to use there. undefined is the token of the connection. */
export type DatacenterAccess = { client: ConsulClient; datacenter: string; token: string | undefined };
export type LiveNode = { name: string; id: string; address: string };
export type LiveMember = Omit<GossipMember, "raftAddress" | "build">;

export const formatDatacenterQuery = ({ datacenter }: DatacenterAccess): string =>
  `dc=${encodeURIComponent(datacenter)}`;
const texts = z.record(z.string(), z.string()).nullish();

const toConsistentPath = (where: DatacenterAccess, path: string): string =>
  `${path}?${formatDatacenterQuery(where)}&consistent`;

/**
 * The live and failed members. An agent only knows those of its own datacenter.
 * @returns null if no address of the cluster names any.
 */
export async function readMembers({
  client,
  datacenter,
  token,
}: DatacenterAccess): Promise<GossipMember[] | null> {
  const members = await readGossipMembers(client, datacenter, { token, triesAllAddresses: true });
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
export const readCatalog = (where: DatacenterAccess): Promise<CatalogNode[]> =>
  readConsulList(where.client, toConsistentPath(where, "/v1/catalog/nodes"), catalogNode, where.token);

const servicesSchema = z.object({
  Services: z.record(z.string(), z.object({ Address: z.string() })).nullish(),
});

/** The addresses that the services of a node have instead of the node's. */
export async function readServiceAddresses(where: DatacenterAccess, node: string): Promise<string[]> {
  const path = `/v1/catalog/node/${encodeURIComponent(node)}`;
  const json = await where.client.getJson(toConsistentPath(where, path), { token: where.token });
  const catalogEntry = parseConsulResponse(servicesSchema.nullable(), json, path);
  return Object.values(catalogEntry?.Services ?? {}).map(({ Address }) => Address);
}

const session = z.object({ ID: z.string(), Name: z.string(), Node: z.string(), Behavior: z.string() });

/** The sessions that the token can read. */
export const readSessions = (where: DatacenterAccess): Promise<z.output<typeof session>[]> =>
  readConsulList(where.client, toConsistentPath(where, "/v1/session/list"), session, where.token);
