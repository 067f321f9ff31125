import { z } from "zod";
import type { SnapshotState } from "#core/backup/snapshots/names.ts";
import { recordKinds } from "#core/engine/archive/contract.ts";
import { origin } from "#core/inspect/origin/contract.ts";
import { consulToken } from "#core/kernel/consul/consul-token.ts";
import { datacenterInput, idInput } from "#core/kernel/operations/common-inputs.ts";
import { createTypedStringSchema } from "#core/kernel/operations/typed-string.ts";
import { datacenterHealth } from "#core/platform/clusters/contract.ts";
import { impactChanges, impactGroups, preflightNames } from "./names.ts";

export const preflightCheckView = z.object({
  name: z.enum(preflightNames),
  result: z.enum(["pass", "warning", "block"]),
  /** A sentence without a full stop: "Your token disappears after the restore". */
  title: z.string(),
  /** The reason with numbers and names. Can be empty. */
  detail: z.string(),
  /** How to fix a warning or a blocker. Empty for a passed check. */
  todo: z.string(),
  /** For a warning: what the user confirms, in the first person ("I can still sign in to Consul with a token …"). */
  accept: z.string(),
  /** The warning follows from any restore onto empty servers, so only a caller with `strict` has to accept it. */
  isExpected: z.boolean().optional(),
  isFolded: z
    .boolean()
    .describe(
      "The warning follows from a copy of another datacenter or its rollback, so the console leaves it out. `accepted` still needs it.",
    )
    .optional(),
  /** For `token`, only if the current token stops working: whether `repair` can save the one that took the snapshot instead. */
  hasPreviousToken: z.boolean().optional(),
});
export type PreflightCheckView = z.infer<typeof preflightCheckView>;

const counts = { comesBack: z.number(), reverts: z.number(), disappears: z.number() };
const impactKey = z.object({
  /** The key's text; not UTF-8 shows as replacement characters. */
  label: z.string(),
  /** For GET /comparisons/{id}/value. The preflights of earlier versions don't have it. */
  keyId: z.string().optional(),
  change: z.enum(impactChanges),
  /** The value's bytes now, and in the snapshot; null where the key isn't there. */
  liveBytes: z.number().nullable(),
  snapshotBytes: z.number().nullable(),
  /** Looks like a credential by its name. */
  closed: z.boolean(),
});
export const impact = z.object({
  /** ISO time at which the live state was read. */
  readAt: z.string(),
  /** The target only has what Consul itself writes on new servers. */
  isTargetEmpty: z.boolean().optional(),
  /** The size of an archive of the live state. */
  archiveBytes: z.number().nullish(),
  total: z.object(counts),
  /** How many of these belong to the primary datacenter, which sends them again. */
  replicated: z.number().default(0),
  groups: z.array(z.object({ group: z.enum(impactGroups), ...counts })),
  kinds: z.array(z.object({ kind: z.enum(recordKinds), typeName: z.string(), ...counts })),
  /** The first keys by name; the rest are in the comparison. */
  keys: z.array(impactKey),
  keysTotal: z.number(),
  /** `/comparisons?id=<id>` shows all differences while this process keeps them. */
  comparisonId: z.string(),
});
export type RestoreImpact = z.infer<typeof impact>;

const snapshotFacts = z.object({
  id: z.string(),
  takenAt: z.string(),
  datacenter: z.string().nullable(),
  clusterName: z.string(),
  note: z.string(),
  raftIndex: z.number().nullable(),
  archiveBytes: z.number().nullable(),
  state: createTypedStringSchema<SnapshotState>(),
  consulVersion: z.string().nullable(),
});
/** Whether a restore can run without a safety snapshot, and the reason as a sentence. */
export const withoutSafety = z.object({ allowed: z.boolean(), why: z.string() });
export type WithoutSafety = z.infer<typeof withoutSafety>;
const targetHealth = datacenterHealth.pick({
  clusterId: true,
  clusterName: true,
  datacenter: true,
  state: true,
  leader: true,
  problem: true,
  consulVersion: true,
  serversTotal: true,
  serversHealthy: true,
  serversVoting: true,
  raftIndex: true,
});
/** The target's current state, read again with each request. */
const targetFacts = targetHealth.extend({
  /** The leader's node name, if the ACL token can list the servers. */
  leaderName: z.string().optional(),
  /** Whether restores into it require approval. */
  needsApproval: z.boolean(),
  /** The size and duration of its last snapshot, as an estimate for the safety snapshot. null: there is none. */
  lastSnapshotBytes: z.number().nullable(),
  lastSnapshotMs: z.number().nullable(),
  /** The duration of its last restore, from the first byte to the end of the comparison. null: there was none. */
  expectedMs: z.number().nullable(),
  withoutSafety,
});
export const preflight = z.object({
  id: z.string(),
  state: z.enum(["running", "ready", "failed"]),
  /** The current step: `target`, `comparing`, and finally `done`. */
  phase: z.enum(["target", "taking", "comparing", "done"]),
  /** 0 to 1 where known. */
  progress: z.number().nullable(),
  snapshot: snapshotFacts,
  target: targetFacts,
  /** Whether the snapshot is from the target. null until that is checked. */
  origin: origin.nullable(),
  /** The snapshot is from another connected datacenter. */
  isCopy: z.boolean(),
  byName: z.string(),
  startedAt: z.string(),
  finishedAt: z.string().nullable(),
  /** After this time, it must run again. null until it is ready. */
  validUntil: z.string().nullable(),
  /** Blockers first, then warnings, then passed checks. Grows during the preflight. */
  lines: z.array(preflightCheckView),
  /** The checks have found that ACLs are disabled in the target. */
  isWithoutAcls: z.boolean(),
  /** null until it is ready, or if the live state could not be read (a blocker says why). */
  impact: impact.nullable(),
  /** Where a user needs the permission to read the values of the impact. null: its comparison has expired. */
  valueScopes: z
    .array(z.object({ clusterId: z.string().nullable(), datacenter: z.string().nullable() }))
    .nullable(),
  /** The latest restore or request that has used it. */
  restoreId: z.string().nullable(),
  failureText: z.string().nullable(),
});
export type PreflightView = z.infer<typeof preflight>;

export const snapshotAndTarget = {
  snapshotId: idInput,
  clusterId: idInput,
  datacenter: datacenterInput,
};
export const oneTimeToken = consulToken.optional();
export const startPreflightInput = z.object({
  ...snapshotAndTarget,
  /** The token that the restore will use instead of the cluster's; never stored. */
  token: oneTimeToken,
});
export type StartPreflightInput = z.input<typeof startPreflightInput>;

/** Whether a token is in the snapshot and is a management token. For "Check token". The token is not stored. */
export const checkTokenInput = z.object({
  id: idInput,
  token: consulToken.min(1),
});
export const tokenCheck = z.object({
  inSnapshot: z.boolean(),
  /** null if it isn't in the snapshot. */
  accessorId: z.string().nullable(),
  isManagement: z.boolean(),
  text: z.string(),
});
export type TokenCheck = z.infer<typeof tokenCheck>;
