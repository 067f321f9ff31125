import { formatUtcTimestamp } from "#core/kernel/text/time-text.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import type { AlertFinding, ConditionContext } from "./condition.ts";
import { createLinkAction } from "./condition-text.ts";

/** Putting the entry back must not end the alert, and a break that can't be repaired must not keep it forever. */
export const chainAlertDays = 30;

export async function findChainBreaks({ sources, nowMs }: ConditionContext): Promise<AlertFinding[]> {
  return (await sources.audit.listChainBreaks())
    .filter(({ foundAt }) => nowMs - Date.parse(foundAt) < chainAlertDays * dayMs)
    .map(({ entry, kind, words, foundAt }) => ({
      key: `audit-chain/${entry}/${kind}`,
      content: {
        severity: "warning",
        title: `A check found the audit log's hash chain broken at entry ${entry}.`,
        detail: `${words} That was at ${formatUtcTimestamp(foundAt)}. Find out who can write to Snapkeep's database. This alert stays for ${chainAlertDays} days, even if the entry is put back.`,
        action: createLinkAction("Audit log", "/audit"),
      },
    }));
}
