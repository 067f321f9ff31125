// A write goes to the servers that were checked. An address can lead elsewhere later: a tunnel is pointed at production,
// or staging gets production's catalog, and its own DNS then resolves consul.service.consul to production.

import {
  areDisjointServerIds,
  areKnownToShareNoServer,
  haveSameServer,
  type RaftServers,
  toServerIds,
} from "#core/kernel/consul/consul-servers.ts";
import { AppError } from "#core/kernel/errors.ts";
import { type Datacenter, toScopeKey } from "#core/kernel/operations/scope.ts";
import { otherServersText } from "../names.ts";
import type { KnownServers } from "./known.ts";

/** The request wasn't sent. */
export class OtherServersError extends AppError {
  /** @param remedy completes "If the servers were really replaced, …" */
  constructor(remedy: string) {
    super("conflict", `${otherServersText} If the servers were really replaced, ${remedy}.`, {
      reason: "other_servers",
    });
  }
}

/**
 * Whether the answering servers are known not to be the checked ones. With the same IDs at other raft addresses, they are
 * either the same servers after a move, or a clone. Snapkeep only recognizes a clone that is connected, too.
 */
export async function haveServersChangedSinceCheck(
  health: { listKnownServers: () => Promise<readonly KnownServers[]> },
  checked: Datacenter & { servers: RaftServers },
  answering: RaftServers,
): Promise<boolean> {
  if (areDisjointServerIds(toServerIds(checked.servers), toServerIds(answering))) return true;
  if (!areKnownToShareNoServer(checked.servers, answering)) return false;
  const connected = await health.listKnownServers();
  return connected.some(
    (dc) => toScopeKey(dc) !== toScopeKey(checked) && haveSameServer(dc.servers, answering),
  );
}
