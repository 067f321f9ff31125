import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import { type SnapshotService, type StoredArchive, verifyStored } from "#core/backup/snapshots/index.ts";
import { countRecords } from "#core/engine/archive/changes/index.ts";
import { newestOf } from "#core/engine/archive/loadable/index.ts";
import { createFingerprinter } from "#core/engine/archive/thread/index.ts";
import { isVaultActive, type Primary, readPrimary } from "#core/engine/consul/index.ts";
import type { Comparison } from "#core/inspect/comparisons/contract.ts";
import type { ComparisonService } from "#core/inspect/comparisons/index.ts";
import type { ContentsService } from "#core/inspect/contents/index.ts";
import type { Clock } from "#core/kernel/clock.ts";
import { toAppError } from "#core/kernel/errors.ts";
import { formatCount } from "#core/kernel/words.ts";
import type { DatacenterHealth } from "#core/platform/clusters/contract.ts";
import type { ClusterService, HealthMonitor } from "#core/platform/clusters/index.ts";
import type { Impact, TokenCheck } from "../contract.ts";
import { ageLine, damagedLine, drillLines, sessionsLine, unreadableLine } from "./archive-lines.ts";
import { authMethodLines } from "./auth-methods-line.ts";
import { diskSpaceLine } from "./disk-space-line.ts";
import { fewerLine } from "./fewer-line.ts";
import { readImpact } from "./impact.ts";
import { type CheckResult, inOrder, pass } from "./line.ts";
import { loadFaultsIn, loadLine, wayBackLine } from "./load-line.ts";
import { newServersLines } from "./new-servers-lines.ts";
import { primaryLine } from "./primary-line.ts";
import { findTokenBySecret, hasToken, readSnapshotFacts, type SnapshotFacts } from "./snapshot-facts.ts";
import { healthLines, nodesLine, othersLine, sameClusterLine } from "./target-lines.ts";
import { readTokenInUse, type TokenInUse, tokenLines } from "./token-lines.ts";
import { findVault, vaultLines } from "./vault.ts";
import { versionLines } from "./version-lines.ts";

/** At a million keys a second this is long enough for the largest state, and short beside its comparison. */
const vaultSearchMs = 30_000;

export type PreflightDeps = {
  snapshots: SnapshotService;
  contents: ContentsService;
  comparisons: ComparisonService;
  clusters: ClusterService;
  health: HealthMonitor;
  clock: Clock;
  fingerprintKey: string;
  /** Other operations in the same datacenter. */
  running: (clusterId: string, datacenter: string) => Promise<{ restores: number; partialRestores: number }>;
};

export type PreflightTarget = { snapshotId: string; clusterId: string; datacenter: string };
export type PreflightContext = {
  token: string | undefined;
  signal: AbortSignal;
  /** Lines so far. */
  onLines: (lines: readonly CheckResult[]) => void;
  onPhase: (phase: "target" | "taking" | "comparing") => void;
  /** Gets the comparison, for the progress. */
  onComparison: (id: string) => void;
};
export type Found = {
  lines: CheckResult[];
  impact: Impact | null;
  liveIndex: number | null;
  comparisonId: string | null;
};

/** The Consul version from the history, otherwise from the registered servers. */
const versionOf = ({ consulVersion }: SnapshotDetail, { inspection }: SnapshotFacts): string | null =>
  consulVersion ?? newestOf(inspection.serverVersions.names);

/** Runs all checks before a restore, without changing anything. */
export function createPreflightChecks(deps: PreflightDeps) {
  const { snapshots, contents, comparisons, clusters, health, clock } = deps;
  const fingerprintOf = (secret: string) => createFingerprinter(deps.fingerprintKey)(Buffer.from(secret));

  async function factsOf(snapshotId: string): Promise<SnapshotFacts> {
    return readSnapshotFacts(await contents.indexOf(await snapshots.stored(snapshotId)), clock.nowMs());
  }

  /** The checks of the target's current state. */
  async function targetLines(
    target: PreflightTarget,
    token: string | undefined,
    { known, ownRestores = 0 }: { known?: SnapshotFacts; ownRestores?: number },
  ) {
    const { clusterId, datacenter, snapshotId } = target;
    const current = await health.check(clusterId, datacenter);
    const lines = healthLines(current);
    const primary = current.state === "ok" ? await primaryOf(target) : null;
    if (current.state === "ok") {
      const facts = known ?? (await factsOf(snapshotId));
      lines.push(...(await tokenFacts(target, token, { ...facts, ...current, primary })));
    }
    const { restores, partialRestores } = await deps.running(clusterId, datacenter);
    lines.push(
      othersLine({
        restores: restores - ownRestores,
        partialRestores,
        takes: await snapshots.runningIn(clusterId, datacenter),
      }),
    );
    return { current, lines, primary };
  }

  /** Also null if Consul doesn't respond. The target then counts as the owner of all its records. */
  async function primaryOf({ clusterId, datacenter }: PreflightTarget): Promise<Primary | null> {
    return readPrimary(await clusters.client(clusterId), datacenter).catch(() => null);
  }

  /**
   * @param liveBytes the size of the target's state if it was just read; null: use its last stored snapshot.
   * @param mustBeKnown whether an unknown size matters. Otherwise, the size of the selected archive is assumed.
   */
  async function checkDiskSpace(
    target: PreflightTarget,
    liveBytes: number | null,
    mustBeKnown: boolean,
  ): Promise<CheckResult> {
    const { archiveBytes: chosenBytes } = await snapshots.get(target.snapshotId);
    const last = await snapshots.lastOf(target.clusterId, target.datacenter);
    return diskSpaceLine({
      freeBytes: await snapshots.freeBytes(),
      liveBytes: liveBytes ?? last.bytes ?? (mustBeKnown ? null : chosenBytes),
      chosenBytes,
    });
  }

  async function tokenFacts(
    target: PreflightTarget,
    token: string | undefined,
    facts: SnapshotFacts & Pick<DatacenterHealth, "consulVersion"> & { primary: Primary | null },
  ) {
    const { datacenter, clusterId, snapshotId } = target;
    const client = await clusters.client(clusterId);
    const inUse = await readTokenInUse(client, datacenter, token);
    const targetVersion = facts.consulVersion;
    const primary = facts.primary?.isReplicating === true ? facts.primary : null;
    const lines = tokenLines(inUse, await accessorInSnapshot(inUse, snapshotId), {
      ...facts,
      hasToken: token !== undefined || (await clusters.get(clusterId)).hasToken,
      targetVersion,
      primary,
    });
    if (!inUse.acl || inUse.mayRestore === false) return lines;
    const index = await contents.indexOf(await snapshots.stored(snapshotId));
    const snapshotVersion = versionOf(await snapshots.get(snapshotId), facts);
    const question = { client, datacenter, token, index, snapshotVersion, targetVersion };
    return [...lines, ...(await authMethodLines(question))];
  }

  /** The accessor of the token in the snapshot, or null if the snapshot doesn't contain it. */
  async function accessorInSnapshot({ accessorId, secretId }: TokenInUse, snapshotId: string) {
    const index = await contents.indexOf(await snapshots.stored(snapshotId));
    if (secretId !== null) return findTokenBySecret(index, fingerprintOf(secretId));
    return accessorId !== null && (await hasToken(index, accessorId)) ? accessorId : null;
  }

  async function snapshotLines(
    target: PreflightTarget,
    {
      snapshot,
      facts,
      current,
    }: { snapshot: SnapshotDetail; facts: SnapshotFacts; current: DatacenterHealth },
    { token, signal }: PreflightContext,
  ) {
    const { clusterId, datacenter } = target;
    const client = await clusters.client(clusterId);
    const index = await contents.indexOf(await snapshots.stored(snapshot.id));
    const lines = await versionLines({
      facts,
      index,
      snapshotVersion: versionOf(snapshot, facts),
      targetVersion: current.consulVersion,
    });
    lines.push(loadLine(loadFaultsIn(index), current.consulVersion));
    const vault = await findVault(index, { budgetMs: vaultSearchMs, signal });
    const isLocked =
      current.state === "ok" && vault.path !== null
        ? await isVaultActive(client, datacenter, vault.path, token)
        : null;
    lines.push(...vaultLines(vault, (await index.kv.stats("")).keys, isLocked), sessionsLine(facts));
    if (current.state === "ok") {
      const { name: clusterName } = await clusters.get(clusterId);
      const isSameCluster =
        snapshot.clusterId === clusterId || (snapshot.clusterId === null && snapshot.source === "upload");
      const from = snapshot.datacenter ?? facts.inspection.datacenters.names[0] ?? null;
      lines.push(
        await sameClusterLine({ client, datacenter, clusterName, isSameCluster, facts, snapshot, from }),
      );
      lines.push(await nodesLine(client, datacenter, facts, token));
      lines.push(...(await newServersLines({ client, datacenter, token }, index, from)));
    }
    lines.push(...drillLines(snapshot));
    return lines;
  }

  async function compareWithLive(target: PreflightTarget, context: PreflightContext): Promise<Comparison> {
    const { clusterId, datacenter, snapshotId } = target;
    const input = { a: { clusterId, datacenter }, b: { snapshotId } };
    const { id, start } = await comparisons.prepare(input, "preflight", context.token);
    context.onComparison(id);
    await start(null);
    return comparisons.get(id);
  }

  /** Compares the number of records in the selected archive and in the live state. */
  async function fewerThan({ clusterId, datacenter, snapshotId }: PreflightTarget, archive: StoredArchive) {
    const { removalPercent } = await clusters.get(clusterId);
    const [snapshot, live] = [
      await countRecords(await contents.indexOf(await snapshots.stored(snapshotId))),
      await countRecords(await contents.indexOf(archive)),
    ];
    // Even if alerts are disabled, the restore can be a mistake.
    return fewerLine(datacenter, { snapshot, live }, removalPercent || 50);
  }

  /** Checks the archive, and the changes that a restore would make. */
  async function archiveAndImpact(
    target: PreflightTarget,
    snapshot: SnapshotDetail,
    current: DatacenterHealth,
    context: PreflightContext,
  ): Promise<Found & { liveBytes: number | null }> {
    const none = { impact: null, liveIndex: null, comparisonId: null };
    const records = snapshot.records.reduce((sum, record) => sum + record.count, 0);
    const verified = pass(
      "archive",
      "Checksums and all records verified",
      `${formatCount(records)} records, just verified again`,
    );
    let problem: string | null = null;
    let liveBytes: number | null = null;
    if (current.state === "ok") {
      context.onPhase("comparing");
      const ready = await compareWithLive(target, context);
      liveBytes = ready.a.archiveBytes;
      if (ready.state === "ready") {
        const impact = await readImpact(comparisons, ready);
        const [live] = comparisons.archives(ready.id);
        const wayBack = wayBackLine(loadFaultsIn(await contents.indexOf(live)), current.consulVersion);
        const fewer = await fewerThan(target, live);
        const compared = pass("impact", "Compared with the live data");
        const lines = [verified, compared, wayBack, ...(fewer === null ? [] : [fewer])];
        return { lines, impact, liveIndex: ready.a.raftIndex, comparisonId: ready.id, liveBytes };
      }
      problem = ready.failureText;
    }
    const report = await verifyStored(await snapshots.stored(target.snapshotId), context.signal);
    if (!report.ok) await snapshots.recheckArchive(target.snapshotId);
    const lines = report.ok
      ? [verified, ...(problem === null ? [] : [unreadableLine(problem)])]
      : [damagedLine(report.findings[0]?.text ?? "The archive has changed since it was stored.")];
    return { lines, ...none, liveBytes };
  }

  async function runAll(target: PreflightTarget, context: PreflightContext): Promise<Found> {
    const snapshot = await snapshots.get(target.snapshotId);
    context.onPhase("target");
    const facts = await factsOf(target.snapshotId).catch(async (error: unknown) => {
      const failure = toAppError(error);
      // Only errors about the archive are findings. Other errors are ours.
      if (failure.code !== "archive_invalid" && failure.code !== "not_found") throw error;
      await snapshots.recheckArchive(target.snapshotId);
      return failure.userMessage;
    });
    if (typeof facts === "string")
      return { lines: [damagedLine(facts)], impact: null, liveIndex: null, comparisonId: null };
    const { current, lines, primary } = await targetLines(target, context.token, { known: facts });
    lines.push(...(await snapshotLines(target, { snapshot, facts, current }, context)));
    context.onLines(inOrder(lines));
    context.signal.throwIfAborted();
    const { liveBytes, ...found } = await archiveAndImpact(target, snapshot, current, context);
    // Checked last, because the copy of the live state is on the disk now.
    lines.push(await checkDiskSpace(target, liveBytes, current.state === "ok"));
    const { impact, liveIndex } = found;
    if (primary !== null)
      lines.push(primaryLine(target.datacenter, primary, impact === null ? null : impact.replicated));
    const changes = impact?.total ?? null;
    const ageMs = Math.max(0, clock.nowMs() - Date.parse(snapshot.takenAt));
    const index = liveIndex ?? current.raftIndex;
    const isSameHistory = lines.some(({ name, result }) => name === "same_cluster" && result === "pass");
    const age = ageLine({
      ageMs,
      snapshotIndex: snapshot.raftIndex,
      liveIndex: index,
      changes,
      isSameHistory,
    });
    return { ...found, liveIndex: index, lines: inOrder([...found.lines, ...lines, age]) };
  }

  return {
    runAll,

    /** Repeats the quick checks right before a restore, which is already running at that time. */
    async repeatQuickChecks(target: PreflightTarget, token: string | undefined): Promise<CheckResult[]> {
      const { current, lines } = await targetLines(target, token, { ownRestores: 1 });
      // A rollback has no preflight, and the servers may have another version now.
      const index = await contents.indexOf(await snapshots.stored(target.snapshotId));
      lines.push(loadLine(loadFaultsIn(index), current.consulVersion));
      // The preflight may have read a state without a stored snapshot, so an unknown size is no new problem.
      return [...lines, await checkDiskSpace(target, null, false)];
    },

    /**
     * Whether a token is in the snapshot and is a management token. The token is compared by its fingerprint and not
     * stored.
     */
    async checkToken(snapshotId: string, token: string): Promise<TokenCheck> {
      const index = await contents.indexOf(await snapshots.stored(snapshotId));
      const accessorId = await findTokenBySecret(index, fingerprintOf(token));
      if (accessorId === null) {
        const text = "This token isn't in the snapshot and won't work after the restore.";
        return { inSnapshot: false, accessorId: null, isManagement: false, text };
      }
      const { administrators } = await readSnapshotFacts(index, clock.nowMs());
      const isManagement = administrators.some((each) => each.accessorId === accessorId);
      const text = isManagement
        ? "The snapshot contains this token, and it is a management token."
        : "The snapshot contains this token, but it isn't a management token.";
      return { inSnapshot: true, accessorId, isManagement, text };
    },
  };
}
