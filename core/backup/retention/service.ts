import type { z } from "zod";
import type { KeptSnapshot, SnapshotService } from "#core/backup/snapshots/index.ts";
import type { Tx } from "#core/engine/db/index.ts";
import { sumField } from "#core/kernel/collections/sum.ts";
import { createNotFoundError, isAppError } from "#core/kernel/errors.ts";
import { newRetentionId } from "#core/kernel/ids.ts";
import { isAlreadySaved } from "#core/kernel/operations/already-saved.ts";
import { completeEdit } from "#core/kernel/operations/edit-input.ts";
import { type Datacenter, toScopeKey } from "#core/kernel/operations/scope.ts";
import type { ManagedSettings } from "#core/kernel/settings/managed-settings.ts";
import type { SeenClock } from "#core/kernel/time/clock.ts";
import {
  assertCronSchedule,
  assertTimeZone,
  assertUnambiguousZone,
  isTimeZone,
  listRunTimesUntil,
} from "#core/kernel/time/cron.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import { isPartlyInReach, type Reach } from "#core/platform/access/contract.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import { findApplicableSetting } from "#core/platform/clusters/names.ts";
import { assertKeepsSomething } from "./assert-rules.ts";
import {
  type editRetentionInput,
  graceMs,
  newRulesDefaults,
  type Retention,
  type RetentionList,
  type RetentionPreview,
  type retentionPreviewInput,
  saveRetentionInput,
  type WhyKept,
} from "./contract.ts";
import { forecastDeletions } from "./forecast.ts";
import { describeRetentionHolds, type HoldDeps, loadSnapshotHolds, type RetentionHold } from "./holds.ts";
import { explainWhyKept } from "./keep-reason-text.ts";
import { type KeepReason, planRetention, type RetentionRules } from "./plan.ts";
import { simulateInThread } from "./simulate-in-thread.ts";
import { projectClockToNow, withSnapshotClocks } from "./snapshot-clocks.ts";
import type { RetentionRecord, RetentionRunRecord, RetentionStore } from "./store.ts";

type RetentionServiceDeps = HoldDeps & {
  store: RetentionStore;
  clusters: ClusterService;
  snapshots: Pick<SnapshotService, "get" | "listKeptSnapshots" | "listDatacenters" | "findLatestAttempt">;
  /**
   * For each of some datacenters, the latest snapshot with the usual number of records, and the latest one that
   * doesn't even lack a few. A slow drain is restored from them.
   */
  loadFullSnapshotFinder: (
    listDatacenters: readonly Datacenter[],
  ) => Promise<(dc: Datacenter) => FullSnapshotIds>;
  managed: ManagedSettings;
};
export type FullSnapshotIds = { latest: string | null; withoutLoss: string | null };
export type RetentionService = ReturnType<typeof createRetentionService>;

/** A datacenter with snapshots, and its retention rules. */
export type RetentionDatacenter = {
  clusterId: string;
  clusterName: string;
  datacenter: string;
  retention: RetentionRecord | null;
};

/** That a snapshot was restored only keeps it for a day, so its other reasons come first. */
const moveSourceLast = (reasons: WhyKept["reasons"]): WhyKept["reasons"] =>
  reasons.toSorted((a, b) => Number(a.by === "source") - Number(b.by === "source"));

/** Decides which snapshots stay, and why. `sweep.ts` deletes the others. */
export function createRetentionService(deps: RetentionServiceDeps) {
  const { store, clusters, snapshots, managed, clock } = deps;

  /** Leaves out snapshots of removed clusters, which have no rules. */
  async function listDatacenters(): Promise<RetentionDatacenter[]> {
    const [retentions, names, snapshotDatacenters] = await Promise.all([
      store.list(),
      clusters.readNames(),
      snapshots.listDatacenters(),
    ]);
    return snapshotDatacenters
      .map(({ clusterId, datacenter }) => {
        const clusterName = names.get(clusterId);
        if (clusterName === undefined) return null;
        return {
          clusterId,
          clusterName,
          datacenter,
          retention: findApplicableSetting(retentions, { clusterId, datacenter }),
        };
      })
      .filter((dc) => dc !== null);
  }

  /** @returns a function that reads all snapshots of one of these datacenters, with what the rules need to know. */
  async function prepareCandidateLoader(listDatacenters: readonly Datacenter[], now = readClocks(clock)) {
    const findFullSnapshots = await deps.loadFullSnapshotFinder(listDatacenters);
    return async (dc: Datacenter) => {
      const { latest, withoutLoss } = findFullSnapshots(dc);
      return withSnapshotClocks(await snapshots.listKeptSnapshots(dc), now).map((row) =>
        Object.assign(row, { isFull: row.id === latest, lacksNone: row.id === withoutLoss }),
      );
    };
  }

  /** All snapshots of a datacenter, each with its reasons to stay under these rules. */
  async function loadKeepReasons(dc: Datacenter, rules: RetentionRules) {
    const now = readClocks(clock);
    const loadCandidates = await prepareCandidateLoader([dc], now);
    const rows = await loadCandidates(dc);
    const reasons = planRetention(rows, rules, now.wallMs);
    return rows.map((row) => ({ row, reasons: reasons.get(row.id) ?? [] }));
  }

  /** Like `loadKeepReasons`, and also says what holds each snapshot. */
  async function loadKeepReasonsAndHolds(dc: Datacenter, rules: RetentionRules) {
    const judgements = await loadKeepReasons(dc, rules);
    const rows = judgements.map(({ row }) => row);
    const holds = await loadSnapshotHolds(dc, rows, await snapshots.findLatestAttempt(dc), {
      ...deps,
      listAwaitingFirstCopy: () => deps.listAwaitingFirstCopy(null),
    });
    return judgements.map((judgement) => ({ ...judgement, holds: holds.get(judgement.row.id) ?? [] }));
  }

  /** Until when a change can be reverted, by the current clock. */
  function computeGracePeriodEnd({ seenAt, updatedAt }: RetentionRecord): Date {
    const now = readClocks(clock);
    const changedMs = updatedAt.getTime();
    const setByMs = now.wallMs - projectClockToNow(changedMs, (seenAt ?? updatedAt).getTime(), now);
    return new Date(changedMs + graceMs + setByMs);
  }

  return {
    listDatacenters,
    prepareCandidateLoader,
    loadKeepReasons,
    computeGracePeriodEnd,

    /**
     * The rules that apply to a datacenter, or to a whole cluster with null. Returns null if nothing is deleted
     * automatically.
     */
    async findEffectiveRules({ clusterId, datacenter }: Pick<RetentionRecord, "clusterId" | "datacenter">) {
      const retentions = await store.list();
      const effectiveRules =
        datacenter === null
          ? retentions.find((retention) => retention.clusterId === clusterId && retention.datacenter === null)
          : findApplicableSetting(retentions, { clusterId, datacenter });
      return effectiveRules?.enabled ? effectiveRules : null;
    },

    async list(reach: Reach): Promise<RetentionList> {
      const snapshotDatacenters = (await listDatacenters()).filter((dc) => isPartlyInReach(reach, dc));
      const names = await clusters.readNames();
      const lastRuns = await store.findLastRuns(snapshotDatacenters);
      const usedRetentionIds = new Set(snapshotDatacenters.map(({ retention }) => retention?.id));
      return {
        retentions: (await store.list())
          .map((record) => {
            const clusterName = names.get(record.clusterId);
            const isShown = usedRetentionIds.has(record.id) || isPartlyInReach(reach, record);
            return clusterName === undefined || !isShown
              ? null
              : {
                  ...toRetention(record, clusterName),
                  fixed: managed.getManagedReason(record.id),
                  beginsAt: computeGracePeriodEnd(record).toISOString(),
                };
          })
          .filter((retention) => retention !== null),
        places: snapshotDatacenters.map(({ retention, ...dc }) => ({
          ...dc,
          retentionId: retention?.enabled ? retention.id : null,
          lastRun: toRun(lastRuns.get(toScopeKey(dc)) ?? null),
        })),
      };
    },

    /** The rules of exactly this cluster or datacenter, not inherited ones. */
    findOwnRules: ({ clusterId, datacenter }: Pick<RetentionRecord, "clusterId" | "datacenter">, tx: Tx) =>
      store.findByScope(clusterId, datacenter, tx),

    async requireRetention(id: string): Promise<RetentionRecord> {
      const retention = await store.find(id);
      if (retention === null) throw createNotFoundError("retention");
      return retention;
    },

    async save(edit: z.output<typeof editRetentionInput>, byName: string, tx: Tx) {
      const before = await store.findByScope(edit.clusterId, edit.datacenter, tx);
      // A datacenter's first rules start from those that it has had until now.
      const inherited = before ?? (await store.findByScope(edit.clusterId, null, tx));
      const saved = before ?? (inherited && { ...inherited, enabled: true }) ?? newRulesDefaults;
      const input = completeEdit(saveRetentionInput, saved, edit);
      assertTimeZone(input.timeZone);
      if (input.enabled) assertKeepsSomething(input);
      await clusters.get(input.clusterId);
      const now = new Date(clock.nowMs());
      if (before !== null) managed.assertNotManaged(before.id);
      assertUnambiguousZone(input.timeZone, inherited?.timeZone);
      const after: RetentionRecord = {
        ...input,
        id: before?.id ?? newRetentionId(),
        byName,
        createdAt: before?.createdAt ?? now,
        // The grace period starts with a change, so saving the same rules again keeps the old time.
        ...(before !== null && isAlreadySaved(before, input)
          ? { updatedAt: before.updatedAt, seenAt: before.seenAt }
          : { updatedAt: now, seenAt: new Date(clock.seenMs()) }),
      };
      await store.put(after, tx);
      return { before, after };
    },

    async remove(id: string, tx: Tx) {
      managed.assertNotManaged(id);
      const removed = await store.remove(id, tx);
      // The cluster's rules are new to that datacenter, so their grace period starts again.
      const inherited = await store.findByScope(removed.clusterId, null, tx);
      if (inherited !== null) await store.put({ ...inherited, seenAt: new Date(clock.seenMs()) }, tx);
      return removed;
    },

    /** Previews unsaved rules. */
    async preview(input: z.output<typeof retentionPreviewInput>, reach: Reach): Promise<RetentionPreview> {
      const { clusterId, datacenter, cron, timeZone } = input;
      const rules = { ...input, timeZone: isTimeZone(timeZone) ? timeZone : "UTC" };
      const now = clock.nowMs();
      const datacenterOverrides = (await store.list()).filter(
        (retention) => retention.clusterId === clusterId && retention.datacenter !== null,
      );
      const affectedDatacenters = (await listDatacenters()).filter(
        (dc) =>
          dc.clusterId === clusterId &&
          isPartlyInReach(reach, dc) &&
          (datacenter === null
            ? datacenterOverrides.every((override) => override.datacenter !== dc.datacenter)
            : dc.datacenter === datacenter),
      );
      const byDatacenter = await Promise.all(
        affectedDatacenters.map((dc) => loadKeepReasonsAndHolds(dc, rules)),
      );
      const judged = byDatacenter.flat();
      const timetable = isValidCronSchedule({ cron, timeZone }, now) ? { cron, timeZone } : null;
      const until = now + dayMs;
      const runs =
        timetable === null ? [] : listRunTimesUntil(timetable, new Date(now), new Date(until)).map(Number);
      const expiredIds = new Set(
        byDatacenter.flatMap(
          (judgements) =>
            forecastDeletions(
              judgements.map(({ row }) => row),
              rules,
              { now, until, runs, most: 0 },
            ).ids,
        ),
      );
      const expiredSnapshots = judged
        .filter(({ reasons, holds }) => reasons.length === 0 && holds.length === 0)
        .map(({ row }) => row);
      const newest = judged.map(({ row }) => row).sort((a, b) => b.takenAt - a.takenAt);
      return {
        year: timetable && (await simulateInThread(timetable, rules, now)),
        now: {
          kept: judged.length - expiredSnapshots.length,
          deleted: expiredSnapshots.length,
          held: judged.filter(({ reasons, holds }) => reasons.length === 0 && holds.length > 0).length,
          freedBytes: sumKeptBytes(expiredSnapshots),
        },
        expiring: judged.filter(
          ({ row, reasons, holds }) =>
            reasons.length > 0 && !holds.some(isLastingHold) && expiredIds.has(row.id),
        ).length,
        archiveBytes: newest[0]?.archiveBytes ?? 0,
      };
    },

    async explainWhyKept(id: string): Promise<WhyKept> {
      const { clusterId, datacenter } = await snapshots.get(id);
      const ownDatacenter = (await listDatacenters()).find(
        (dc) => dc.clusterId === clusterId && dc.datacenter === datacenter,
      );
      if (!ownDatacenter?.retention?.enabled) return { isOn: false, text: "", reasons: [] };
      const judgement = (await loadKeepReasonsAndHolds(ownDatacenter, ownDatacenter.retention)).find(
        ({ row }) => row.id === id,
      );
      const reasons = judgement?.reasons ?? [];
      const lossHold = judgement?.holds.find((hold) => hold !== "old database" && isLastingHold(hold));
      if (lossHold !== undefined) {
        const others = reasons.filter(({ by }) => by !== "full").map(toView);
        const text =
          lossHold === "outage"
            ? "This snapshot is kept because it has writes that the datacenter may have lost."
            : "This snapshot is kept because it contains records that were later deleted from Consul.";
        return { isOn: true, text, reasons: moveSourceLast([...others, { by: "full", until: null }]) };
      }
      // Retention never deletes a history entry without an archive.
      if (judgement === undefined) return { isOn: true, text: "", reasons: [] };
      const holdText =
        reasons.length > 0
          ? null
          : describeRetentionHolds(judgement.holds, await snapshots.findLatestAttempt(ownDatacenter));
      const text = holdText ?? explainWhyKept(reasons);
      return { isOn: true, text, reasons: moveSourceLast(reasons.map(toView)) };
    },
  };
}

const sumKeptBytes = (rows: readonly KeptSnapshot[]): number => sumField(rows, "archiveBytes");

/** The other holds usually end within minutes. */
const isLastingHold = (hold: RetentionHold): boolean => hold !== "copy" && hold !== "failure";

const readClocks = (clock: SeenClock) => ({ wallMs: clock.nowMs(), seenMs: clock.seenMs() });

const toView = ({ by, until }: KeepReason) => ({
  by,
  until: until === null ? null : new Date(until).toISOString(),
});

function isValidCronSchedule(schedule: { cron: string; timeZone: string }, now: number): boolean {
  try {
    assertCronSchedule(schedule, new Date(now));
    return true;
  } catch (error) {
    if (isAppError(error)) return false;
    throw error;
  }
}

function toRetention(
  { createdAt: _, seenAt: __, ...record }: RetentionRecord,
  clusterName: string,
): Omit<Retention, "fixed" | "beginsAt"> {
  return {
    ...record,
    clusterName,
    updatedAt: record.updatedAt.toISOString(),
  };
}

function toRun(run: RetentionRunRecord | null): RetentionList["places"][number]["lastRun"] {
  if (run === null) return null;
  const { at, deleted, freedBytes, kept, text } = run;
  return { at: at.toISOString(), deleted, freedBytes: Number(freedBytes), kept, text };
}
