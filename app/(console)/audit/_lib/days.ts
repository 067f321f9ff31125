import type { Times } from "#app/_ui/text/times.ts";
import type { AuditRow } from "#core/platform/audit/contract.ts";

type AuditDay = { day: string; rows: AuditRow[] };

/** Groups rows by day and keeps their order. */
export function groupAuditRowsByDay(rows: readonly AuditRow[], times: Times): AuditDay[] {
  const days: AuditDay[] = [];
  for (const row of rows) {
    const day = times.dayKey(row.at);
    const last = days.at(-1);
    if (last !== undefined && last.day === day) last.rows.push(row);
    else days.push({ day, rows: [row] });
  }
  return days;
}
