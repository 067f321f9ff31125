import { z } from "zod";

const day = z.iso.date("Enter a date such as 2026-10-01");

export const evidenceInput = z
  .object({
    /** The first and the last day, both included, in UTC. */
    from: day,
    to: day,
    clusterId: z.string().min(1).max(60).optional(),
    datacenter: z.string().trim().min(1).max(200).optional(),
    format: z.enum(["html", "json"]).default("html"),
    /** The reviewer of the report, and a comment. */
    reviewer: z.string().trim().max(200).default(""),
    note: z.string().trim().max(10_000).default(""),
  })
  .refine(({ from, to }) => from <= to, {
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
  state: z.string(),
  byName: z.string(),
  durationMs: z.number().nullable(),
  /** The archive's records, and how many unexplained differences the comparison found. null: not compared. */
  records: z.object({ wanted: z.number(), different: z.number() }).nullable(),
  text: z.string().nullable(),
});

export const evidence = z.object({
  format: z.literal(1),
  version: z.string(),
  madeAt: at,
  madeBy: z.string(),
  from: at,
  to: at,
  reviewer: z.string(),
  note: z.string(),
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
      objectiveMinutes: z.number().nullable(),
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
      /** Snapshots deleted in this period, by user, API token or part of Snapkeep. */
      deleted,
      copies: z.array(
        z.object({ destination: z.string(), good: z.number(), bad: z.number(), checked: z.number() }),
      ),
      drills: z.array(proof),
      restores: z.array(proof.extend({ reason: z.string(), approvedBy: z.string().nullable() })),
      /** Each time a partial restore was applied or undone. */
      partialRestores: z.array(
        z.object({
          id: z.string(),
          at,
          action: z.enum(["apply", "undo"]),
          snapshotId: z.string().nullable(),
          selected: z.array(z.string()),
          /** As in the audit log. null: it is still running. */
          outcome: z.string().nullable(),
          text: z.string().nullable(),
          byName: z.string(),
          approvedBy: z.string().nullable(),
          reason: z.string(),
        }),
      ),
    }),
  ),
  /** Deleted uploads and imports that belonged to no datacenter. */
  deletedOthers: deleted,
  /** Changes of rules, rights and settings. */
  changes: z.array(
    z.object({ entry: z.number(), at, byName: z.string(), action: z.string(), target: z.string() }),
  ),
  /** Who could restore or delete in this period. `from` null: since before it; `until` null: at its end, too. */
  rolesHeld: z.array(
    z.object({
      name: z.string(),
      kind: z.enum(["person", "token"]),
      role: z.string(),
      from: at.nullable(),
      until: at.nullable(),
    }),
  ),
  /** Who can currently restore or delete. */
  people: z.array(
    z.object({ name: z.string(), kind: z.enum(["person", "token"]), roles: z.array(z.string()) }),
  ),
  chain: z.object({
    /** Archive files that only other hosts have. Their entries weren't checked. */
    archivesElsewhere: z.number(),
    state: z.string(),
    lastEntry: z.number().nullable(),
    head: z.string().nullable(),
    checkedAt: at,
  }),
});
export type Evidence = z.infer<typeof evidence>;
