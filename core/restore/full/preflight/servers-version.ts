// Reads the version of the servers that would have to load an archive. Nothing is remembered: servers can be replaced or
// downgraded at any time, and an archive that they can't load crashes all of them.
import { z } from "zod";
import { type Inspection, inspectArchive } from "#core/engine/archive/index.ts";
import {
  createSnapshotTransfer,
  formatMemberRaftAddress,
  hasConsulErrorText,
  parseConsulResponse,
  readAutopilot,
  readGossipMembers,
  statusTimeoutMs,
} from "#core/engine/consul/index.ts";
import { extractServerIds } from "#core/kernel/consul/consul-servers.ts";
import { findOldestConsulVersion, parseConsulVersion } from "#core/kernel/consul/consul-version.ts";
import { isAppError, nullIfExpected } from "#core/kernel/errors.ts";
import { systemTimer, type Timer } from "#core/kernel/time/timer.ts";
import { readPeers } from "#core/platform/clusters/index.ts";
import type { DatacenterAccess } from "#core/restore/new-servers/index.ts";
import { createPreflightBlocker, type PreflightCheckResult } from "./check-result.ts";
import { findLiveVersion } from "./snapshot-version.ts";

export type ServersVersionOptions = {
  /** A snapshot of the live data that the caller has anyway. Only called if needed. undefined: it has none. */
  getLiveSnapshot: () => Promise<Inspection | undefined>;
  /** For a rollback: the safety snapshot that it restores, and the version that its restore has read. */
  rollback?: { inspection: Inspection; version: string | null };
  signal: AbortSignal;
  timer?: Timer;
};

type ServerVersion = { address: string; version: string };

/** New servers name no version for their first seconds. */
const tryForMs = 30_000;
const firstPauseMs = 500;
const pauseMsMax = 8_000;

export const createUnknownVersionBlocker = (): PreflightCheckResult =>
  createPreflightBlocker("version", "Target version unknown", {
    detail:
      "Snapkeep could not read the version of every server, and a snapshot that they can't load crashes them.",
    todo: "Use an ACL token with operator:read, such as a management token, and try again.",
  });

/** @returns the oldest version among the servers, or null if it stays unknown for 30 seconds. */
export async function readServersVersion(
  access: DatacenterAccess,
  { getLiveSnapshot, rollback, signal, timer = systemTimer }: ServersVersionOptions,
): Promise<string | null> {
  const untilMs = timer.monotonicMs() + tryForMs;
  for (let round = 0; ; round += 1) {
    const { version: reportedVersion, isTokenRejected } = await readReportedVersion(access);
    if (reportedVersion !== null || isTokenRejected) return reportedVersion;
    const live =
      (round === 0 ? await getLiveSnapshot() : undefined) ?? (await fetchLiveSnapshot(access, signal));
    // A restored catalog can list the old servers at the same addresses. Only a snapshot also has the IDs of the current ones.
    const version =
      live === null
        ? await readCatalogVersion(access)
        : (findLiveVersion(live) ?? findRollbackVersion(live, rollback));
    const leftMs = untilMs - timer.monotonicMs();
    if (version !== null || leftMs <= 0) return version;
    await timer.sleep(Math.min(firstPauseMs * 2 ** round, pauseMsMax, leftMs), signal).catch(() => undefined);
    signal.throwIfAborted();
  }
}

/** One quick attempt, with what the servers say about themselves: Autopilot, or else gossip. */
export async function readReportedVersion(
  access: DatacenterAccess,
): Promise<{ version: string | null; isTokenRejected: boolean }> {
  const { client, datacenter, token } = access;
  try {
    const { Servers } = await readAutopilot(client, datacenter, token);
    const versions = Servers.map(({ Version }) => Version).filter(
      (text) => parseConsulVersion(text) !== null,
    );
    if (versions.length > 0) return { version: findOldestConsulVersion(versions), isTokenRejected: false };
  } catch (error) {
    if (!isAppError(error)) throw error;
    if (error.code === "consul_denied" && !hasConsulErrorText("denied", error))
      return { version: null, isTokenRejected: true };
  }
  const version = (await readGossipVersion(access, "lan")) ?? (await readGossipVersion(access, "wan"));
  return { version, isTokenRejected: false };
}

async function readGossipVersion(access: DatacenterAccess, pool: "lan" | "wan"): Promise<string | null> {
  const { client, datacenter, token } = access;
  const query = { pool, token, timeoutMs: statusTimeoutMs, onlyServers: true };
  const members = (await readGossipMembers(client, datacenter, query).catch(nullIfExpected)) ?? [];
  return findOldestOfAllPeers(
    access,
    members.map(({ raftAddress, build }) => ({ address: raftAddress, version: build })),
  );
}

const catalogInstances = z.array(
  z.object({
    Address: z.string(),
    ServiceID: z.string(),
    ServicePort: z.number(),
    ServiceMeta: z.record(z.string(), z.string()).nullish(),
  }),
);

async function readCatalogVersion(access: DatacenterAccess): Promise<string | null> {
  const { client, datacenter, token } = access;
  const path = `/v1/catalog/service/consul?dc=${encodeURIComponent(datacenter)}`;
  const instances = await client
    .getJson(path, { token, timeoutMs: statusTimeoutMs })
    .then((json) => parseConsulResponse(catalogInstances, json, path))
    .catch(nullIfExpected);
  const servers = (instances ?? [])
    .filter(({ ServiceID }) => ServiceID === "consul")
    .map(({ Address, ServicePort, ServiceMeta }) => ({
      address: formatMemberRaftAddress({ Addr: Address, Tags: { port: String(ServicePort) } }),
      version: ServiceMeta?.version ?? "",
    }));
  return findOldestOfAllPeers(access, servers);
}

/** Consul silently leaves out the servers that a token can't read, so a list only counts if it has all of raft's. */
async function findOldestOfAllPeers(
  access: DatacenterAccess,
  servers: readonly ServerVersion[],
): Promise<string | null> {
  if (servers.length === 0) return null;
  const versions: string[] = [];
  for (const peer of await readPeers(access)) {
    const versionsAtAddress = servers
      .filter(({ address }) => address === peer.address)
      .map(({ version }) => parseConsulVersion(version)?.join("."))
      .filter((version) => version !== undefined);
    if (versionsAtAddress.length === 0) return null;
    versions.push(...versionsAtAddress);
  }
  return findOldestConsulVersion(versions);
}

/** The snapshot is only read, and never stored. @returns null if Consul doesn't send a whole one in time. */
async function fetchLiveSnapshot(
  { client, datacenter, token }: DatacenterAccess,
  signal: AbortSignal,
): Promise<Inspection | null> {
  const limits = { firstByteTimeoutMs: tryForMs, idleTimeoutMs: tryForMs, signal };
  const result = await client
    .getSnapshot({ datacenter, token, stale: false, ...limits })
    .then((response) => inspectArchive(createSnapshotTransfer(client, response, token).streamBytes()))
    .catch(nullIfExpected);
  return result?.report.ok ? result.inspection : null;
}

/** After a restore onto new servers, the catalog lacks them until their nodes are repaired. That must not prevent a rollback. */
function findRollbackVersion(live: Inspection, rollback: ServersVersionOptions["rollback"]): string | null {
  if (rollback === undefined) return null;
  const earlierIds = extractServerIds(rollback.inspection);
  return live.servers.every(({ id }) => earlierIds.includes(id)) ? rollback.version : null;
}
