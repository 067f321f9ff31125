// A server keeps its ID through restores and changes of its address, so IDs follow one datacenter over time. But templates
// and cloned disks give the same ID to several servers, so telling two datacenters apart also takes the raft address.
// An empty list, ID or address is unknown.

import { z } from "zod";

export const raftServerList = z.array(z.object({ id: z.string(), address: z.string() })).readonly();
export type RaftServers = z.infer<typeof raftServerList>;
export type RaftServerIds = readonly string[];

/** The servers of an archive's meta.json. Before raft protocol 3, an ID is only the address, which other servers can have, too. */
export const extractServers = (meta: { servers: RaftServers } | null): RaftServers =>
  meta?.servers.map(({ id, address }) => ({ id: id === address ? "" : id, address })) ?? [];

export const toServerIds = (servers: RaftServers = []): RaftServerIds =>
  servers.map(({ id }) => id).filter((id) => id !== "");

export const extractServerIds = (meta: { servers: RaftServers } | null): RaftServerIds =>
  toServerIds(extractServers(meta));

export const hasCommonServerId = (first: RaftServerIds, second: RaftServerIds): boolean =>
  first.some((id) => second.includes(id));

/** Whether both lists are known and have no ID in common. */
export const areDisjointServerIds = (before: RaftServerIds = [], now: RaftServerIds = []): boolean =>
  before.length > 0 && now.length > 0 && !hasCommonServerId(before, now);

const areKnownToBeEqual = (first: string, second: string): boolean => first !== "" && first === second;
const areKnownToDiffer = (first: string, second: string): boolean =>
  first !== "" && second !== "" && first !== second;

/** Whether both lists are known to have a server with the same ID and raft address. */
export const haveSameServer = (first: RaftServers, second: RaftServers): boolean =>
  first.some((a) =>
    second.some((b) => areKnownToBeEqual(a.id, b.id) && areKnownToBeEqual(a.address, b.address)),
  );

/** Whether both lists are known to have no such server. With too little known, neither this nor `haveSameServer` is true. */
export const areKnownToShareNoServer = (first: RaftServers, second: RaftServers): boolean =>
  first.length > 0 &&
  second.length > 0 &&
  first.every((a) =>
    second.every((b) => areKnownToDiffer(a.id, b.id) || areKnownToDiffer(a.address, b.address)),
  );
