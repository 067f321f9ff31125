import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import { isRemoteOnly } from "#core/backup/snapshots/names.ts";
import { type ArchiveOutline, loadIndexOutline } from "#core/engine/archive/changes/index.ts";
import { tryReadPrimaryIfSecondary } from "#core/engine/consul/index.ts";
import { settleAllThenThrowIfFailed } from "#core/kernel/concurrency/wait-for-all.ts";
import { nullIfExpected, toAppError } from "#core/kernel/errors.ts";
import { createLabelerForClusters } from "#core/kernel/text/datacenter-label.ts";
import { readAnsweringServers } from "#core/platform/clusters/index.ts";
import { getSuggestedSnapshot } from "../choice/describe.ts";
import { rollbackForMs } from "../names.ts";
import { checkWriteRestriction } from "./address-checks.ts";
import { checkSnapshotAge, createDamagedArchiveBlocker } from "./archive-state-checks.ts";
import { type PreflightCheckResult, sortChecksBySeverity } from "./check-result.ts";
import { checkLoadableBeforeSending } from "./compatibility-checks.ts";
import type { PreflightContext, PreflightDeps, PreflightFindings, PreflightTarget } from "./deps.ts";
import { checkRestoreDiskSpace } from "./disk-space-check.ts";
import { isEmptyDatacenter, markExpectedWarnings } from "./empty-target.ts";
import { createArchiveChecks } from "./live-comparison.ts";
import { findOriginInChecks } from "./origin-check.ts";
import { checkReplicatedRecords } from "./primary-check.ts";
import { readServersVersion } from "./servers-version.ts";
import { createSnapshotChecks } from "./snapshot-checks.ts";
import { readSnapshotFacts, type SnapshotFacts } from "./snapshot-facts.ts";
import { findLiveVersion, resolveSnapshotVersion } from "./snapshot-version.ts";
import { checkRunningOperations, checkTargetHealth } from "./target-checks.ts";
import { createTokenChecks } from "./token-checks.ts";

/** Runs all checks before a restore, without changing anything. */
export function createPreflightChecks(deps: PreflightDeps) {
  const { snapshots, contents, clusters, health, clock } = deps;
  const { checkTokenInUse, checkTokenInSnapshot } = createTokenChecks(deps);
  const { checkSnapshot } = createSnapshotChecks(deps);
  const { checkArchiveAndImpact } = createArchiveChecks(deps);

  async function loadSnapshotFacts(snapshotId: string): Promise<SnapshotFacts> {
    return readSnapshotFacts(
      await contents.loadIndex(await snapshots.findStoredArchive(snapshotId)),
      clock.nowMs(),
    );
  }

  /** @param live a snapshot of the live data that is taken anyway. */
  async function readTargetVersion(
    { snapshotId, clusterId, datacenter }: PreflightTarget,
    { inspection }: SnapshotFacts,
    live: Promise<ArchiveOutline | undefined>,
    { token, signal }: Pick<PreflightContext, "token" | "signal">,
  ): Promise<string | null> {
    const { source, mode, takenAt, consulVersion: label } = await snapshots.get(snapshotId);
    // The console runs a preflight before a rollback, too, so this goes by the snapshot.
    const isRollback =
      source === "safety" && mode !== "file" && clock.nowMs() - Date.parse(takenAt) <= rollbackForMs;
    return readServersVersion(
      { client: await clusters.getClient(clusterId), datacenter, token },
      {
        getLiveSnapshot: async () => (await live)?.inspection,
        rollback: isRollback ? { inspection, version: findLiveVersion(inspection) ?? label } : undefined,
        signal,
      },
    );
  }

  /** The checks of the target's current state. */
  async function checkTargetState(
    target: PreflightTarget,
    token: string | undefined,
    { known: knownFacts, ownRestores = 0 }: { known?: SnapshotFacts; ownRestores?: number },
  ) {
    const { clusterId, datacenter, snapshotId } = target;
    const targetHealth = await health.check(clusterId, datacenter, token);
    const lines = checkTargetHealth(targetHealth, createLabelerForClusters(await clusters.list())(target));
    const primary =
      targetHealth.state === "ok"
        ? await tryReadPrimaryIfSecondary(await clusters.getClient(clusterId), datacenter)
        : null;
    if (targetHealth.state === "ok") {
      const facts = knownFacts ?? (await loadSnapshotFacts(snapshotId));
      lines.push(...(await checkTokenInUse(target, token, { ...facts, primary })));
      lines.push(...(await checkWriteRestriction(await clusters.getClient(clusterId), datacenter, token)));
    }
    const { restores, partialRestores } = await deps.running(clusterId, datacenter);
    lines.push(
      checkRunningOperations({
        restores: restores - ownRestores,
        partialRestores,
        takes: await snapshots.countRunning(clusterId, datacenter),
      }),
    );
    // If Consul doesn't say, the target counts as the owner of all its records.
    return { current: targetHealth, lines, primary: primary ?? null };
  }

  /**
   * @param liveBytes the size of the target's state if it was just read; null: use its last stored snapshot.
   * @param mustBeKnown whether an unknown size matters. Otherwise, the size of the selected archive is assumed.
   */
  async function checkDiskSpace(
    target: PreflightTarget,
    liveBytes: number | null,
    mustBeKnown: boolean,
  ): Promise<PreflightCheckResult> {
    const { archiveBytes: chosenBytes } = await snapshots.get(target.snapshotId);
    const lastSnapshot = await snapshots.readLastSizeAndDuration(target.clusterId, target.datacenter);
    return checkRestoreDiskSpace({
      freeBytes: await snapshots.readFreeBytes(),
      liveBytes: liveBytes ?? lastSnapshot.bytes ?? (mustBeKnown ? null : chosenBytes),
      chosenBytes,
    });
  }

  /** An archive that only exists as copies isn't downloaded for this. */
  async function isEmptySnapshot(id: string): Promise<boolean> {
    if (isRemoteOnly(await snapshots.get(id))) return false;
    return isEmptyDatacenter(
      await loadIndexOutline(await contents.loadIndex(await snapshots.findStoredArchive(id))),
    );
  }

  /** The time of the snapshot that Snapkeep would restore instead, if that is newer. */
  async function findNewerSnapshotTime(
    { clusterId, datacenter, takenAt }: SnapshotDetail,
    target: PreflightTarget,
    isTargetEmpty: boolean,
  ) {
    const choice = await deps.findToRestore(
      clusterId === null || datacenter === null ? target : { clusterId, datacenter },
    );
    const suggested = choice && getSuggestedSnapshot(choice);
    if (suggested === null || suggested.takenAt <= takenAt) return undefined;
    // A new Snapkeep takes its first snapshot of the empty servers, which is no better choice.
    const isUseless = isTargetEmpty && (await isEmptySnapshot(suggested.id).catch(nullIfExpected));
    return isUseless ? undefined : suggested.takenAt;
  }

  /** Runs right before sending, because a rollback has no preflight, and the servers may have another version now. */
  async function checkLoadable(
    target: PreflightTarget,
    { token, signal }: Pick<PreflightContext, "token" | "signal">,
    safetyOutline: ArchiveOutline | undefined,
  ): Promise<PreflightCheckResult[]> {
    const { snapshotId, clusterId, datacenter } = target;
    const index = await contents.loadIndex(await snapshots.findStoredArchive(snapshotId));
    const facts = await readSnapshotFacts(index, clock.nowMs());
    const { consulVersion: label } = await snapshots.get(snapshotId);
    return checkLoadableBeforeSending({
      client: await clusters.getClient(clusterId),
      datacenter,
      token,
      index,
      facts,
      snapshotVersion: resolveSnapshotVersion(facts.inspection, label),
      targetVersion: await readTargetVersion(target, facts, Promise.resolve(safetyOutline), {
        token,
        signal,
      }),
    });
  }

  async function runAllPreflightChecks(
    target: PreflightTarget,
    context: PreflightContext,
  ): Promise<PreflightFindings> {
    const snapshot = await snapshots.get(target.snapshotId);
    context.onPhase("target");
    const facts = await loadSnapshotFacts(target.snapshotId).catch(async (error: unknown) => {
      const failure = toAppError(error);
      // A damaged or missing archive becomes a blocker. Any other error fails the preflight.
      if (failure.code !== "archive_invalid" && failure.code !== "not_found") throw error;
      await snapshots.recheckArchive(target.snapshotId);
      return failure.userMessage;
    });
    if (typeof facts === "string")
      return {
        lines: [createDamagedArchiveBlocker(facts)],
        impact: null,
        liveIndex: null,
        comparisonId: null,
      };
    const {
      current: targetHealth,
      lines,
      primary,
    } = await checkTargetState(target, context.token, { known: facts });
    const question = { ...target, client: await clusters.getClient(target.clusterId), token: context.token };
    const servers = targetHealth.state === "ok" ? await readAnsweringServers(question) : [];
    context.signal.throwIfAborted();
    const { promise: liveData, resolve: onLiveData } = Promise.withResolvers<ArchiveOutline | undefined>();
    const targetVersion =
      targetHealth.state === "ok"
        ? readTargetVersion(target, facts, liveData, context)
        : Promise.resolve(null);
    const archiveChecks = checkArchiveAndImpact(
      target,
      snapshot,
      { current: targetHealth, isSecondary: primary !== null, facts, onLiveData, targetVersion },
      context,
    ).finally(() => onLiveData(undefined));
    // The contents are checked while Consul writes its snapshot, unless only that can tell the servers' version.
    const checkContents = async () => {
      const contentQuestion = {
        snapshot,
        facts,
        current: targetHealth,
        servers,
        targetVersion: await targetVersion,
      };
      lines.push(...(await checkSnapshot(target, contentQuestion, context)));
      context.onLines(sortChecksBySeverity(lines));
    };
    const [{ liveBytes, ...findings }] = await settleAllThenThrowIfFailed([archiveChecks, checkContents()]);
    // Checked last, because the copy of the live state is on the disk now.
    lines.push(await checkDiskSpace(target, liveBytes, targetHealth.state === "ok"));
    const { liveIndex } = findings;
    const impact = findings.impact && { ...findings.impact, archiveBytes: liveBytes };
    if (primary !== null)
      lines.push(
        checkReplicatedRecords(target.datacenter, primary, impact === null ? null : impact.replicated),
      );
    const changes = impact?.total ?? null;
    const ageMs = Math.max(0, clock.nowMs() - Date.parse(snapshot.takenAt));
    const index = liveIndex ?? targetHealth.raftIndex;
    const isSameHistory = lines.some(({ name, result }) => name === "same_cluster" && result === "pass");
    const origin = findOriginInChecks(lines)?.kind ?? "unknown";
    const isTargetEmpty = impact?.isTargetEmpty === true;
    const newerAt = await findNewerSnapshotTime(snapshot, target, isTargetEmpty);
    const age = checkSnapshotAge({
      newerAt,
      ageMs,
      snapshotIndex: snapshot.raftIndex,
      liveIndex: index,
      changes,
      isSameHistory,
      isForeign: origin !== "same",
    });
    const allLines = markExpectedWarnings([...findings.lines, ...lines, age], {
      isTargetEmpty,
      hasNewerSnapshot: newerAt !== undefined,
      origin,
      hasOwnToken: (await snapshots.openArchive(snapshot.id).catch(nullIfExpected))?.tokenAccessorId != null,
    });
    // The snapshot of the live data names its servers even if the token can't list them.
    return {
      ...findings,
      impact,
      servers: findings.servers ?? servers,
      liveIndex: index,
      lines: sortChecksBySeverity(allLines),
    };
  }

  return {
    runAllPreflightChecks,

    /** Repeats the quick checks right before a restore, which is already running at that time. */
    async repeatQuickChecks(
      target: PreflightTarget,
      token: string | undefined,
    ): Promise<PreflightCheckResult[]> {
      const { lines } = await checkTargetState(target, token, { ownRestores: 1 });
      // The preflight may have read a state without a stored snapshot, so an unknown size is no new problem.
      return [...lines, await checkDiskSpace(target, null, false)];
    },

    checkLoadable,
    checkToken: checkTokenInSnapshot,
  };
}
