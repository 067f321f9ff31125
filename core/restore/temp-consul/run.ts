import { createReadStream, createWriteStream } from "node:fs";
import path from "node:path";
import { pipeline } from "node:stream/promises";
import {
  type ArchiveRestoreFacts,
  compareRestoredArchive,
  describeExpectedLosses,
  type IdentityReport,
  readRestoreFacts,
} from "#core/engine/archive/identity/index.ts";
import { sumBy } from "#core/kernel/collections/sum.ts";
import { isAppError } from "#core/kernel/errors.ts";
import { formatCount, formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type { ConsulBinary } from "./binary.ts";
import type { TempConsulPhase, TempConsulReport, TempConsulResult } from "./contract.ts";
import { assertDrillDiskSpace } from "./disk-space.ts";
import { appendEditionNote } from "./edition.ts";
import { DrillFailed, describeConsulExit, isEndedByHost, isFullDisk, shortenToOneLine } from "./failure.ts";
import { assertEnoughMemoryForDrill } from "./memory.ts";
import { countMatchingSampledKeys } from "./sample.ts";
import { startTempConsul, type TempConsul } from "./start.ts";
import { assertConsulNotTooOld } from "./too-old.ts";

export type TempConsulRunOptions = {
  readonly binary: ConsulBinary;
  /** Opens the archive from its beginning; called three times. */
  readonly open: () => Promise<AsyncIterable<Buffer>>;
  /** The parent of this run's folder, on a disk with enough space. Nothing else may use it. */
  readonly parent: string;
  readonly name: string;
  /** null: the name in the archive. */
  readonly datacenter: string | null;
  readonly timeLimitMs: number;
  readonly signal: AbortSignal;
  /** Whether threads read the archives, so that the server stays responsive. */
  readonly inThread: boolean;
  readonly onPhase: (phase: TempConsulPhase) => void;
};

const sampledKeys = 50;
const readBytes = 1024 * 1024;

/**
 * Restores an archive into a Consul that is started for it, compares the result, and always removes that Consul with
 * all its files. Contacts no other host.
 * @throws AppError `storage_full` if there is not enough disk space, or `conflict` if that Consul is too old; the reason of
 * `signal` if that aborts
 */
export async function runDrillInTempConsul(options: TempConsulRunOptions): Promise<TempConsulResult> {
  const runState: RunState = {
    archiveVersions: [],
    minimumVersion: "",
    edition: null,
    tempConsul: null,
    isSent: false,
  };
  const result = await drillAndRemoveConsul(options, runState);
  assertConsulNotTooOld(result, options.binary.version, runState.minimumVersion);
  return result;
}

async function drillAndRemoveConsul(
  options: TempConsulRunOptions,
  runState: RunState,
): Promise<TempConsulResult> {
  const startedMs = performance.now();
  const limit = AbortSignal.timeout(options.timeLimitMs);
  const signal = AbortSignal.any([options.signal, limit]);
  const toResult = (fields: Omit<TempConsulResult, "archiveVersions" | "durationMs">): TempConsulResult => ({
    ...fields,
    ...appendEditionNote(fields, runState.edition, options.binary.version),
    archiveVersions: runState.archiveVersions,
    durationMs: Math.round(performance.now() - startedMs),
  });
  try {
    const report = await restoreAndCompare({ ...options, signal }, runState);
    return toResult({ ...judgeDrillReport(report, options.binary.version), isProof: true, report });
  } catch (error) {
    if (options.signal.aborted) throw options.signal.reason;
    const failed = { outcome: "failed" as const, report: null };
    if (limit.aborted)
      return toResult({ ...failed, text: describeExceededTimeLimit(options.timeLimitMs), isProof: false });
    return toResult({ ...failed, ...(await diagnoseFailure(error, runState, options.binary.version)) });
  } finally {
    options.onPhase("removing");
    await runState.tempConsul?.consul.killAndRemoveFolder();
  }
}

type RunState = {
  archiveVersions: readonly string[];
  minimumVersion: string;
  edition: ArchiveRestoreFacts["edition"] | null;
  tempConsul: TempConsul | null;
  /** Whether sending the archive to Consul has started. */
  isSent: boolean;
};

async function restoreAndCompare(
  options: TempConsulRunOptions,
  runState: RunState,
): Promise<TempConsulReport> {
  const { binary, open, signal, inThread, onPhase } = options;
  const folder = path.resolve(options.parent, options.name);
  const measureLapMs = createLapTimer();
  onPhase("starting");
  // The system's time, even if the caller uses another clock, because Consul expires tokens by it.
  const endsBeforeMs = Date.now() + options.timeLimitMs;
  const facts = await readRestoreFacts({ open, inThread, signal, sampleKeys: sampledKeys, endsBeforeMs });
  runState.archiveVersions = facts.versions;
  runState.minimumVersion = facts.minimumVersion;
  assertVerified(facts);
  assertEnoughMemoryForDrill(facts.report);
  await assertDrillDiskSpace(options.parent, facts.report.stateBytes);
  const datacenter = options.datacenter ?? facts.datacenter ?? "dc1";
  const tempConsul = await startTempConsul({
    binary,
    folder,
    datacenter,
    signal,
  });
  runState.tempConsul = tempConsul;
  const startMs = measureLapMs();

  onPhase("restoring");
  const liveIndex = await tempConsul.readAppliedIndex();
  const archive = await open();
  runState.isSent = true;
  runState.edition = facts.edition;
  await putSnapshot(tempConsul, archive, binary.version);
  await tempConsul.waitUntilReady();
  const restoreMs = measureLapMs();

  onPhase("comparing");
  const restoredFile = path.join(folder, "found.snap");
  await saveSnapshot(tempConsul, restoredFile, signal);
  const identity = await compareRestoredArchive({
    wanted: open,
    found: async () => createReadStream(restoredFile, { highWaterMark: readBytes }),
    // Raft continues above both indexes, so any record with a higher index was written after the restore.
    sinceIndex: Math.max(liveIndex, facts.report.meta?.index ?? 0),
    endsByItself: facts.endsByItself,
    externalNodes: facts.externalNodes,
    version: binary.version,
    inProcess: !inThread,
    signal,
  });
  const sample = await countMatchingSampledKeys(tempConsul.api, facts.sample);
  const compareMs = measureLapMs();
  return {
    ...omitFoundIndex(identity),
    sampledKeys: sample.read,
    sampledEqual: sample.equal,
    startMs,
    restoreMs,
    compareMs,
  };
}

function omitFoundIndex({ foundIndex: _, ...identity }: IdentityReport): Omit<IdentityReport, "foundIndex"> {
  return identity;
}

function assertVerified({ report }: ArchiveRestoreFacts): void {
  if (!report.ok)
    throw new DrillFailed(
      `The archive failed verification: ${report.findings[0]?.text ?? "it is incomplete."}`,
    );
}

async function putSnapshot(
  tempConsul: TempConsul,
  archive: AsyncIterable<Buffer>,
  version: string,
): Promise<void> {
  const { status, text } = await tempConsul.api.putStream("/v1/snapshot", archive);
  if (status !== 200)
    throw new DrillFailed(`Consul ${version} responded with ${status}: ${shortenToOneLine(text)}`);
}

async function saveSnapshot(tempConsul: TempConsul, file: string, signal: AbortSignal): Promise<void> {
  const answer = await tempConsul.api.stream("/v1/snapshot");
  if (answer.statusCode !== 200) {
    answer.resume();
    throw new DrillFailed(`Consul responded with ${answer.statusCode} to the request for its own snapshot.`);
  }
  await pipeline(answer, createWriteStream(file, { mode: 0o600 }), { signal });
}

/** Measures consecutive durations. */
function createLapTimer(): () => number {
  let lastMs = performance.now();
  return () => {
    const fromMs = lastMs;
    lastMs = performance.now();
    return Math.round(lastMs - fromMs);
  };
}

export function judgeDrillReport(
  report: TempConsulReport,
  version: string,
): Pick<TempConsulResult, "outcome" | "text"> {
  const { matches, unexplained, sampledKeys: sampled, sampledEqual, equal } = report;
  if (matches && sampledEqual === sampled) {
    const restoredData =
      report.lost === 0 ? "all data" : "all data except the records that it drops in every restore";
    const countsText = [`${formatCount(equal)} records match`, ...describeExpectedDifferences(report)].join(
      "; ",
    );
    return {
      outcome: "passed",
      text: `Consul ${version} restored ${restoredData}: ${countsText}.${describeExpectedLosses(report)}`,
    };
  }
  const differences = [
    ...(matches ? [] : [`${formatCount(unexplained)} of ${formatCount(report.wanted)} records differ`]),
    ...(sampledEqual === sampled ? [] : [`${sampled - sampledEqual} of ${sampled} sampled keys differ`]),
  ];
  return {
    outcome: "differs",
    text: `Consul ${version} restored the archive, but ${differences.join("; ")}.`,
  };
}

const catalogKinds: ReadonlySet<string> = new Set([
  "node",
  "service",
  "check",
  "service-virtual-ip",
  "free-virtual-ip",
]);

/** Expected differences prove nothing, so they are named separately. */
function describeExpectedDifferences({ moved, migrated, kinds }: TempConsulReport): string[] {
  const catalogRecords = sumBy(kinds, (counts) => (catalogKinds.has(counts.kind) ? counts.moved : 0));
  const otherRecords = moved - catalogRecords;
  return [
    ...(migrated > 0 ? [`${formatCount(migrated)} migrated by Consul`] : []),
    ...(catalogRecords > 0
      ? [`${formatCountWithNoun(catalogRecords, "catalog record")} changed automatically`]
      : []),
    ...(otherRecords > 0
      ? [
          `${formatCountWithNoun(otherRecords, "other record")} changed automatically (sessions, locks, expired records)`,
        ]
      : []),
  ];
}

function describeExceededTimeLimit(limitMs: number): string {
  const [count, unit] = limitMs < 120_000 ? [limitMs / 1_000, "second"] : [limitMs / 60_000, "minute"];
  const roundedCount = Math.max(1, Math.round(count));
  return `The drill exceeded the time limit of ${roundedCount} ${unit}${roundedCount === 1 ? "" : "s"} and was stopped.`;
}

const deathNoticeMs = 3_000;

type Failure = Pick<TempConsulResult, "text" | "isProof">;

/** A closed connection usually means that Consul ended, which the system reports a moment later. */
async function diagnoseFailure(error: unknown, runState: RunState, version: string): Promise<Failure> {
  const consul = runState.tempConsul?.consul;
  const toFailure = (text: string): Failure => {
    const isHostFault = isFullDisk(text) || (consul !== undefined && isEndedByHost(consul));
    return { text, isProof: runState.isSent && !isHostFault };
  };
  if (error instanceof DrillFailed) return toFailure(error.message);
  if (isAppError(error)) {
    if (error.code === "storage_full") throw error;
    return { text: error.userMessage, isProof: false };
  }
  if (consul !== undefined) {
    const notice = new Promise((resolve) => setTimeout(resolve, deathNoticeMs).unref());
    await Promise.race([consul.ended, notice]);
    if (consul.hasEnded()) return toFailure(describeConsulExit(consul, version));
  }
  throw error;
}
