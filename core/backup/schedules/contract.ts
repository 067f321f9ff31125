import { z } from "zod";
import { editRetentionInput } from "#core/backup/retention/contract.ts";
import { maxStaleMsDefault } from "#core/backup/snapshots/names.ts";
import { datacenterInput, idInput, pageInputs } from "#core/kernel/operations/common-inputs.ts";
import { datacenterFields } from "#core/kernel/operations/common-outputs.ts";
import { toEditShape } from "#core/kernel/operations/edit-input.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import { runStates, spreadSecondsMax } from "./names.ts";

export * from "./names.ts";

export const scheduleRun = z.object({
  id: z.string(),
  scheduleId: z.string(),
  ...datacenterFields,
  dueAt: z.string(),
  state: z.enum(runStates),
  attempts: z.number(),
  nextTryAt: z.string().nullable(),
  snapshotId: z.string().nullable(),
  /** The result as a sentence. */
  text: z.string().nullable(),
  /** How many runs this row represents: consecutive missed ones share a row. */
  times: z.number(),
  finishedAt: z.string().nullable(),
});
export type ScheduleRun = z.infer<typeof scheduleRun>;
export const scheduleRunPage = z.object({ rows: z.array(scheduleRun), nextCursor: z.string().nullable() });
export type ScheduleRunPage = z.infer<typeof scheduleRunPage>;

const cron = z.string().trim().min(1, "Enter a cron expression with five fields, e.g. 0 4 * * 1").max(100);
const timeZone = z.string().trim().min(1).max(100).default("UTC");

/** One per cluster and one per datacenter: saving again changes it. */
export const saveScheduleInput = z.object({
  clusterId: idInput,
  /** null: all datacenters of the cluster without their own schedule, including new ones. */
  datacenter: datacenterInput.nullable().default(null),
  cron,
  timeZone,
  /**
   * The maximum delay. Each datacenter always has the same one, because many parallel snapshots slow each other down.
   */
  spreadSeconds: z.number().int().min(0).max(spreadSecondsMax).default(0),
  mode: z.enum(["consistent", "stale"]).default("consistent"),
  maxStaleMs: z.number().int().min(0).max(dayMs).default(maxStaleMsDefault),
  /** Without a leader, take a stale snapshot and mark it. */
  staleWithoutLeader: z.boolean().default(true),
  enabled: z.boolean().default(true),
});
export type SaveScheduleInput = z.input<typeof saveScheduleInput>;

export const editScheduleInput = z.object({
  ...toEditShape(saveScheduleInput.shape),
  ...saveScheduleInput.pick({ clusterId: true, datacenter: true }).shape,
});

/** Changes the retention rules of the same scope in one step. If unset, they stay the same. */
export const saveScheduleWithRulesInput = editScheduleInput.extend({
  retention: editRetentionInput.omit({ clusterId: true, datacenter: true }).optional(),
});

export const schedule = saveScheduleInput.extend({
  id: z.string(),
  clusterName: z.string(),
  datacenter: z.string().nullable(),
  timeZone: z.string(),
  words: z.string(),
  /** Set if the schedule is managed in the settings file and can't be changed here. */
  fixed: z.string().nullable(),
  byName: z.string(),
  updatedAt: z.string(),
});
export type Schedule = z.infer<typeof schedule>;

/** A known datacenter, with its schedule. */
const scheduledDatacenter = z.object({
  ...datacenterFields,
  /** null: no automatic snapshots. */
  scheduleId: z.string().nullable(),
  /** null: no run is scheduled. */
  nextAt: z.string().nullable(),
  lastRun: scheduleRun.nullable(),
});
export type ScheduledDatacenter = z.infer<typeof scheduledDatacenter>;
export const scheduleList = z.object({ schedules: z.array(schedule), places: z.array(scheduledDatacenter) });
export type ScheduleList = z.infer<typeof scheduleList>;

/** A run as a mark in a timeline. */
const runMark = z.object({ dueAt: z.string(), state: z.enum(runStates), times: z.number() });
export type RunMark = z.infer<typeof runMark>;

/** The latest results of the schedules. */
export const recentRuns = z.object({
  /** Every datacenter with a schedule, its latest runs oldest first. */
  places: z.array(
    z.object({
      clusterId: z.string(),
      datacenter: z.string(),
      runs: z.array(runMark),
      /** The size of the latest run's snapshot, or null. */
      archiveBytes: z.number().nullable(),
      durationMs: z.number().nullable(),
    }),
  ),
  /** How many runs there were in the last 30 days, and how many of them left no good snapshot. */
  count: z.number(),
  badCount: z.number(),
  /** The unsuccessful runs, one per datacenter, state and reason, latest first. */
  bad: z.array(scheduleRun.extend({ runs: z.number() })),
});
export type RecentRuns = z.infer<typeof recentRuns>;

export const removeScheduleInput = z.object({
  id: idInput,
  /** What to do with the retention rules of the same scope. */
  retention: z.enum(["keep", "remove"]).default("keep"),
});

/** The unsaved schedule of a form. */
export const schedulePreviewInput = z.object({
  cron: z.string().max(100),
  timeZone: z.string().max(100).default("UTC"),
});
export const schedulePreview = z.object({
  words: z.string(),
  next: z.array(z.string()),
  /** The longest time between two runs, if the schedule is valid. */
  gapMinutes: z.number().optional(),
  /** Why it can't be saved, and the invalid field. */
  problem: z.object({ field: z.string(), text: z.string() }).nullable(),
});
export type SchedulePreview = z.infer<typeof schedulePreview>;

export const runListInput = z.object({
  clusterId: z.string().max(60).optional(),
  datacenter: z.string().max(200).optional(),
  ...pageInputs,
});
export type RunListInput = z.input<typeof runListInput>;
