import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import { verifyStoredArchive } from "#core/backup/snapshots/index.ts";
import {
  type ArchiveOutline,
  loadIndexOutline,
  readOutlineWithoutWorkloads,
} from "#core/engine/archive/changes/index.ts";
import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import { assertArchiveUnchanged } from "#core/engine/consul/index.ts";
import { sumField } from "#core/kernel/collections/sum.ts";
import { settleAllThenThrowIfFailed } from "#core/kernel/concurrency/wait-for-all.ts";
import type { RaftServers } from "#core/kernel/consul/consul-servers.ts";
import type { AppError } from "#core/kernel/errors.ts";
import { createLabelerForClusters } from "#core/kernel/text/datacenter-label.ts";
import { formatCount } from "#core/kernel/text/format-text.ts";
import type { DatacenterHealth } from "#core/platform/clusters/contract.ts";
import type { RestoreImpact } from "../contract.ts";
import { createDamagedArchiveBlocker, createUnreadableTargetCheck } from "./archive-state-checks.ts";
import { createPassedCheck } from "./check-result.ts";
import type { PreflightContext, PreflightDeps, PreflightFindings, PreflightTarget } from "./deps.ts";
import { isEmptyDatacenter } from "./empty-target.ts";
import { countImpactOnEmptyTarget, readImpact } from "./impact.ts";
import { checkAgainstLiveData } from "./live-data-checks.ts";
import type { SnapshotFacts } from "./snapshot-facts.ts";

/** The slow checks, which read the whole archive and compare it with the live data. */
export function createArchiveChecks(deps: PreflightDeps) {
  const { snapshots, contents, comparisons, clusters } = deps;

  /** @returns `result` null: the comparison has failed. */
  async function compareWithLive(target: PreflightTarget, isSecondary: boolean, context: PreflightContext) {
    const { clusterId, datacenter, snapshotId } = target;
    const input = { a: { clusterId, datacenter }, b: { snapshotId } };
    const index = await contents.loadIndex(await snapshots.findStoredArchive(snapshotId));
    let live: ArchiveOutline | undefined;
    let servers: RaftServers = [];
    const { promise: outlined, resolve: onOutlined } = Promise.withResolvers<void>();
    const { id, start } = await comparisons.prepare(input, "preflight", {
      token: context.token,
      onOutline: (outline) => {
        live = outline;
        onOutlined();
      },
      onServers: (liveServers) => {
        servers = liveServers;
      },
      // For an empty target, the indexes give the impact without a full comparison. That doesn't work in a secondary
      // datacenter or with unknown record types, which only the comparison counts correctly.
      canWait: () =>
        live !== undefined && isEmptyDatacenter(live) && !isSecondary && index.count("unknown") === 0,
    });
    context.onComparison(id);
    // The snapshot's outline is read while a thread compares the archives. An empty target has no workloads to lose.
    const compared = start(null);
    const [impact, snapshot] = await settleAllThenThrowIfFailed([
      compared.then(() => loadImpact(id, index, context.signal)),
      Promise.race([outlined, compared]).then(
        () =>
          live && (isEmptyDatacenter(live) ? readOutlineWithoutWorkloads(index) : loadIndexOutline(index)),
      ),
    ]);
    return {
      comparison: comparisons.get(id),
      live,
      result: impact && live && snapshot ? { impact, servers, live, snapshot } : null,
    };
  }

  async function loadImpact(
    id: string,
    index: ContentsIndex,
    signal: AbortSignal,
  ): Promise<RestoreImpact | null> {
    const comparison = comparisons.get(id);
    if (comparison.state !== "ready") return null;
    if (comparison.summary !== null) return readImpact(comparisons, comparison);
    const [live, chosen] = comparisons.getArchives(id);
    const countFromIndexes = async () => {
      const archive = await snapshots.openArchive(chosen.id);
      if (archive.state !== "verified") return null;
      // Its records were verified when it was stored, so the same bytes are enough.
      await assertArchiveUnchanged(archive, signal);
      return countImpactOnEmptyTarget(await contents.loadIndex(live), index, comparison);
    };
    // If counting fails, the full comparison runs instead. It needs no index, and reports the damage of an archive.
    const impact = await countFromIndexes().catch((error: unknown) => {
      signal.throwIfAborted();
      deps.log.warn({ err: error, snapshotId: chosen.id }, "impact could not be counted from the indexes");
      return null;
    });
    signal.throwIfAborted();
    return impact ?? comparisons.runIfPostponedAndGet(id).then(() => loadImpact(id, index, signal));
  }

  async function checkLiveData(
    target: PreflightTarget,
    sides: { live: ArchiveOutline; snapshot: ArchiveOutline } & Pick<SnapshotFacts, "administrators">,
    targetVersion: string | null,
  ) {
    return checkAgainstLiveData({
      ...sides,
      datacenter: createLabelerForClusters(await clusters.list())(target),
      targetVersion,
      removalPercent: (await clusters.get(target.clusterId)).removalPercent,
      nowMs: deps.clock.nowMs(),
    });
  }

  /** Checks the archive, and the changes that a restore would make. */
  async function checkArchiveAndImpact(
    target: PreflightTarget,
    snapshot: SnapshotDetail,
    {
      current,
      isSecondary,
      facts,
      onLiveData,
      targetVersion,
    }: {
      current: DatacenterHealth;
      isSecondary: boolean;
      facts: SnapshotFacts;
      /** undefined: Consul has sent no snapshot. */
      onLiveData: (live: ArchiveOutline | undefined) => void;
      /** Can wait for `onLiveData`. */
      targetVersion: Promise<string | null>;
    },
    context: PreflightContext,
  ): Promise<PreflightFindings & { liveBytes: number | null }> {
    const noImpact = { impact: null, liveIndex: null, comparisonId: null };
    const records = sumField(snapshot.records, "count");
    const verified = createPassedCheck(
      "archive",
      "Checksums and all records verified",
      `${formatCount(records)} records, verified just now`,
    );
    let failure: AppError | null = null;
    let liveBytes: number | null = null;
    if (current.state === "ok") {
      context.onPhase("comparing");
      const { comparison, live: liveOutline, result } = await compareWithLive(target, isSecondary, context);
      liveBytes = comparison.a.archiveBytes;
      onLiveData(liveOutline);
      if (result !== null) {
        const { impact, servers, ...sides } = result;
        impact.isTargetEmpty = isEmptyDatacenter(sides.live);
        const compared = createPassedCheck("impact", "Compared with the live data");
        const { administrators } = facts;
        const live = await checkLiveData(target, { ...sides, administrators }, await targetVersion);
        const lines = [verified, compared, ...live];
        return {
          lines,
          impact,
          servers,
          liveIndex: comparison.a.raftIndex,
          comparisonId: comparison.id,
          liveBytes,
        };
      }
      failure = comparisons.getFailure(comparison.id);
    }
    const report = await verifyStoredArchive(
      await snapshots.findStoredArchive(target.snapshotId),
      context.signal,
    );
    if (!report.ok) await snapshots.recheckArchive(target.snapshotId);
    const lines = report.ok
      ? [
          verified,
          ...(failure === null ? [] : [createUnreadableTargetCheck(failure.userMessage, failure.reason)]),
        ]
      : [
          createDamagedArchiveBlocker(
            report.findings[0]?.text ?? "The archive has changed since it was stored.",
          ),
        ];
    return { lines, ...noImpact, liveBytes };
  }

  return { checkArchiveAndImpact };
}
