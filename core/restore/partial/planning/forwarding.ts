import { readDatacenters, readWriteTarget, type WriteTarget } from "#core/engine/consul/index.ts";
import type { PlanConnection } from "../keys/read-keys.ts";

/**
 * The other datacenter that would get this plan's config entries, intentions and global ACL records, or null.
 * @throws if a federation doesn't answer, because the plan could then change all of its datacenters.
 */
export async function findForwardedWriteTarget({
  client,
  datacenter,
}: PlanConnection): Promise<WriteTarget | null> {
  try {
    const target = await readWriteTarget(client, datacenter);
    return target.datacenter === datacenter ? null : target;
  } catch (error) {
    if ((await readDatacenters(client)).length === 1) return null;
    throw error;
  }
}

/** Why a plan leaves out such a record, as the end of a sentence. */
export const describeForwardingReason = ({ datacenter, isOwner }: WriteTarget): string =>
  isOwner
    ? `it belongs to ${datacenter}. Restore it there`
    : `Consul would change it in ${datacenter}. Restore it through an agent of the datacenter that owns it`;
