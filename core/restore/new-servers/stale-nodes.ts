import { readAgentNodes } from "#core/engine/consul/index.ts";
import { compareNames } from "#core/kernel/text/compare-names.ts";
import {
  type CatalogNode,
  type DatacenterAccess,
  type LiveMember,
  type LiveNode,
  readCatalog,
  readMembers,
  readServiceAddresses,
} from "./consul-nodes.ts";
import type { ReplacedNode } from "./replaced.ts";

export type StaleNode = { listed: CatalogNode; live: LiveNode };
export type StaleNodes = {
  /** Nodes that the catalog lists with another ID or address than they have. */
  stale: StaleNode[];
  /**
   * The names of nodes that wait for their agent: it hasn't joined yet, has failed, or hasn't corrected a service with the
   * old address.
   */
  unsynced: string[];
  /** Those of them that haven't joined. A client that kept running needs up to half a minute for that. */
  absent: string[];
  /** null: no agent of this datacenter could be asked, so the nodes are those from before the restore. */
  members: LiveMember[] | null;
};

export const hasSameAddress = ({ listed, live }: StaleNode): boolean => listed.Address === live.address;

/**
 * Compares the catalog with the live members.
 * @param replaced what was found before the restore.
 * @returns null if the token can't read the nodes. Consul then responds with an empty list instead of an error.
 */
export async function findStaleNodes(
  where: DatacenterAccess,
  replaced: readonly ReplacedNode[],
): Promise<StaleNodes | null> {
  const [catalog, members] = await Promise.all([readCatalog(where), readMembers(where)]);
  if (catalog.length === 0) return null;
  const stale = matchStaleNodes(catalog, members, replaced);
  // The leader can't mark such a member as failed, because its name is reserved. So the old host stays healthy.
  const failed = (members ?? [])
    .filter(({ isAlive }) => !isAlive)
    .map((member) => ({ ...member, isAlive: true }));
  const unsynced = matchStaleNodes(catalog, failed, []).map(({ live }) => live.name);
  const absent =
    members !== null && replaced.length > 0 ? await findAbsentNodes(where, catalog, members) : [];
  unsynced.push(...absent);
  const names = new Set([...stale.map(({ live }) => live.name), ...unsynced]);
  for (const { name, oldAddress, address, hasServiceAddress } of replaced) {
    if (!hasServiceAddress || oldAddress === address || names.has(name)) continue;
    if ((await readServiceAddresses(where, name)).includes(oldAddress)) unsynced.push(name);
  }
  return { stale, unsynced, absent, members };
}

/**
 * Nodes that count as healthy although no member has their name. The leader removes them within a minute, but an agent
 * that joins before that finds its name reserved.
 */
async function findAbsentNodes(
  where: DatacenterAccess,
  catalog: readonly CatalogNode[],
  members: readonly LiveMember[],
): Promise<string[]> {
  const names = new Set(members.map(({ name }) => name.toLowerCase()));
  const absent = catalog
    .filter(({ Meta }) => (Meta?.["consul-network-segment"] ?? "") === members[0]?.segment)
    .map(({ Node }) => Node)
    .filter((name) => !names.has(name.toLowerCase()));
  if (absent.length === 0) return [];
  // External nodes have no agent, and therefore no such check.
  const passing = new Set(
    (await readAgentNodes(where.client, where)).filter(({ isHealthy }) => isHealthy).map(({ node }) => node),
  );
  return absent.filter((name) => passing.has(name));
}

export function matchStaleNodes(
  catalog: readonly CatalogNode[],
  members: readonly LiveMember[] | null,
  replaced: readonly ReplacedNode[],
): StaleNode[] {
  const byName = new Map(catalog.map((node) => [node.Node.toLowerCase(), node]));
  const findCatalogNode = ({ name }: LiveNode) => byName.get(name.toLowerCase());
  // Older knowledge only counts while the catalog has exactly the node of the archive.
  const liveNodes =
    members?.filter(({ isAlive }) => isAlive) ??
    replaced.filter((node) => findCatalogNode(node)?.ID === node.oldId);
  const stale = liveNodes
    .map((live) => {
      const listed = findCatalogNode(live);
      // Consul itself gives the name of a node without an ID to a member.
      if (listed === undefined || listed.ID === "" || live.id === "") return null;
      return listed.ID === live.id && listed.Address === live.address ? null : { listed, live };
    })
    .filter((pair) => pair !== null);
  return stale.sort((a, b) => compareNames(a.live.name, b.live.name));
}
