import { z } from "zod";
import { idInput } from "#core/kernel/operations/common-inputs.ts";
import { permissions } from "#core/kernel/operations/permission.ts";

const fieldChange = z.object({
  field: z.string(),
  before: z.string().nullable(),
  after: z.string().nullable(),
  /** Only for a cron expression: both schedules in words. */
  words: z.object({ before: z.string().nullable(), after: z.string().nullable() }).optional(),
});
export type FieldChange = z.infer<typeof fieldChange>;

const count = z.number();
const keptRules = z.object({
  last: count,
  hourly: count,
  daily: count,
  weekly: count,
  monthly: count,
  yearly: count,
  leastDays: count,
  timeZone: z.string(),
});

/** All that a change of settings does, and not only what it weakens. */
export const shownChange = z.object({
  /** Without the values of secrets. */
  fields: z.array(fieldChange),
  /** The retention rules that would newly apply. Their preview says how many snapshots they delete. */
  snapshotRules: z.array(
    z.object({ clusterId: z.string(), datacenter: z.string().nullable(), rules: keptRules }),
  ),
  /** The same for the copies in a destination. `rules` null: they stay for `outliveDays` after their snapshots. */
  copyRules: z.array(
    z.object({ destinationId: z.string(), outliveDays: count, rules: keptRules.nullable() }),
  ),
  /** The destinations whose copies would replace local archives sooner, and after how many days. */
  localArchiveRules: z.array(z.object({ destinationId: z.string(), giveUpDays: count })).optional(),
});
export type ShownChange = z.infer<typeof shownChange>;

const waitingApproval = z.object({
  id: z.string(),
  clusterId: z.string(),
  clusterName: z.string(),
  datacenter: z.string().nullable(),
  /** Describes the change: "switch the schedule off, in all of prod". */
  text: z.string(),
  byName: z.string(),
  at: z.string(),
  /** After this time, it must be requested again: after a week, or when the plan of a partial restore expires. */
  expiresAt: z.string(),
  /** Users with this permission in each of these scopes can approve or decline the change. */
  permission: z.enum(permissions),
  places: z.array(z.object({ clusterId: z.string().nullable(), datacenter: z.string().nullable() })),
  /** Whether the caller requested it and therefore can't approve it. */
  isOwn: z.boolean(),
  /** Only for a change of settings, and for callers who could make it. */
  change: shownChange.optional(),
  /** The plan, if the change is a partial restore. */
  recoveryId: z.string().optional(),
  /** The reason for a partial restore. Only for callers who can read its plan. */
  reason: z.string().optional(),
});
export const approvalList = z.object({
  waiting: z.array(waitingApproval),
  /** The caller's changes that were declined within the last day. A restore's own page says that. */
  declined: z.array(
    z.object({
      id: z.string(),
      text: z.string(),
      byName: z.string().nullable(),
      reason: z.string().nullable(),
    }),
  ),
});
export type ApprovalList = z.infer<typeof approvalList>;
export const approvalRef = z.object({ id: idInput });
export const decisionInput = approvalRef.extend({ reason: z.string().trim().max(500).optional() });
/** `waiting`: nothing has changed yet, because another user must approve it. */
export const savedRef = z.object({ id: z.string(), waiting: z.boolean().default(false) });
/** The response of an operation that waits for approval. The ID is that of the request. */
export const toWaitingResponse = (id: string) => ({ id, waiting: true });
