import type { Database } from "#core/engine/db/index.ts";
import { type Datacenter, toScopeKey } from "#core/kernel/operations/scope.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import { computeProofLimitDays } from "#core/restore/drills/index.ts";
import { createEarlierProofsStore } from "./earlier-proofs-store.ts";
import { addSnapshotSpan, listRpoSpans, type RecentTimes } from "./rpo-periods.ts";
import { createEvidenceStore } from "./store.ts";
import { always, splitSpans, type TimeSpan } from "./time-spans.ts";

/**
 * Records the times before the upgrade to 2.0 for which a first off-host copy, a drill or a restore proves a safeguard.
 * The rest of that time stays unknown.
 */
export async function recordEarlierProofs({ db, clock }: { db: Database; clock: Clock }): Promise<void> {
  const store = createEarlierProofsStore(db);
  const evidenceStore = createEvidenceStore(db);
  const rpoHistory = await evidenceStore.readRpoHistory();
  const drills = (await store.listPassedDrills()).map((drill) => ({
    ...drill,
    at: drill.finishedAt ?? drill.startedAt,
  }));
  const proofs = [...drills, ...(await evidenceStore.listProvingRestores())];
  const datacenters = new Map<string, Datacenter>();
  for (const { clusterId, datacenter } of [...proofs, ...(await store.listCopiedDatacenters())])
    if (clusterId !== null && datacenter !== null)
      datacenters.set(toScopeKey({ clusterId, datacenter }), { clusterId, datacenter });
  const toMetSpans = (name: "copy" | "drill", spans: readonly TimeSpan[], limitDays: number | null) =>
    splitSpans([{ ...always, untilMs: clock.nowMs() }], spans).inside.map((span) => ({
      ...span,
      safeguard: name,
      state: "ok" as const,
      limitDays,
    }));

  for (const [key, dc] of datacenters) {
    const rpos = listRpoSpans(rpoHistory[key] ?? [], await store.findRpoMinutes(dc.clusterId));
    const copyTimes: RecentTimes = { rpos, withSnapshot: [], unusable: new Map() };
    for (const { takenAt, copiedAt } of await store.listFirstCopies(dc))
      addSnapshotSpan(copyTimes, takenAt.getTime(), copiedAt.getTime());
    const limitDays = computeProofLimitDays(await store.findDrillSchedule(dc));
    const provenSpans = proofs
      .filter((proof) => toScopeKey(proof) === key)
      .map(({ at }) => ({ fromMs: at.getTime(), untilMs: at.getTime() + limitDays * dayMs }));
    await store.replaceFirstCopies(dc, [
      ...toMetSpans("copy", copyTimes.withSnapshot, null),
      ...toMetSpans("drill", provenSpans, limitDays),
    ]);
  }
}
