import { toAppError } from "#core/kernel/errors.ts";
import type { Logger } from "#core/kernel/logger.ts";
import { describeErrorCode } from "#core/kernel/operations/fixed-error.ts";
import { type AuditSubject, createSystemSubject } from "#core/platform/audit/index.ts";
import type { JobEnd } from "#core/platform/jobs/index.ts";
import type { PlanConnection } from "../keys/read-keys.ts";
import type { PartialRestoreState } from "../names.ts";
import type { PlanCleanup } from "../plan-files/plan-cleanup.ts";
import { toUncomparedOutcome } from "../revert/compare.ts";
import { markOutageIfUnwritten } from "../revert/unwritten.ts";
import {
  type PartialRestoreProgress,
  parseSelections,
  parseStoredPlanFacts,
  toPlanAuditTarget,
} from "../rows.ts";
import type { PartialRestoreRecord } from "../store.ts";
import { settleUnansweredWrites } from "../writing/settle-open.ts";
import { buildPartialRestoreEnd, type PartialRestoreEndDeps } from "./end.ts";
import { toApplyOutcome, toUndoOutcome } from "./outcome.ts";
import { addRemainingWork } from "./remaining-work.ts";

/** The token and signals of a plan's requests, and where they report waiting for a rate limit. */
type ReadingOptions = Pick<PlanConnection, "token" | "signal"> & {
  /** Replaces the cluster's usual client. */
  client?: PlanConnection["client"];
  stopping: AbortSignal;
  progress?: PartialRestoreProgress;
};

export type OpenPlanConnection = (
  row: PartialRestoreRecord,
  options: ReadingOptions,
) => Promise<PlanConnection>;

/** Short, because the console must also start if Consul doesn't respond. */
const askForMs = 5_000;

export const activePartialRestoreStates: readonly PartialRestoreState[] = ["planning", "applying", "undoing"];

type Deps = PartialRestoreEndDeps & {
  planCleanup: PlanCleanup;
  openConnection: OpenPlanConnection;
  log: Logger;
};
/** A running operation with its typed token, which stays in memory. */
export type PlanAction = { row: PartialRestoreRecord; token: string | undefined; subject: AuditSubject };

/**
 * The outcome of an interrupted partial restore. Its results have the known part. For requests without a response, it
 * reads the keys.
 */
export async function resolveInterruptedPartialRestore(
  deps: Deps,
  { row, token, subject }: PlanAction,
  { isStop, stopping }: { isStop: boolean; stopping: AbortSignal },
): Promise<JobEnd> {
  const { files } = deps;
  const facts = parseStoredPlanFacts(row);
  if (row.state === "planning") {
    await files.remove(row.id);
    const causeText = isStop ? "Snapkeep stopped" : internalErrorText;
    const text = `${causeText} before the plan was ready. Nothing was written.`;
    return buildPartialRestoreEnd(deps, {
      row,
      outcome: { state: "failed", text, audit: "failed" },
      facts: { ...facts, isOutage: isStop, fixedFailureText: describeErrorCode(isStop ? "stopping" : null) },
      subject,
    });
  }
  await tryResolveUnansweredWrites(deps, { row, token }, stopping);
  const counts = await deps.planCleanup.countStoredResults(row.id, facts.counts);
  const runEnd = {
    stoppedBy: isStop ? null : "Interrupted by an internal error in Snapkeep.",
    stopped: isStop,
  };
  const isUndo = row.state === "undoing";
  const writesOutcome = isUndo
    ? toUndoOutcome(counts, runEnd)
    : toApplyOutcome(counts, runEnd, facts.missing.count);
  const outageFacts =
    isStop && !isUndo && writesOutcome.state === "failed" ? markOutageIfUnwritten(facts, counts) : null;
  if (outageFacts !== null)
    return buildPartialRestoreEnd(deps, { row, outcome: writesOutcome, facts: outageFacts, subject });
  const isUncompared = facts.revert !== null && ["applied", "partial"].includes(writesOutcome.state);
  const outcome = isUncompared ? toUncomparedOutcome(writesOutcome, parseSelections(row), "") : writesOutcome;
  // An unreadable plan can be the reason for the interruption.
  const finalFacts = isUndo
    ? facts
    : await addRemainingWork(files, row.id, facts).catch((error: unknown) => {
        deps.log.warn(
          { err: error, recoveryId: row.id },
          "plan of an interrupted partial restore could not be read",
        );
        return facts;
      });
  return buildPartialRestoreEnd(deps, { row, outcome, facts: { ...finalFacts, counts }, subject });
}

const internalErrorText = "Snapkeep had an internal error";

/** Changes that can't be read or saved stay open and count as unknown. */
export async function tryResolveUnansweredWrites(
  { files, openConnection, log }: Pick<Deps, "files" | "openConnection" | "log">,
  { row, token }: Pick<PlanAction, "row" | "token">,
  stopping: AbortSignal,
): Promise<void> {
  try {
    const reading = await openConnection(row, { token, signal: AbortSignal.timeout(askForMs), stopping });
    await settleUnansweredWrites({ files, id: row.id, reading });
  } catch (error) {
    log.error({ err: toAppError(error), recoveryId: row.id }, "result of a partial restore is unknown");
  }
}

const actions: Partial<Record<PartialRestoreState, string>> = {
  planning: "recovery.plan",
  applying: "recovery.apply",
  undoing: "recovery.undo",
};

export function createInterruptedPlanSubject(row: PartialRestoreRecord): AuditSubject {
  const { correlationId } = row;
  const target = toPlanAuditTarget(row);
  const action = actions[row.state] ?? "recovery.apply";
  const reason = row.reason === "" ? null : row.reason;
  return createSystemSubject({ action, by: "restart", target, reason, correlationId });
}
