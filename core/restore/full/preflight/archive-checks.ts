import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import { type StoredArchive, verifyStored } from "#core/backup/snapshots/index.ts";
import type { Comparison } from "#core/inspect/comparisons/contract.ts";
import { formatCount } from "#core/kernel/words.ts";
import type { DatacenterHealth } from "#core/platform/clusters/contract.ts";
import { damagedLine, unreadableLine } from "./archive-lines.ts";
import type { Found, PreflightContext, PreflightDeps, PreflightTarget } from "./deps.ts";
import { isEmpty } from "./empty-target.ts";
import { readImpact } from "./impact.ts";
import { pass } from "./line.ts";
import { liveLines } from "./live-lines.ts";

/** The slow checks, which read the whole archive and compare it with the live data. */
export function createArchiveChecks(deps: PreflightDeps) {
  const { snapshots, contents, comparisons, clusters } = deps;

  async function compareWithLive(target: PreflightTarget, context: PreflightContext): Promise<Comparison> {
    const { clusterId, datacenter, snapshotId } = target;
    const input = { a: { clusterId, datacenter }, b: { snapshotId } };
    const { id, start } = await comparisons.prepare(input, "preflight", context.token);
    context.onComparison(id);
    await start(null);
    return comparisons.get(id);
  }

  async function checkLive(target: PreflightTarget, live: StoredArchive, targetVersion: string | null) {
    return liveLines({
      snapshot: await contents.indexOf(await snapshots.stored(target.snapshotId)),
      live: await contents.indexOf(live),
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
        impact.isTargetEmpty = await isEmpty(await contents.indexOf(live));
        const compared = pass("impact", "Compared with the live data");
        const lines = [verified, compared, ...(await checkLive(target, live, current.consulVersion))];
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
