import { z } from "zod";
import { areApart, haveSameServer, type Servers, serverList } from "#core/kernel/consul-servers.ts";

/** How a datacenter came to its known servers. */
export const serverTrail = z.object({
  /** The version of the cluster's settings with which they were last read. */
  clusterUpdatedAt: z.string(),
  /** The servers before all of them changed at once. */
  formerServers: serverList,
  /** The address at which they changed to those of another connected datacenter, until a user dismisses that. */
  movedAddress: z.string().nullable(),
});
export type ServerTrail = z.infer<typeof serverTrail>;

type Tracked = { raftServers: Servers; trail?: ServerTrail | undefined };

/** A datacenter's trail after a health check has read its servers. @param connected can include `before` */
export function nextTrail(
  before: Tracked | undefined,
  { servers, address, clusterUpdatedAt }: { servers: Servers; address: string; clusterUpdatedAt: string },
  connected: readonly Tracked[],
): ServerTrail {
  if (before?.trail === undefined) return { clusterUpdatedAt, formerServers: [], movedAddress: null };
  const { trail, raftServers: formerServers } = before;
  const hasTheseServers = (dc: Tracked): boolean => dc !== before && haveSameServer(dc.raftServers, servers);
  if (!areApart(formerServers, servers)) {
    const isStillMoved = trail.movedAddress !== null && connected.some(hasTheseServers);
    return { ...trail, clusterUpdatedAt, movedAddress: isStillMoved ? trail.movedAddress : null };
  }
  // If a cluster is connected twice, one of the two sees a rebuild first.
  const hadOtherServers = (dc: Tracked): boolean =>
    !haveSameServer(dc.trail?.formerServers ?? [], formerServers);
  const hasMoved =
    trail.clusterUpdatedAt === clusterUpdatedAt && connected.filter(hasTheseServers).some(hadOtherServers);
  return { clusterUpdatedAt, formerServers, movedAddress: hasMoved ? address : null };
}
