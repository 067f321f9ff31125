import {
  type AuditedAction,
  findCallerUserId,
  type OperationContext,
} from "#core/kernel/operations/operation.ts";

/** The user or program that started a job, as stored in its row. */
export type StartedBy = { userId: string | null; name: string; requestId: string; correlationId: string };

/**
 * A job whose row is written. Call `start` after the commit. If it returns a promise, the job counts toward the user's
 * limits until then.
 */
export type PreparedJob<Id extends string = string> = { id: Id; start: (subject: AuditedAction) => unknown };

type Context = Pick<OperationContext<unknown>, "caller" | "request" | "correlationId">;

/** A token counts as its creator, who therefore can't approve its requests. */
export const toStartedBy = ({ caller, request, correlationId }: Context): StartedBy => ({
  userId: findCallerUserId(caller),
  name: caller.name,
  requestId: request.requestId,
  correlationId,
});

/** Starts the job after its call has committed. Its outcome entry follows when it ends, with the job's ID. */
export function startJobAfterCommit<Id extends string>(
  context: Pick<OperationContext<unknown>, "subject" | "afterCommit">,
  { id, start }: PreparedJob<Id>,
): { id: Id } {
  context.afterCommit(() => start({ ...context.subject, target: { ...context.subject.target, id } }));
  return { id };
}
