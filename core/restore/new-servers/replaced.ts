import { z } from "zod";
import type { GossipMember } from "#core/engine/consul/index.ts";
import { compareNames } from "#core/kernel/text/compare-names.ts";
import type { ArchivedNodeFacts } from "./archived.ts";
import { type DatacenterAccess, type LiveNode, readCatalog, readMembers } from "./consul-nodes.ts";

/** A node of the archive whose name belongs to another host now. Stored with a preflight. */
export const replacedNode = z.object({
  name: z.string(),
  oldId: z.string(),
  oldAddress: z.string(),
  id: z.string(),
  address: z.string(),
  hasServiceAddress: z.boolean(),
});
export type ReplacedNode = z.output<typeof replacedNode>;

/** Compares the archive with the live members before a restore, or with the catalog if no agent knows the members. */
export async function findReplacedNodes(
  where: DatacenterAccess,
  archived: ArchivedNodeFacts,
): Promise<{ replaced: ReplacedNode[]; members: GossipMember[] | null }> {
  const members = await readMembers(where);
  const live =
    members ??
    (await readCatalog(where)).map(({ Node, ID, Address }) => ({ name: Node, id: ID, address: Address }));
  return { replaced: matchReplacedNodes(live, archived), members };
}

export function matchReplacedNodes(
  live: readonly LiveNode[],
  { nodes }: Pick<ArchivedNodeFacts, "nodes">,
): ReplacedNode[] {
  const replaced = live
    .map(({ name, id, address }) => {
      const archivedNode = nodes.get(name.toLowerCase());
      if (archivedNode === undefined || id === "" || archivedNode.id === id) return null;
      return {
        name,
        oldId: archivedNode.id,
        oldAddress: archivedNode.address,
        id,
        address,
        hasServiceAddress: archivedNode.hasServiceAddress,
      };
    })
    .filter((node) => node !== null);
  return replaced.sort((a, b) => compareNames(a.name, b.name));
}
