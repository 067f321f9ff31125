import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import type { AuditSubject } from "#core/platform/audit/index.ts";
import type { JobEnd } from "#core/platform/jobs/index.ts";
import type { PreflightCheckView } from "./contract.ts";
import type { PreflightFindings } from "./preflight/deps.ts";
import type { PreflightRecord, RestoreStore } from "./store.ts";

/** The final row and the audit outcome of a preflight, which are saved together. */
export function buildPreflightEnd(
  { store, clock }: { store: RestoreStore; clock: Clock },
  row: PreflightRecord,
  data: Partial<PreflightFindings> & { failureText?: string },
  subject: AuditSubject,
): JobEnd {
  const { lines = [], impact = null, liveIndex = null, comparisonId = null, failureText = null } = data;
  const ended = {
    state: failureText === null ? "ready" : "failed",
    finishedAt: new Date(clock.nowMs()),
    serversJson: JSON.stringify(data.servers ?? []),
    linesJson: JSON.stringify(lines),
    impactJson: impact === null ? null : JSON.stringify(impact),
    liveIndex: liveIndex === null ? null : BigInt(liveIndex),
    comparisonId,
    failureText,
    runner: null,
  } as const;
  return {
    subject,
    outcome: failureText === null ? "ok" : "failed",
    text: failureText ?? formatPreflightSummary(lines),
    row: (tx) => store.updatePreflight(row.id, ended, tx),
  };
}

function formatPreflightSummary(lines: readonly PreflightCheckView[]): string {
  const countByResult = (result: PreflightCheckView["result"]) =>
    lines.filter((line) => line.result === result).length;
  return `${countByResult("pass")} passed, ${formatCountWithNoun(countByResult("warning"), "warning")}, ${formatCountWithNoun(countByResult("block"), "blocker")}`;
}
