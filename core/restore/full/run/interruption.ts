import type { AuditSubject } from "#core/platform/audit/index.ts";
import type { JobEnd } from "#core/platform/jobs/index.ts";
import type { RestoreRecord } from "../store.ts";
import type { RestoreRunDeps } from "./deps.ts";

type Deps = Pick<RestoreRunDeps, "store" | "clock">;

/** Why a run ended early: for its log, for its row, and for a run that had sent nothing. */
type Interruption = { line: string; sent: string; unsent: string };

export const snapkeepStopped: Interruption = {
  line: "interrupted: Snapkeep was restarted",
  sent: "Snapkeep stopped after part of the archive had been sent.",
  unsent: "Snapkeep stopped before anything was sent to Consul. Nothing was replaced.",
};
export const failedInternally: Interruption = {
  line: "interrupted: internal error, comparing the data",
  sent: "Snapkeep had an internal error after part of the archive had been sent.",
  unsent: "Snapkeep had an internal error before anything was sent to Consul. Nothing was replaced.",
};

/** Data was sent, so the datacenter must be compared before any statement about it. */
export function markInterrupted(
  { store, clock }: Deps,
  row: RestoreRecord,
  interruption: Interruption,
  runner: string | null,
): Promise<RestoreRecord> {
  return store.update(row.id, {
    state: "interrupted",
    phase: "comparing",
    interruptedAt: row.interruptedAt ?? new Date(clock.nowMs()),
    outcomeText: row.outcomeText ?? interruption.sent,
    runner,
  });
}

/** No data was sent. The row is reliable, because it is written before the first byte. */
export function buildUnsentRestoreEnd(
  { store, clock }: Deps,
  { row, why: interruption, subject }: { row: RestoreRecord; why: Interruption; subject: AuditSubject },
): JobEnd {
  const text = interruption.unsent;
  const finishedAt = new Date(clock.nowMs());
  const finalFields = {
    state: "failed",
    phase: "done",
    outcomeText: text,
    finishedAt,
    runner: null,
  } as const;
  return { subject, outcome: "failed", text, row: (tx) => store.update(row.id, finalFields, tx) };
}
