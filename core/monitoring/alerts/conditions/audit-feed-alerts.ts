import { formatUtcTimestamp } from "#core/kernel/text/time-text.ts";
import { minuteMs } from "#core/kernel/time/durations.ts";
import type { AlertFinding, ConditionContext } from "./condition.ts";
import { createLinkAction } from "./condition-text.ts";

/** Longer than the restart of a log collector. */
const feedPatienceMs = 15 * minuteMs;

/** Finds receivers of the audit log that have stopped accepting entries. */
export const findAuditFeedProblems = ({ sources, nowMs }: ConditionContext): AlertFinding[] =>
  sources.audit.feeds.listFailures().map(({ name, fault }): AlertFinding => {
    const key = `audit-feed/${name}`;
    if (fault === null || nowMs - Date.parse(fault.since) < feedPatienceMs)
      return { key, content: "as before" };
    const title = `Audit entries since ${formatUtcTimestamp(fault.since)} could not be sent to ${name}.`;
    const detail = `${fault.text} Snapkeep keeps the entries and retries every minute.`;
    return {
      key,
      content: { severity: "warning", title, detail, action: createLinkAction("Audit log", "/audit") },
    };
  });
