import { z } from "zod";
import { recordKinds } from "#core/engine/archive/contract.ts";
import { datacenterInput, idInput, pageInputs } from "#core/kernel/operations/common-inputs.ts";
import { datacenterFields, scopeFields } from "#core/kernel/operations/common-outputs.ts";
import { toEditShape } from "#core/kernel/operations/edit-input.ts";
import { drillPhases, drillStates } from "./names.ts";

export * from "./names.ts";

// A drill restores an archive into a temporary Consul and compares the result.

const identityCounts = {
  wanted: z.number(),
  found: z.number(),
  equal: z.number(),
  /** Changed automatically by Consul. In a drill: its own node, sessions, checks. */
  moved: z.number(),
  writtenSince: z.number(),
  /** Stored in another form by the Consul that loaded it. */
  migrated: z.number().default(0),
  /** Lost by that Consul in every restore. */
  lost: z.number().default(0),
  /** Belongs to the primary datacenter, which sends it again. */
  replicated: z.number().default(0),
  unexplained: z.number(),
};
/** A Consul compared with an archive: see core/engine/archive/identity. */
export const identityView = z.object({
  matches: z.boolean(),
  isExact: z.boolean(),
  ...identityCounts,
  kinds: z.array(z.object({ kind: z.enum(recordKinds), typeName: z.string(), ...identityCounts })),
  /** Up to ten differences, by kind and name. */
  examples: z.array(z.string()),
  /** What Consul migrated or lost, in sentences with one example each. */
  byConsul: z
    .array(
      z.object({
        act: z.enum(["migrated", "lost", "replicated"]),
        text: z.string(),
        count: z.number(),
        example: z.string(),
      }),
    )
    .default([]),
});
export const drillReport = identityView.extend({
  /** Keys whose value was read back from the temporary Consul's KV API and compared with the archive's bytes. */
  sampledKeys: z.number(),
  sampledEqual: z.number(),
  /** Milliseconds of each part. */
  startMs: z.number(),
  restoreMs: z.number(),
  compareMs: z.number(),
});
export type DrillReport = z.infer<typeof drillReport>;

export const drillRow = z.object({
  id: z.string(),
  state: z.enum(drillStates),
  phase: z.enum(drillPhases),
  snapshotId: z.string(),
  ...scopeFields,
  trigger: z.enum(["manual", "schedule"]),
  byName: z.string(),
  startedAt: z.string(),
  finishedAt: z.string().nullable(),
  durationMs: z.number().nullable(),
  /** The version that the drill ran on. */
  consulVersion: z.string().nullable(),
  /** The version that took the snapshot, where known. */
  snapshotVersion: z.string().nullable(),
  /** null if one of the versions is unknown. */
  sameVersion: z.boolean().nullable(),
  report: drillReport.nullable(),
  /** One sentence, in Consul's own words if it responded. */
  outcomeText: z.string().nullable(),
  cancellable: z.boolean(),
  correlationId: z.string(),
});
export type DrillRow = z.infer<typeof drillRow>;
export const drillPage = z.object({
  rows: z.array(drillRow),
  nextCursor: z.string().nullable(),
  /** Whether this host has a consul program to run drills with. */
  able: z.boolean(),
});
export type DrillPage = z.infer<typeof drillPage>;

/** Whether drills can run on this host, and the consul version that was found. */
export const drillAbility = z.object({
  able: z.boolean(),
  consulVersion: z.string().nullable(),
  /** Why not, and how to fix it. Empty if drills can run. */
  problem: z.string(),
});
export type DrillAbility = z.infer<typeof drillAbility>;

export const drillRef = z.object({ id: idInput });
export const startDrillInput = z.object({ snapshotId: idInput });
export const drillListInput = z.object({
  snapshotId: z.string().max(60).optional(),
  ...pageInputs,
});
export type DrillListInput = z.input<typeof drillListInput>;

export const drillSchedule = z.object({
  id: z.string(),
  ...datacenterFields,
  /** Five fields, read by the clocks of the time zone. */
  cron: z.string(),
  timeZone: z.string(),
  words: z.string(),
  enabled: z.boolean(),
  /** Set if the schedule is managed in the settings file and can't be changed here. */
  fixed: z.string().nullable(),
  byName: z.string(),
  updatedAt: z.string(),
  /** null while it is disabled. */
  nextAt: z.string().nullable(),
  lastSlotAt: z.string().nullable(),
  lastDrill: drillRow.nullable(),
});
export type DrillSchedule = z.infer<typeof drillSchedule>;
export const drillScheduleList = z.object({ schedules: z.array(drillSchedule) });
/** One per datacenter: saving again changes it. */
export const saveDrillScheduleInput = z.object({
  clusterId: idInput,
  datacenter: datacenterInput,
  cron: z.string().trim().min(1, "Enter a cron expression with five fields, e.g. 0 4 * * 1").max(100),
  timeZone: z.string().trim().max(100).default("UTC"),
  enabled: z.boolean().default(true),
});
export const editDrillScheduleInput = z.object({
  ...toEditShape(saveDrillScheduleInput.shape),
  ...saveDrillScheduleInput.pick({ clusterId: true, datacenter: true }).shape,
});
