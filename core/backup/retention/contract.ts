import { z } from "zod";
import { datacenterInput, idInput } from "#core/kernel/operations/common-inputs.ts";
import { datacenterFields } from "#core/kernel/operations/common-outputs.ts";
import { toEditShape } from "#core/kernel/operations/edit-input.ts";
import { guardNames, leastDaysMax, ruleMax, ruleNames } from "./names.ts";

export * from "./names.ts";

const count = z.number().int().min(0).max(ruleMax).default(0);
const scopeFields = {
  clusterId: idInput,
  /** null: all datacenters of the cluster without their own rules, including new ones. */
  datacenter: datacenterInput.nullable().default(null),
};

/** A snapshot stays if any of these rules applies. */
const rules = {
  /** The latest snapshots, whatever their times. */
  last: count,
  /** The latest snapshot of each of the last hours, days and so on that have one. */
  hourly: count,
  daily: count,
  weekly: count,
  monthly: count,
  yearly: count,
  /** The minimum age for a deletion. */
  leastDays: z.number().int().min(0).max(leastDaysMax).default(0),
  /** The time zone in which hours, days, weeks and so on begin. */
  timeZone: z.string().trim().min(1).max(100).default("UTC"),
};

/** The rules without a scope, as destinations use them. */
export const keepRules = z.object(rules);
export type KeepRules = z.output<typeof keepRules>;

export const saveRetentionInput = z.object({ ...scopeFields, ...rules, enabled: z.boolean().default(true) });
export const editRetentionInput = z.object({ ...toEditShape(saveRetentionInput.shape), ...scopeFields });
/** What new rules have where they omit a field, besides counts of 0. An accident has a day to be noticed. */
export const newRulesDefaults = { leastDays: 1 };

export const retention = saveRetentionInput.extend({
  id: z.string(),
  clusterName: z.string(),
  datacenter: z.string().nullable(),
  /** Set if the rules are managed in the settings file and can't be changed here. */
  fixed: z.string().nullable(),
  byName: z.string(),
  updatedAt: z.string(),
  /** Nothing is deleted before this time, so that a change can be reverted. */
  beginsAt: z.string(),
});
export type Retention = z.output<typeof retention>;

export const retentionRun = z.object({
  at: z.string(),
  deleted: z.number(),
  freedBytes: z.number(),
  kept: z.number(),
  /** Why nothing was deleted, or why snapshots without a matching rule stayed. */
  text: z.string().nullable(),
});

export const retentionList = z.object({
  retentions: z.array(retention),
  /** Every datacenter that has snapshots. */
  places: z.array(
    z.object({
      ...datacenterFields,
      /** null: nothing is deleted automatically. */
      retentionId: z.string().nullable(),
      lastRun: retentionRun.nullable(),
    }),
  ),
});
export type RetentionList = z.infer<typeof retentionList>;

export const retentionRef = z.object({ id: idInput });

const countInUrl = z.coerce.number().int().min(0).max(ruleMax).default(0);
/** Rules in a URL, where numbers are text. */
export const rulesInUrl = {
  last: countInUrl,
  hourly: countInUrl,
  daily: countInUrl,
  weekly: countInUrl,
  monthly: countInUrl,
  yearly: countInUrl,
  leastDays: countInUrl,
  timeZone: rules.timeZone,
};
/** An empty datacenter means all of them. */
export const retentionPreviewInput = z.object({
  clusterId: scopeFields.clusterId,
  datacenter: z
    .string()
    .trim()
    .max(200)
    .optional()
    .transform((name) => (name === undefined || name === "" ? null : name)),
  ...rulesInUrl,
  cron: z.string().max(100),
});
export type RetentionPreviewInput = z.input<typeof retentionPreviewInput>;
/** How the rules would affect existing snapshots. */
export const retentionEffect = z.object({
  kept: z.number(),
  /** How many of the kept ones only stay until a hold ends, for example until they have a copy. */
  held: z.number(),
  deleted: z.number(),
  freedBytes: z.number(),
});
export type RetentionEffect = z.infer<typeof retentionEffect>;
export const retentionPreview = z.object({
  /** A year of this schedule in which every run succeeds. null: the cron expression is invalid. */
  year: z
    .object({
      runs: z.number(),
      /** How many of them would stay. */
      keptRuns: z.number(),
      /**
       * The remaining snapshots. Of those that only stay because of the minimum age, only the latest of each hour, or
       * of each day long ago.
       */
      kept: z.array(z.object({ at: z.string(), by: z.array(z.enum(ruleNames)) })),
    })
    .nullable(),
  now: retentionEffect,
  /** How many of the snapshots that stay now expire within a day, if all scheduled snapshots succeed. */
  expiring: z.number(),
  /** The size of the latest archives, to estimate the space for a year. */
  archiveBytes: z.number(),
});
export type RetentionPreview = z.infer<typeof retentionPreview>;

export const whyKept = z.object({
  /** Whether anything is deleted there automatically. */
  isOn: z.boolean(),
  /** The reasons in a sentence. Empty if nothing is deleted. */
  text: z.string(),
  reasons: z.array(
    z.object({
      by: z.enum([...ruleNames, ...guardNames]),
      /** The earliest deletion if all scheduled snapshots succeed, or null if unknown. */
      until: z.string().nullable(),
    }),
  ),
});
export type WhyKept = z.infer<typeof whyKept>;

export const outlookInput = z.object({ limit: z.coerce.number().int().min(1).max(200).default(50) });
/** The snapshots that stay because Snapkeep's database may be outdated. */
const oldDatabaseView = z.object({ text: z.string(), since: z.string(), snapshots: z.number() });
export type OldDatabaseView = z.infer<typeof oldDatabaseView>;

/** What retention keeps, and what it will delete next if all scheduled snapshots succeed. */
export const retentionOutlookView = z.object({
  /** Every datacenter that has snapshots. */
  places: z.array(
    z.object({
      ...datacenterFields,
      /** Whether rules delete anything there. */
      isOn: z.boolean(),
      kept: z.number(),
      keptBytes: z.number(),
      oldestAt: z.string().nullable(),
    }),
  ),
  /** How many will be deleted within a day, including those on hold. */
  count: z.number(),
  /** The next deletions, then the snapshots on hold. */
  rows: z.array(
    z.object({
      ...datacenterFields,
      snapshotId: z.string(),
      takenAt: z.string(),
      archiveBytes: z.number(),
      /** When it will be deleted; null while it is on hold. */
      at: z.string().nullable(),
      /** Why no rule keeps it any longer. */
      why: z.string(),
      /** Why it still stays, as a sentence. */
      held: z.string().nullable(),
    }),
  ),
});
export type RetentionOutlookView = z.infer<typeof retentionOutlookView>;

/** The snapshots that no rule deletes until an administrator releases them. */
export const keptList = z.object({
  count: z.number(),
  bytes: z.number(),
  /** The latest 200, newest first. */
  rows: z.array(
    z.object({
      id: z.string(),
      clusterName: z.string(),
      datacenter: z.string().nullable(),
      takenAt: z.string(),
      bytes: z.number(),
      reason: z.string(),
      /** False if only copies of it are left. */
      isInHistory: z.boolean(),
    }),
  ),
});
export type KeptList = z.infer<typeof keptList>;
