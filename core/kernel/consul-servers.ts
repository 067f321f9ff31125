// A server creates its ID once, and keeps it through restores and changes of its address. An empty list of IDs is unknown.

export type ServerIds = readonly string[];

/** The servers of an archive's meta.json. Before raft protocol 3, an ID is only the address, which other servers can have, too. */
export const serverIdsIn = (
  meta: { servers: readonly { id: string; address: string }[] } | null,
): ServerIds => meta?.servers.filter(({ id, address }) => id !== address).map(({ id }) => id) ?? [];

export const shareServer = (first: ServerIds, second: ServerIds): boolean =>
  first.some((id) => second.includes(id));

/** Whether both lists are known and have no server in common. */
export const areOtherServers = (before: ServerIds = [], now: ServerIds = []): boolean =>
  before.length > 0 && now.length > 0 && !shareServer(before, now);
