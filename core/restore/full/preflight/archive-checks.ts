import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import { verifyStored } from "#core/backup/snapshots/index.ts";
import { type Outline, outlineOf } from "#core/engine/archive/changes/index.ts";
import { formatCount } from "#core/kernel/words.ts";
import type { DatacenterHealth } from "#core/platform/clusters/contract.ts";
import { damagedLine, unreadableLine } from "./archive-lines.ts";
import type { PreflightContext, PreflightDeps, PreflightFindings, PreflightTarget } from "./deps.ts";
import { isEmpty } from "./empty-target.ts";
import { readImpact } from "./impact.ts";
import { pass } from "./line.ts";
import { liveLines } from "./live-lines.ts";

/** The slow checks, which read the whole archive and compare it with the live data. */
export function createArchiveChecks(deps: PreflightDeps) {
  const { snapshots, contents, comparisons, clusters } = deps;

  /** @returns `sides` null: the comparison has failed. */
  async function compareWithLive(target: PreflightTarget, context: PreflightContext) {
    const { clusterId, datacenter, snapshotId } = target;
    const input = { a: { clusterId, datacenter }, b: { snapshotId } };
    const index = await contents.indexOf(await snapshots.stored(snapshotId));
    let live: Outline | undefined;
    const { id, start } = await comparisons.prepare(input, "preflight", context.token, (outline) => {
      live = outline;
    });
    context.onComparison(id);
    const [, snapshot] = await Promise.all([start(null), outlineOf(index)]);
    const ready = comparisons.get(id);
    return { ready, sides: ready.state === "ready" && live !== undefined ? { live, snapshot } : null };
  }

  async function checkLive(
    target: PreflightTarget,
    sides: { live: Outline; snapshot: Outline },
    targetVersion: string | null,
  ) {
    return liveLines({
      ...sides,
      datacenter: target.datacenter,
      targetVersion,
      removalPercent: (await clusters.get(target.clusterId)).removalPercent,
      nowMs: deps.clock.nowMs(),
    });
  }

  /** Checks the archive, and the changes that a restore would make. */
  async function archiveAndImpact(
    target: PreflightTarget,
    snapshot: SnapshotDetail,
    current: DatacenterHealth,
    context: PreflightContext,
  ): Promise<PreflightFindings & { liveBytes: number | null }> {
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
      const { ready, sides } = await compareWithLive(target, context);
      liveBytes = ready.a.archiveBytes;
      if (sides !== null) {
        const impact = await readImpact(comparisons, ready);
        impact.isTargetEmpty = isEmpty(sides.live);
        const compared = pass("impact", "Compared with the live data");
        const lines = [verified, compared, ...(await checkLive(target, sides, current.consulVersion))];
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

  return { archiveAndImpact };
}
