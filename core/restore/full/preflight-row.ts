import { countOf } from "#core/kernel/words.ts";
import {
  type Impact,
  impact as impactSchema,
  type PreflightLine,
  preflightLine,
  preflightValidMs,
} from "./contract.ts";
import type { PreflightRecord } from "./store.ts";

export function linesOf(row: PreflightRecord): PreflightLine[] {
  return preflightLine.array().parse(JSON.parse(row.linesJson));
}

export function impactOf(row: PreflightRecord): Impact | null {
  return row.impactJson === null ? null : impactSchema.parse(JSON.parse(row.impactJson));
}

export function validUntil(finishedAt: Date): string {
  return new Date(finishedAt.getTime() + preflightValidMs).toISOString();
}

export function summaryOf(lines: readonly PreflightLine[]): string {
  const number = (result: PreflightLine["result"]) => lines.filter((line) => line.result === result).length;
  return `${number("pass")} passed, ${countOf(number("warning"), "warning")}, ${countOf(number("block"), "blocker")}`;
}
