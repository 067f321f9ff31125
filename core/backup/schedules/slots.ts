import { createHash } from "node:crypto";
import {
  countRunsBetween,
  findDueAfterMs,
  findLatestDueTime,
  findNextRunTime,
  sameRunWindowMs,
} from "#core/kernel/time/cron.ts";

/** Counting takes time, and for a long pause an exact number isn't needed. */
export const missedMax = 100;

type ScheduleTiming = { id: string; cron: string; timeZone: string; spreadSeconds: number; updatedAt: Date };
/** A scheduled time with the ID of its run. */
export type ScheduleSlot = { id: string; dueAt: Date };
export type MissedSlots = ScheduleSlot & { times: number };

/** A constant delay per datacenter, so that its snapshots keep their distance. */
export function computeStaggerMs({ id, spreadSeconds }: ScheduleTiming, datacenter: string): number {
  if (spreadSeconds === 0) return 0;
  const hash = createHash("sha256").update(`${id}/${datacenter}`).digest();
  return (hash.readUInt32BE() / 2 ** 32) * spreadSeconds * 1_000;
}

const addMs = (time: Date, ms: number): Date => new Date(time.getTime() + ms);

/** When the next snapshot of a datacenter begins. */
export function computeNextStart(schedule: ScheduleTiming, datacenter: string, now: Date): Date | null {
  const staggerMs = computeStaggerMs(schedule, datacenter);
  const next = findNextRunTime(schedule, addMs(now, -staggerMs));
  return next === null ? null : addMs(next, staggerMs);
}

/**
 * Checks the expected time first. If no other one came in between, this takes one calculation instead of four, which
 * matters for a thousand datacenters.
 */
export function findExpectedSlot(
  schedule: ScheduleTiming,
  datacenter: string,
  { startsAt, now }: { startsAt: Date; now: Date },
): { slot: ScheduleSlot; next: Date | null } | null {
  const next = computeNextStart(schedule, datacenter, startsAt);
  if (next !== null && next <= now) return null;
  const dueAt = addMs(startsAt, -computeStaggerMs(schedule, datacenter));
  return { slot: { id: toSlotId(schedule.id, datacenter, dueAt), dueAt }, next };
}

/**
 * Finds the run that is due: the latest scheduled time, unless it isn't after `lastDueAt` or the last change of the
 * schedule.
 * @returns the run, and the times that were missed before it.
 */
export function findDueSlot(
  schedule: ScheduleTiming,
  datacenter: string,
  { now, lastDueAt }: { now: Date; lastDueAt: Date | null },
): { slot: ScheduleSlot; missed: MissedSlots | null } | null {
  const dueAt = findLatestDueTime(schedule, addMs(now, -computeStaggerMs(schedule, datacenter)));
  const sinceMs = findDueAfterMs(schedule, lastDueAt, now);
  if (dueAt === null || dueAt.getTime() <= sinceMs) return null;
  const toSlot = (time: Date): ScheduleSlot => ({ id: toSlotId(schedule.id, datacenter, time), dueAt: time });
  const { count, newest } =
    sinceMs === 0
      ? { count: 0, newest: null }
      : countRunsBetween(schedule, new Date(sinceMs), dueAt, missedMax);
  return { slot: toSlot(dueAt), missed: newest === null ? null : { ...toSlot(newest), times: count } };
}

const toSlotId = (scheduleId: string, datacenter: string, dueAt: Date): string =>
  `${scheduleId}/${encodeURIComponent(datacenter)}@${dueAt.toISOString()}`;

/** Returns an unused ID for the run of a time, or null if it ran just now. */
export function createRunIdAllocator(
  existingRuns: readonly { id: string; seenAt: Date | null }[],
  seenMs: number,
) {
  const byTime = new Map<string, { count: number; newestMs: number }>();
  for (const { id, seenAt } of existingRuns) {
    const [time = id, repeated = "0"] = id.split("+");
    const { count, newestMs } = byTime.get(time) ?? { count: 0, newestMs: 0 };
    byTime.set(time, {
      count: Math.max(count, Number(repeated) + 1),
      newestMs: Math.max(newestMs, seenAt?.getTime() ?? 0),
    });
  }
  return ({ id }: ScheduleSlot): string | null => {
    const runs = byTime.get(id);
    if (runs === undefined) return id;
    return seenMs - runs.newestMs < sameRunWindowMs ? null : `${id}+${runs.count}`;
  };
}
