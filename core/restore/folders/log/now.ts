import { createHmac } from "node:crypto";
import { type ContentsIndex, createValueFingerprinter } from "#core/engine/archive/contents-index/index.ts";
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
import type { KeptComparisons, LiveComparison } from "./kept-comparisons.ts";
import {
  compareFolderVersions,
  cutDifferencePage,
  type FolderVersions,
  type KeyDifference,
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
  keptComparisons: KeptComparisons;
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

/** It has a key, because Consul's indexes would tell a folder's token how much others write. */
function computeRevision(differences: readonly KeyDifference[], fingerprintKey: string): string {
  const writes = differences.map(({ name, after }) => `${after?.modifyIndex} ${name}`).join("\n");
  return createHmac("sha256", fingerprintKey).update(`revision ${writes}`).digest("base64url").slice(0, 16);
}

async function compareLiveFolder(
  deps: NowDeps,
  reading: PlanConnection,
  index: ContentsIndex,
  folder: string,
): Promise<{ comparison: LiveComparison; live: FolderVersions }> {
  const checkedAt = new Date(deps.clock.nowMs()).toISOString();
  const live = await readLiveVersions(reading, folder, deps.fingerprintKey);
  const before = await readFolderVersions(index, folder);
  await assertAbsentKeysAreGone(reading, before, live);
  const { counts, differences } = compareFolderVersions(before, live);
  const locks = [...live].filter(([name, version]) => (before.get(name) ?? version).isLock).length;
  const revision = computeRevision(differences, deps.fingerprintKey);
  return { comparison: { checkedAt, counts, differences, keyCount: live.size, locks, revision }, live };
}

/**
 * Compares the live folder with a snapshot. Only a page after a cursor can come from an earlier comparison.
 * @returns `live` null: Consul's keys weren't listed, or the step says why they could not be compared.
 */
export async function readNowStep(
  deps: NowDeps,
  request: LogRequest,
  latest: LoggedSnapshot | null,
  query: KeyPageQuery,
): Promise<{ step: FolderNowStep; live: FolderVersions | null }> {
  const { dc, folder } = request;
  const signal = AbortSignal.timeout(timeoutMs);
  const snapshots = {
    before: latest && { snapshotId: latest.id, takenAt: latest.takenAt.toISOString() },
    follows: null,
  };
  try {
    const index = latest && (await openLoggedIndex(deps, latest));
    if (latest === null || index === null)
      throw createPublicError("not_found", "There is no readable snapshot to compare it with.");
    if ((await index.kv.readTotals(folder)).keys > plannedKeysMax) throw createTooLargeError();
    const client = await deps.clusters.getClient(dc.clusterId);
    const reading = { client, datacenter: dc.datacenter, token: undefined, signal };
    await deps.health.assertOwnServers(pickScope(dc), { servers: await readAnsweringServers(reading) });
    const comparisonKey = `${latest.id} ${folder}`;
    const keptComparison = query.cursor && deps.keptComparisons.find(comparisonKey);
    const { comparison, live } =
      keptComparison === null
        ? await compareLiveFolder(deps, reading, index, folder)
        : { comparison: keptComparison, live: null };
    const { differences, counts, ...facts } = comparison;
    const page = { counts, ...cutDifferencePage(differences, query) };
    const changes = await toFolderChanges(deps, request, { before: latest, after: reading }, page);
    if (changes.keysCursor !== null) deps.keptComparisons.keep(comparisonKey, comparison);
    return { step: { ...changes, ...snapshots, ...facts, problem: null }, live };
  } catch (error) {
    const problem = signal.aborted
      ? "Consul didn't respond in time."
      : await reportLogProblem(deps.audit, request, error);
    const facts = {
      checkedAt: new Date(deps.clock.nowMs()).toISOString(),
      keyCount: 0,
      locks: 0,
      revision: "",
    };
    return { step: { ...noFolderChanges, ...snapshots, ...facts, problem }, live: null };
  }
}
