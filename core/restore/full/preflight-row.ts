import { defineStoredJson } from "#core/kernel/stored-json.ts";
import { pluralize } from "#core/kernel/words.ts";
import { type Impact, impact as impactSchema, type PreflightLine, preflightValidMs } from "./contract.ts";
import type { PreflightRecord } from "./store.ts";

const storedImpact = defineStoredJson("the impact of a restore", impactSchema);

export function parsePreflightImpact(row: PreflightRecord): Impact | null {
  return row.impactJson === null ? null : storedImpact.read(row.impactJson);
}

export function computePreflightExpiry(finishedAt: Date): string {
  return new Date(finishedAt.getTime() + preflightValidMs).toISOString();
}

export function formatPreflightSummary(lines: readonly PreflightLine[]): string {
  const countByResult = (result: PreflightLine["result"]) =>
    lines.filter((line) => line.result === result).length;
  return `${countByResult("pass")} passed, ${pluralize(countByResult("warning"), "warning")}, ${pluralize(countByResult("block"), "blocker")}`;
}
