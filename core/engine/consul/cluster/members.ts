import { z } from "zod";
import type { ConsulClient } from "../client.ts";
import type { QueryOptions } from "../client-types.ts";
import { parseConsulResponse } from "./facts.ts";
import { formatMemberRaftAddress } from "./server-status.ts";

/** An agent in a gossip pool. A tag that it doesn't have is empty. */
export type GossipMember = {
  name: string;
  id: string;
  address: string;
  isAlive: boolean;
  isServer: boolean;
  /** Only a server has one. */
  raftAddress: string;
  /** A network segment of Consul Enterprise. An agent only knows the members of its own. */
  segment: string;
  /** The version with its edition and revision, such as `1.21.4+ent:59b8b905`. */
  build: string;
};

type MemberQuery = Omit<QueryOptions, "keepOfItem" | "isPoor"> & {
  /** The WAN pool has the servers of all datacenters, but only servers know it. */
  pool?: "lan" | "wan";
  /** Drops clients while the list is read, because there can be thousands. */
  onlyServers?: boolean;
  /** Also lists the members that are leaving or have left. */
  includesLeft?: boolean;
  /** Asks the cluster's next address if one names no member. */
  triesAllAddresses?: boolean;
};

const tag = z.string().default("");
const tags = z.object({ dc: tag, id: tag, role: tag, port: tag, segment: tag, build: tag });
const member = z.object({
  Name: z.string(),
  Addr: z.string(),
  Status: z.number(),
  Tags: z.preprocess((value) => value ?? {}, tags),
});
/** Serf's statuses. The others are for members that leave, or have left. */
const alive = 1;
const failed = 4;

/** The live and failed members of a datacenter. An agent silently leaves out those that the token can't read. */
export async function readGossipMembers(
  client: ConsulClient,
  datacenter: string,
  {
    pool = "lan",
    onlyServers = false,
    includesLeft = false,
    triesAllAddresses = false,
    ...options
  }: MemberQuery,
): Promise<GossipMember[]> {
  const path = `/v1/agent/members${pool === "wan" ? "?wan=1" : ""}`;
  const keepOfItem = (item: unknown) => {
    const agent = parseConsulResponse(member, item, path);
    const isMember = agent.Tags.dc === datacenter && (includesLeft || [alive, failed].includes(agent.Status));
    return isMember && (!onlyServers || agent.Tags.role === "consul") ? agent : undefined;
  };
  const shouldTryNextAddress = (json: unknown): boolean =>
    triesAllAddresses && Array.isArray(json) && json.length === 0;
  const json = await client.getJson(path, {
    ...options,
    datacenter,
    keepOfItem,
    isPoor: shouldTryNextAddress,
  });
  return parseConsulResponse(z.array(member), json, path).map(({ Name, Addr, Status, Tags }) => ({
    name: Name,
    id: Tags.id,
    address: Addr,
    isAlive: Status === alive,
    isServer: Tags.role === "consul",
    raftAddress: Tags.port === "" ? "" : formatMemberRaftAddress({ Addr, Tags }),
    segment: Tags.segment,
    build: Tags.build,
  }));
}
