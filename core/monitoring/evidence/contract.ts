import { z } from "zod";
import { datacenterInput, idInput } from "#core/kernel/operations/common-inputs.ts";
import { createTypedStringSchema } from "#core/kernel/operations/typed-string.ts";
import { twoFactorStates } from "#core/platform/access/names.ts";
import { type AuditOutcome, auditEdit, type ChainReport, chainBreak } from "#core/platform/audit/contract.ts";
import type { DrillState } from "#core/restore/drills/names.ts";
import type { RestoreState } from "#core/restore/full/names.ts";
import { answerResults, exceptionKinds, questionNames } from "./names.ts";

const day = z.iso.date("Enter a date such as 2026-10-01");

export const evidenceInput = z
  .object({
    /** The first and the last day, both included, in UTC. Default: the previous quarter, or since the installation. */
    from: day.optional(),
    to: day.optional(),
    clusterId: idInput.optional(),
    datacenter: datacenterInput.optional(),
    format: z.enum(["html", "json"]).default("html"),
    /** The reviewer of the report, and a comment. */
    reviewer: z.string().trim().max(200).default(""),
    note: z.string().trim().max(10_000).default(""),
  })
  .refine(({ from, to }) => from === undefined || to === undefined || from <= to, {
    path: ["to"],
    error: "Enter a day that isn't before the first one",
  });

/** A file to keep. The audit log has its SHA-256. */
export const evidenceFile = z.object({ fileName: z.string(), sha256: z.string(), content: z.string() });

const at = z.string();
const counted = z.object({ text: z.string(), count: z.number() });
const span = z.object({ from: z.string(), to: z.string() });
const deleted = z.array(z.object({ byName: z.string(), count: z.number(), newest: z.array(z.string()) }));
const proof = z.object({
  id: z.string(),
  at,
  state: createTypedStringSchema<DrillState | RestoreState>(),
  byName: z.string(),
  durationMs: z.number().nullable(),
  /** The archive's records, and how many unexplained differences the comparison found. null: not compared. */
  records: z.object({ wanted: z.number(), different: z.number() }).nullable(),
  text: z.string().nullable(),
});

const kind = z.enum(["person", "token"]);
/** `from` null: since before the period; `until` null: at its end, too. */
const rolesHeld = z.array(
  z.object({ name: z.string(), kind, role: z.string(), from: at.nullable(), until: at.nullable() }),
);
const holders = z.array(z.object({ name: z.string(), kind, roles: z.array(z.string()) }));
/** An alert that was active in the period. `datacenter` null: it was about a cluster, or about Snapkeep itself. */
const alert = z.object({
  clusterName: z.string(),
  datacenter: z.string().nullable(),
  title: z.string(),
  since: at,
  /** null: it is still active. */
  endedAt: at.nullable(),
});

/**
 * A time in which a rule wasn't met. `new`: a new datacenter still had time. Times that are less than a day apart are
 * joined, and `minutes` is their sum.
 */
const calendarPeriod = z.object({
  from: at,
  until: at,
  state: z.enum(["exception", "unknown", "not-needed", "new"]),
  minutes: z.number(),
});
export type CalendarPeriod = z.infer<typeof calendarPeriod>;
const accessCounts = z.object({
  completed: z.number(),
  /** These may have sent secrets, too. */
  interrupted: z.number(),
  firstAt: at,
  lastAt: at,
});

export const evidenceReport = z.object({
  format: z.literal(1),
  version: z.string(),
  madeAt: at,
  madeBy: z.string(),
  from: at,
  to: at,
  /** What the report is limited to. Both null: it covers all datacenters. */
  scope: z.object({ clusterName: z.string().nullable(), datacenter: z.string().nullable() }),
  reviewer: z.string(),
  note: z.string(),
  /** `passed`: there is no exception. `empty`: the period has no datacenter, so the report proves nothing. */
  verdict: z.enum(["passed", "exceptions", "empty"]),
  /** Each kind once. `where` has the datacenters, clusters or "Snapkeep", worst first. */
  exceptions: z.array(
    z.object({
      kind: z.enum(exceptionKinds),
      text: z.string(),
      where: z.array(z.object({ name: z.string(), count: z.number() })),
    }),
  ),
  /** The questions of the first page. An answer that is unknown or to review doesn't change `verdict`. */
  answers: z.array(z.object({ question: z.enum(questionNames), result: z.enum(answerResults) })),
  /** Parts of the period without data. */
  gaps: z.array(z.string()),
  datacenters: z.array(
    z.object({
      clusterName: z.string(),
      datacenter: z.string(),
      /** When the cluster was added, if that was in this period. Earlier days don't count. */
      addedAt: at.nullable(),
      /** When the cluster or datacenter was removed, if that was before the end. Later days don't count. */
      removedAt: at.nullable(),
      /** By today's settings. null: the cluster was removed. */
      objectiveMinutes: z.number().nullable(),
      /** The RPOs that alerts used in this period, oldest first. Empty for a cluster that was removed without a record. */
      objectives: z.array(
        z.object({
          from: at,
          until: at,
          minutes: z.number(),
          /** Between snapshots, also those that were found unusable later. */
          longestGapMinutes: z.number(),
          isMet: z.boolean(),
        }),
      ),
      /** No RPO is recorded before this time, so the first known one is used. null: the records cover the period. */
      objectiveAssumedUntil: at.nullable(),
      schedule: z.string().nullable(),
      retention: z.string().nullable(),
      runs: z.object({
        due: z.number(),
        done: z.number(),
        /** Completed runs that needed more than one attempt or were over 15 minutes late. */
        late: z.number(),
        failed: z.number(),
        stale: z.number(),
        missed: z.number(),
        skipped: z.number(),
        causes: z.array(counted),
      }),
      snapshots: z.object({
        good: z.number(),
        /** The longest time without a good snapshot. */
        longestGapMinutes: z.number(),
        /** Days (UTC) on which no good snapshot was taken. */
        daysWithout: z.array(span),
        /** Stored snapshots that were verified again in this period, and those that are damaged now. */
        checked: z.number(),
        corrupt: z.number(),
      }),
      /** The archives that were found damaged or missing in this period. The rest is as of today. */
      damagedArchives: z.array(
        z.object({
          snapshotId: z.string(),
          foundAt: at,
          text: z.string(),
          repairedAt: at.nullable(),
          isDeleted: z.boolean(),
        }),
      ),
      /** The part of the period that counts. All of it met the console's rules, except for these periods. */
      calendar: z.object({
        from: at,
        until: at,
        snapshots: z.array(calendarPeriod),
        offHost: z.array(calendarPeriod),
        proofs: z.array(calendarPeriod),
      }),
      /** The end of the last time in the period at which a recent off-host copy is on record. */
      offHost: z.object({ lastRecentAt: at.nullable() }),
      /** When the console showed one of the other three safeguards as missing. These are no exceptions. */
      missingSafeguards: z.array(
        z.object({
          name: z.enum(["schedule", "retention", "notified"]),
          from: at,
          until: at,
          minutes: z.number(),
        }),
      ),
      /** Passed drills and successful restores of the datacenter's snapshots. The last one can be before the period. */
      proof: z.object({
        provenAt: z.array(at),
        lastAt: at.nullable(),
        /** How long a proof lasted at the end of the period. null: that isn't recorded. */
        limitDays: z.number().nullable(),
        longestGapDays: z.number(),
      }),
      /** Snapshots deleted in this period, by user, API token or part of Snapkeep. */
      deleted,
      copies: z.array(
        z.object({ destination: z.string(), good: z.number(), bad: z.number(), checked: z.number() }),
      ),
      drills: z.array(proof),
      restores: z.array(
        proof.extend({
          reason: z.string(),
          approvedBy: z.string().nullable(),
          /** For a rollback, the ID of the restore that it rolled back. */
          rollbackOf: z.string().nullable(),
        }),
      ),
      /** Each time a partial restore was applied or undone. */
      partialRestores: z.array(
        z.object({
          id: z.string(),
          at,
          action: z.enum(["apply", "undo"]),
          snapshotId: z.string().nullable(),
          selected: z.array(z.string()),
          /** What a plan from a list of differences writes, as in the timeline. null for other plans. */
          writes: z.string().nullable(),
          /** As in the audit log. null: it is still running. */
          outcome: createTypedStringSchema<AuditOutcome>().nullable(),
          text: z.string().nullable(),
          byName: z.string(),
          approvedBy: z.string().nullable(),
          reason: z.string(),
        }),
      ),
    }),
  ),
  /** The losses of records that were open in the period, except for small ones, and who marked one as intended. */
  losses: z.array(
    alert.extend({
      /**
       * As of today. `uncompared`: the records exist again, but Snapkeep has neither restored nor compared all of them.
       * `unknown`: Snapkeep stopped following it while it was open, or only has its alert.
       */
      outcome: z.enum(["back", "uncompared", "intended", "missing", "unknown"]),
      intended: z.array(z.object({ byName: z.string(), reason: z.string() })),
    }),
  ),
  /** Critical alerts other than losses. Repeats share a row, from the first start to the last end, with the last title. */
  criticalAlerts: z.array(alert.extend({ condition: z.string(), count: z.number() })),
  /** The safeguards that are marked as not needed now. */
  notNeeded: z.array(
    z.object({ clusterName: z.string(), safeguard: z.string(), byName: z.string(), at, reason: z.string() }),
  ),
  /** Deleted uploads and imports that belonged to no datacenter. */
  deletedOthers: deleted,
  /** What users and API tokens have deleted or unpinned, by user, datacenter and day. */
  manualDeletions: z.array(
    z.object({
      /** null: an upload that belongs to no cluster. */
      clusterName: z.string().nullable(),
      datacenter: z.string().nullable(),
      byName: z.string(),
      /** `shorten-pin`: the snapshot stayed pinned, but its pin got an earlier end. */
      action: z.enum(["delete", "unpin", "shorten-pin"]),
      /** The time of the first. */
      at,
      count: z.number(),
      /** The first 500 of a report. `copiesIn`: the destinations that have a good copy today. */
      snapshots: z.array(
        z.object({
          id: z.string(),
          at,
          entry: z.number(),
          takenAt: at.nullable(),
          copiesIn: z.array(z.string()),
        }),
      ),
    }),
  ),
  /** As of today. */
  destinations: z.array(
    z.object({
      name: z.string(),
      /** As in the audit log. null: its settings can't be decrypted. */
      location: z.string().nullable(),
      /** What it is for. null: all. */
      clusterName: z.string().nullable(),
      datacenter: z.string().nullable(),
      state: z.enum(["enabled", "disabled", "on-hold"]),
      stateSince: at.nullable(),
      isOffHost: z.boolean(),
      /** The settings for new copies. `days` null: by the retention rules, or there is no lock. */
      isEncrypted: z.boolean(),
      lock: z.object({
        mode: z.enum(["none", "governance", "compliance", "unknown"]),
        days: z.number().nullable(),
      }),
      /** Its good copies of the report's datacenters, and the oldest of their last verifications. */
      copies: z.object({
        good: z.number(),
        encrypted: z.number(),
        locked: z.number(),
        verifiedSince: at.nullable(),
      }),
    }),
  ),
  /** Each role of each user and API token, from the start of the period until today. */
  accounts: z.array(
    z.object({
      /** The same in all rows of an account. */
      id: z.string(),
      name: z.string(),
      kind,
      /** Who created an API token. */
      createdBy: z.string().nullable(),
      /** null: a user without a role. */
      role: z.string().nullable(),
      scope: z.string(),
      /** `from` null: since before the period; `until` null: today, too. */
      from: at.nullable(),
      until: at.nullable(),
      endedBy: z.string().nullable(),
      couldRestore: z.boolean(),
      couldDelete: z.boolean(),
      couldGetSecrets: z.boolean(),
      /** Today. An identity provider only reports it at a sign-in. null: an API token, or a removed user. */
      twoFactor: z.enum(twoFactorStates).nullable(),
    }),
  ),
  /** Changes of rules, rights and settings. */
  changes: z.array(
    z.object({
      entry: z.number(),
      at,
      byName: z.string(),
      action: z.string(),
      target: z.string(),
      sentence: z.string(),
      edits: z.array(auditEdit),
      /** As the user entered it; empty if none. */
      reason: z.string(),
      /** The period that a silence was set for, also in the entry that ended it early. */
      silenced: z.object({ from: at, until: at }).nullable(),
    }),
  ),
  /** Who could restore or delete in this period. */
  rolesHeld,
  /** Who can currently restore or delete. */
  people: holders,
  /** Who could download secrets in this period, and who can now. An archive contains all secrets of its datacenter. */
  secrets: z.object({ rolesHeld, people: holders }),
  /** Who did download an archive, read a value or reveal a secret, or restore data into another datacenter in this period. */
  disclosures: z.array(
    z.object({
      byName: z.string(),
      action: z.enum(["download", "reveal", "restore"]),
      /** For a restore: `production/dc1 to staging/dc1`. */
      route: z.string().optional(),
      /** Who requested those of the restores that `byName` approved. */
      requestedBy: z.array(z.string()).optional(),
      /** null: an upload that belongs to no cluster. */
      clusterName: z.string().nullable(),
      datacenter: z.string().nullable(),
      ...accessCounts.shape,
      /** The two parts of `reveal`: values that were only read, as in a comparison, and secrets that were revealed. */
      read: accessCounts.optional(),
      revealed: accessCounts.optional(),
    }),
  ),
  chain: z.object({
    /** Archive files that only other hosts have. Their entries weren't checked. */
    archivesElsewhere: z.number(),
    state: createTypedStringSchema<ChainReport["state"]>(),
    lastEntry: z.number().nullable(),
    head: z.string().nullable(),
    checkedAt: at,
    /** The breaks that checks have found since the period began, even if the entries are whole again. */
    breaks: z.array(chainBreak),
  }),
});
export type EvidenceReport = z.infer<typeof evidenceReport>;
