import { createValueFingerprinter } from "#core/engine/archive/contents-index/index.ts";
import { createPublicError } from "#core/kernel/errors.ts";
import { pickScope } from "#core/kernel/operations/scope.ts";
import { formatCount } from "#core/kernel/text/format-text.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import {
  type ClusterService,
  type HealthMonitor,
  readAnsweringServers,
} from "#core/platform/clusters/index.ts";
import { plannedKeysMax } from "#core/restore/partial/contract.ts";
import {
  createHiddenKeysError,
  isLock,
  keyToLatin1,
  latin1ToKey,
  type PlanConnection,
  readLiveKeys,
  streamLiveKeys,
  toListedKeyName,
} from "#core/restore/partial/index.ts";
import type { FolderNowStep } from "../contract.ts";
import type { LoggedSnapshot } from "../store.ts";
import {
  compareFolderVersions,
  type FolderVersions,
  type KeyPageQuery,
  type KeyVersion,
  readFolderVersions,
} from "./key-changes.ts";
import { type LogRequest, openLoggedIndex, reportLogProblem } from "./request.ts";
import { noFolderChanges, toFolderChanges, type ValueDeps } from "./values.ts";

export type NowDeps = ValueDeps & {
  clusters: Pick<ClusterService, "getClient">;
  health: Pick<HealthMonitor, "assertOwnServers">;
  clock: Clock;
};

/** The rest of the log is still worth returning before a client gives up. */
const timeoutMs = 30_000;
const checkedAbsentKeysMax = 640;

const createTooLargeError = () =>
  createPublicError("too_large", `The folder has more than ${formatCount(plannedKeysMax)} keys.`);

async function readLiveVersions(
  reading: PlanConnection,
  folder: string,
  fingerprintKey: string,
): Promise<FolderVersions> {
  const computeFingerprint = createValueFingerprinter(fingerprintKey);
  const versions = new Map<string, KeyVersion>();
  const prefix = keyToLatin1(Buffer.from(folder));
  for await (const { name, live } of streamLiveKeys(reading, prefix, { needsAllKeys: true })) {
    if (versions.size >= plannedKeysMax) throw createTooLargeError();
    const { value, index: modifyIndex } = live;
    const valueBytes = value.length;
    const record = {
      key: latin1ToKey(name),
      value,
      valueBytes,
      flags: BigInt(live.flags),
      partition: "",
      namespace: "",
    };
    const fingerprint = computeFingerprint(record);
    versions.set(toListedKeyName(name), {
      fingerprint,
      modifyIndex,
      valueBytes,
      isLock: isLock(live),
      source: name,
    });
  }
  return versions;
}

/** Before 1.11, Consul leaves out what the token can't read without saying so. Such keys would look deleted. */
async function assertAbsentKeysAreGone(
  reading: PlanConnection,
  before: FolderVersions,
  live: FolderVersions,
): Promise<void> {
  const absentNames = [...before.keys()].filter((name) => !live.has(name));
  const stride = Math.ceil(absentNames.length / checkedAbsentKeysMax);
  const sample = absentNames.filter((_, at) => at % stride === 0).map(latin1ToKey);
  if ((await readLiveKeys(reading, sample)).includes("hidden")) throw createHiddenKeysError();
}

/**
 * Compares the live folder with the latest snapshot that could be read.
 * @returns `live` null: the step says why it could not be compared.
 */
export async function readNowStep(
  deps: NowDeps,
  request: LogRequest,
  latest: LoggedSnapshot | null,
  query: KeyPageQuery,
): Promise<{ step: FolderNowStep; live: FolderVersions | null }> {
  const { dc, folder } = request;
  const signal = AbortSignal.timeout(timeoutMs);
  const moments = {
    checkedAt: new Date(deps.clock.nowMs()).toISOString(),
    before: latest && { snapshotId: latest.id, takenAt: latest.takenAt.toISOString() },
  };
  try {
    const index = latest && (await openLoggedIndex(deps, latest));
    if (latest === null || index === null)
      throw createPublicError("not_found", "There is no readable snapshot to compare it with.");
    if ((await index.kv.readTotals(folder)).keys > plannedKeysMax) throw createTooLargeError();
    const client = await deps.clusters.getClient(dc.clusterId);
    const reading = { client, datacenter: dc.datacenter, token: undefined, signal };
    await deps.health.assertOwnServers(pickScope(dc), { servers: await readAnsweringServers(reading) });
    const live = await readLiveVersions(reading, folder, deps.fingerprintKey);
    const before = await readFolderVersions(index, folder);
    await assertAbsentKeysAreGone(reading, before, live);
    const page = compareFolderVersions(before, live, query);
    const changes = await toFolderChanges(deps, request, { before: latest, after: reading }, page);
    const locks = [...live.values()].filter((version) => version.isLock).length;
    return { step: { ...changes, ...moments, locks, problem: null }, live };
  } catch (error) {
    const problem = signal.aborted
      ? "Consul didn't respond in time."
      : await reportLogProblem(deps.audit, request, error);
    return { step: { ...noFolderChanges, ...moments, locks: 0, problem }, live: null };
  }
}
