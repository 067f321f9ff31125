import { z } from "zod";
import {
  areKnownToShareNoServer,
  hasCommonServerId,
  type RaftServers,
  raftServerList,
  toServerIds,
} from "#core/kernel/consul/consul-servers.ts";

/** The history of a datacenter's servers, to notice a change to those of another datacenter. */
export const serverTrail = z.object({
  /** The cluster's addresses when they were last read. */
  addresses: z.array(z.string()),
  /** The servers before all of them changed at once. */
  formerServers: raftServerList,
  /** The address at which they changed to those of another connected datacenter, until a user dismisses that. */
  movedAddress: z.string().nullable(),
});
export type ServerTrail = z.infer<typeof serverTrail>;

type TrackedDatacenter = { raftServers: RaftServers; trail?: ServerTrail };

/** An unknown raft address counts as the same one. */
const haveCommonServer = (first: RaftServers, second: RaftServers): boolean =>
  hasCommonServerId(toServerIds(first), toServerIds(second)) && !areKnownToShareNoServer(first, second);

/** A datacenter's trail after a health check has read its servers. @param connected can include `before` */
export function trackServerChange(
  before: TrackedDatacenter | undefined,
  { servers, address, addresses }: { servers: RaftServers; address: string; addresses: string[] },
  connected: readonly TrackedDatacenter[],
): ServerTrail {
  const trail = before?.trail ?? { addresses, formerServers: [], movedAddress: null };
  const formerServers = before?.raftServers ?? [];
  const hasTheseServers = (dc: TrackedDatacenter): boolean =>
    dc !== before && haveCommonServer(dc.raftServers, servers);
  const areJustSaved = trail.addresses.join() !== addresses.join();
  if (!areKnownToShareNoServer(formerServers, servers)) {
    const isStillMoved = trail.movedAddress !== null && connected.some(hasTheseServers);
    return { ...trail, addresses, movedAddress: isStillMoved ? trail.movedAddress : null };
  }
  // If a cluster is connected twice, one of the two sees a rebuild first.
  const hadOtherServers = (dc: TrackedDatacenter): boolean =>
    !haveCommonServer(dc.trail?.formerServers ?? [], formerServers);
  const areBack = trail.movedAddress !== null && haveCommonServer(trail.formerServers, servers);
  const hasMoved = !areJustSaved && !areBack && connected.filter(hasTheseServers).some(hadOtherServers);
  return { addresses, formerServers, movedAddress: hasMoved ? address : null };
}
