import { z } from "zod";
import type { SnapshotState } from "#core/backup/snapshots/names.ts";
import { origin } from "#core/inspect/origin/contract.ts";
import { idInput, pageInputs } from "#core/kernel/operations/common-inputs.ts";
import { createTypedStringSchema } from "#core/kernel/operations/typed-string.ts";
import { identityView } from "#core/restore/drills/contract.ts";
import { explainedStep } from "#core/restore/verdict/contract.ts";
import {
  preflightNames,
  restorePhases,
  restoreReasonCharsMax,
  restoreStates,
  restoreSteps,
  withoutSafetyReasonCharsMin,
} from "./names.ts";
import { oneTimeToken, preflightCheckView, snapshotAndTarget, withoutSafety } from "./preflight-contract.ts";

export * from "./choice/contract.ts";
export * from "./names.ts";
export * from "./preflight-contract.ts";

export const restoreRef = z.object({ id: idInput });

// Start, approve, roll back

const reason = z.string().trim().min(1, "Enter a reason").max(restoreReasonCharsMax);
const withoutSafetyReason = z
  .string()
  .trim()
  .min(
    withoutSafetyReasonCharsMin,
    "Enter a reason for skipping the safety snapshot (at least 10 characters)",
  )
  .max(restoreReasonCharsMax)
  .optional();

export const startRestoreInput = z
  .object({
    ...snapshotAndTarget,
    /** The preflight that this restore is bound to: of this snapshot and this target, without a blocker. */
    preflightId: idInput,
    /** The names of the warnings that the user has accepted. */
    accepted: z.array(z.enum(preflightNames)).max(preflightNames.length).default([]),
    /** Whether `accepted` must also contain the routine warnings. Otherwise, the restore only records them. */
    strict: z.boolean().default(false),
    /** The typed name of the datacenter, with the name of its cluster in front if the page asks for it. */
    confirmDatacenter: z.string().trim().max(1_000),
    reason,
    /** Required to restore without a safety snapshot, and only accepted if none can be taken. */
    withoutSafetyReason,
    /** A token for this operation only. Never stored. */
    token: oneTimeToken,
    /**
     * A token that is in the snapshot, for the check after the restore. If unset: the cluster's token, then `token`.
     */
    tokenAfter: oneTimeToken,
    /** Saves `tokenAfter` as the cluster's token if the restore removes that. Otherwise, it is never stored. */
    saveTokenAfter: z.boolean().default(false),
    repair: z
      .boolean()
      .describe(
        "After a success, also use the previous token again and repair the nodes, as far as that is needed and the caller has the permissions. It ends no sessions.",
      )
      .default(false),
  })
  .refine((input) => input.confirmDatacenter.split("/").at(-1) === input.datacenter, {
    path: ["confirmDatacenter"],
    message: "This doesn't match the datacenter name",
  });
export type StartRestoreInput = z.input<typeof startRestoreInput>;

export const declineRestoreInput = restoreRef.extend({ reason });
/** Compares the datacenter's data again, if the outcome of a restore is unknown. */
export const checkAgainInput = restoreRef.extend({
  token: oneTimeToken,
  /** Like `saveTokenAfter` of a restore. */
  saveToken: z.boolean().default(false),
  repair: z.boolean().describe("As for a restore.").default(false),
});
/** A rollback: restores the safety snapshot of a restore into the same datacenter. */
export const rollbackInput = restoreRef.extend({
  accepted: z
    .array(z.enum(preflightNames))
    .max(preflightNames.length)
    .describe(
      "Needs deleted_tokens if the rollback makes a token valid again that was deleted after the restore.",
    )
    .default([]),
  deletedTokenIds: z
    .array(z.string().max(64))
    .max(10_000)
    .describe(
      "The tokens that deleted_tokens covers, from the check. Default: those that are deleted at this call.",
    )
    .optional(),
  confirmDatacenter: z.string().trim().max(1_000),
  reason,
  withoutSafetyReason,
  token: oneTimeToken,
  tokenAfter: oneTimeToken,
  /** As for a restore. */
  saveTokenAfter: z.boolean().default(false),
  repair: z
    .boolean()
    .describe(
      "After a success, also use the previous token again, if that is needed and the caller has the permission.",
    )
    .default(false),
});
export type RollbackInput = z.input<typeof rollbackInput>;
export const checkRollbackTokensInput = restoreRef.extend({ token: oneTimeToken });
export const rollbackTokenCheck = z.object({
  warning: preflightCheckView.nullable().describe("The warning that the rollback has to accept."),
  tokenIds: z.array(z.string()).describe("The AccessorIDs of the tokens that the warning counts."),
  problem: z.string().nullable().describe("Why the tokens are unknown. That doesn't stop the rollback."),
});
export type RollbackTokenCheck = z.infer<typeof rollbackTokenCheck>;

/** Writes back the auth methods that were saved with the safety snapshot. */
export const writeAuthMethodsInput = restoreRef.extend({ token: oneTimeToken });
export const authMethodsCheck = z.object({
  warning: z.string().nullable().describe("Why the auth methods may not reach the restore's datacenter."),
});
export type AuthMethodsCheck = z.infer<typeof authMethodsCheck>;
/** Only names, because the contents are secret. */
export const writtenAuthMethods = z.object({
  written: z.array(z.string()),
  /** Already existed and were not changed. */
  there: z.array(z.string()),
  warning: z.string().optional().describe("Only if the agent's datacenter or version was unknown."),
});
export type WrittenAuthMethods = z.infer<typeof writtenAuthMethods>;
const savedAuthMethods = z.object({
  methods: z.array(z.object({ name: z.string(), type: z.string() })),
  writtenBackAt: z.string().nullable(),
  /** Why they can't be written back now, or null. */
  whyNot: z.string().nullable(),
});
export type SavedAuthMethods = z.infer<typeof savedAuthMethods>;

// Repairs after a restore onto new servers

export const planNodeRepairInput = restoreRef.extend({ token: oneTimeToken });
export const nodeRepairPlan = z.object({
  /** The catalog has another ID or address for these nodes than they have. */
  nodes: z.array(z.object({ name: z.string(), oldAddress: z.string(), address: z.string() })),
  /** Nodes that wait for their agent: it hasn't joined yet, has failed, or hasn't corrected a service's old address. */
  unsynced: z.array(z.string()),
  /** `preflight`: no agent of this datacenter could be asked, so the new addresses are those from before the restore. */
  source: z.enum(["members", "preflight"]),
  /** Sessions from the snapshot that have no TTL and belong to a host that no longer exists. */
  sessions: z.array(
    z.object({
      id: z.string(),
      name: z.string(),
      node: z.string(),
      /** Ending it deletes its keys instead of releasing them. */
      deletesKeys: z.boolean(),
      locks: z.array(z.string()),
    }),
  ),
});
export type NodeRepairPlan = z.infer<typeof nodeRepairPlan>;
export const repairNodesInput = planNodeRepairInput.extend({
  reason,
  endSessions: z.boolean().default(false),
});
export const repairedNodes = z.object({ repaired: z.array(z.string()), endedSessions: z.number() });
export type RepairedNodes = z.infer<typeof repairedNodes>;
export const previousToken = z.object({ accessorId: z.string() });
export const openRepairs = z.object({
  /** The numbers of `nodes` and `unsynced` in the plan of a repair. */
  staleNodes: z.number(),
  unsyncedNodes: z.number(),
  /** How many of the stale nodes have the right address, and only an old ID. */
  sameAddressNodes: z.number().optional(),
  /** How many of the unsynced nodes haven't joined yet. */
  absentNodes: z.number().optional(),
  /** Consul rejects the cluster's saved token, so snapshots fail. */
  isTokenRejected: z.boolean(),
  /** Other servers answer now, so the other fields are from the last check of the restored ones. */
  hasOtherServers: z.boolean().optional(),
});
export type OpenRepairs = z.infer<typeof openRepairs>;

/** `outdated`: the cluster was changed or the datacenter restored while it waited. */
const approvalState = z.enum(["waiting", "approved", "declined", "withdrawn", "expired", "outdated"]);

// A restore in the list.

export const restoreRow = z.object({
  id: z.string(),
  state: z.enum(restoreStates),
  phase: z.enum(restorePhases),
  snapshotId: z.string(),
  snapshotTakenAt: z.string().nullable(),
  snapshotDatacenter: z.string().nullable(),
  /** Whether the snapshot is from the target. null for older restores, whose rows don't say. */
  origin: origin.nullable(),
  clusterId: z.string().nullable(),
  clusterName: z.string(),
  datacenter: z.string(),
  reason: z.string(),
  byName: z.string(),
  approvedByName: z.string().nullable(),
  /** Only if it needed approval. */
  requestState: approvalState.optional(),
  startedAt: z.string(),
  finishedAt: z.string().nullable(),
  /** Without the wait for approval. null until it has ended, and if it was never approved. */
  durationMs: z.number().nullable(),
  bytesSent: z.number(),
  bytesTotal: z.number(),
  /** The answer of `PUT /v1/snapshot`; null when none came. */
  consulStatus: z.number().nullable(),
  /** One sentence about the result, in Consul's own words if it responded. */
  outcomeText: z.string().nullable(),
  /** The datacenter's data according to the comparison, or null before it. */
  verdict: z.enum(["snapshot", "safety", "both", "neither"]).nullable(),
  /** The restore that this one rolls back, or null. */
  returnOf: z.string().nullable(),
  /** Its rollback has succeeded. `state` still says how the restore itself ended. */
  isRolledBack: z.boolean(),
  watchUntil: z.string().nullable(),
  /** True until the first byte of the archive is sent to Consul. */
  cancellable: z.boolean(),
  /** Only in lists, for a request that waits: whether the caller can approve it. */
  mayApprove: z.boolean().optional(),
  correlationId: z.string(),
});
export type RestoreRow = z.infer<typeof restoreRow>;
export const restorePage = z.object({ rows: z.array(restoreRow), nextCursor: z.string().nullable() });
export type RestorePage = z.infer<typeof restorePage>;

const restoreStepView = z.object({
  step: z.enum(restoreSteps),
  state: z.enum(["running", "done", "failed", "skipped"]),
  /** "Safety snapshot taken". */
  title: z.string(),
  /** One line with facts. Can be empty. */
  text: z.string(),
  at: z.string(),
  tookMs: z.number().nullable(),
});
export type RestoreStepView = z.infer<typeof restoreStepView>;

export type IdentityView = z.infer<typeof identityView>;

export const restoreSample = z.object({
  at: z.string(),
  leader: z.string().nullable(),
  serversTotal: z.number().nullable(),
  serversHealthy: z.number().nullable(),
  checksTotal: z.number().nullable(),
  checksPassing: z.number().nullable(),
  raftIndex: z.number().nullable(),
  /** Consul's own words if it reported an error. */
  problem: z.string().nullable(),
});
export type RestoreSample = z.infer<typeof restoreSample>;

/** What the datacenter had right before a restore, and has lost by it. The catalog and sessions aren't counted. */
const removedRecords = z.object({
  count: z.number(),
  /** How many other records got an earlier value. */
  reverted: z.number(),
  /** The datacenter only had what new servers create, such as their bootstrap token. */
  wasEmpty: z.boolean(),
  /** "The restore removed 50 keys, and reverted 1 key." */
  text: z.string(),
});
export type RemovedRecords = z.infer<typeof removedRecords>;

/**
 * The token that a copy will save for its target: the source's, one that was entered, or none. `dropped`: none, because a
 * restart has lost what the request asked for.
 */
const tokenPlan = z.enum(["source", "entered", "none", "dropped"]);
export type TokenPlan = z.infer<typeof tokenPlan>;

export const restoreDetail = restoreRow.extend({
  steps: z.array(restoreStepView),
  /** The latest 200 lines, oldest first. */
  log: z.array(z.object({ at: z.string(), text: z.string() })),
  logTotal: z.number(),
  safetySnapshot: z
    .object({
      id: z.string(),
      takenAt: z.string(),
      archiveBytes: z.number().nullable(),
      raftIndex: z.number().nullable(),
      pinned: z.boolean(),
      /** verified, or why it can't be used for a rollback. */
      state: createTypedStringSchema<SnapshotState>(),
    })
    .nullable(),
  withoutSafetyReason: z.string().nullable(),
  /** Whether a rollback can skip its own safety snapshot. */
  withoutSafety,
  approval: z
    .object({
      state: approvalState,
      expiresAt: z.string().nullable(),
      /** Who ended the wait, and when. */
      byName: z.string().nullable(),
      at: z.string().nullable(),
      /** Whether the caller can approve it: has restore.approve for the target and the snapshot, and isn't the requester. */
      mayApprove: z.boolean(),
      whyNot: z.string().nullable(),
      /** The caller has made the request. */
      isOwn: z.boolean(),
      /** What an approver needs besides the role for the target. null: nothing, or the request no longer waits. */
      sourceRoleText: z.string().nullable(),
    })
    .nullable(),
  accepted: z.array(z.enum(preflightNames)),
  /** The warnings that the console has folded into the warning of a copy. */
  folded: z.array(z.enum(preflightNames)),
  /** Only for a copy that waits for approval, and that removes the target's token. */
  tokenPlan: tokenPlan.nullable(),
  /** The routine warnings of the preflight, which a caller without `strict` didn't have to accept. */
  unaccepted: z.array(z.object({ name: z.enum(preflightNames), title: z.string() })),
  /** The `source` of a repair as the preflight found it. null: it found no node with a new ID. */
  nodeSource: nodeRepairPlan.shape.source.nullable(),
  /** What is still wrong although the data is restored. null: nothing. */
  openRepairs: openRepairs.extend({ whyNoPreviousToken: z.string().nullable() }).nullable(),
  preflightId: z.string().nullable(),
  againstSnapshot: identityView.nullable(),
  againstSafety: identityView.nullable(),
  /** The leader changed after the whole archive was sent, so only some servers may have its data. */
  mayServersDiffer: z.boolean(),
  /** It ended because the cluster's address led to other servers. Any further restore would go there, too. */
  hasMetOtherServers: z.boolean(),
  /** Counted from the safety snapshot after a success. null: unknown. */
  removed: removedRecords.nullable(),
  checkedAt: z.string().nullable(),
  /** The datacenter's health over time, for the chart. */
  samples: z.array(restoreSample),
  /** The node name of the last sample's leader, if that server has also led the safety snapshot. */
  leaderName: z.string().nullable().optional(),
  leaderChanges: z.number(),
  /** Times without a leader or a response during the monitoring. `until` is null for an outage that hasn't ended. */
  outages: z.array(z.object({ from: z.string(), until: z.string().nullable(), problem: z.string() })),
  /** steady: leader and servers are as before. unsettled: something is not. null: not watched. */
  watch: z.enum(["steady", "unsettled"]).nullable(),
  /** What to do next, in sentences: agent tokens, the service mesh, Vault, a lost token. */
  nextSteps: z.array(explainedStep),
  /** The snapshot is from another connected datacenter. */
  isCopy: z.boolean(),
  canReturn: z.boolean(),
  returnUntil: z.string().nullable().describe("The deadline of the rollback. null unless canReturn is true."),
  /** The reason for the disabled button. */
  whyNoReturn: z.string().nullable(),
  /** Restores that rolled back this one. */
  returnedBy: z.array(z.string()),
  canCheckAgain: z.boolean(),
  isComparedEachMinute: z
    .boolean()
    .describe(
      "The state is unknown because Consul never responded, and can still become succeeded or failed.",
    ),
  /** Saved auth methods, because Consul's snapshots may lack them. null: none. */
  authMethods: savedAuthMethods.nullable(),
});
export type RestoreDetail = z.infer<typeof restoreDetail>;

export const restoreListInput = z.object({
  snapshotId: z.string().max(60).optional(),
  ...pageInputs,
});
