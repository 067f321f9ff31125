import type { Logger } from "#core/kernel/logger.ts";
import { createRounds } from "#core/kernel/rounds.ts";
import type { TicketService } from "#core/platform/access/index.ts";
import type { AuditService } from "#core/platform/audit/index.ts";

const sweepEveryMs = 3_600_000;
const neverUsed = "The link was not used.";

/** Ensures that every intent in the audit log gets an outcome. */
export function createOpenActs(deps: { audit: AuditService; tickets: TicketService; log: Logger }) {
  const { audit, tickets, log } = deps;

  /** An unused ticket has an intent entry. It gets its outcome a day later. */
  async function sweep(): Promise<void> {
    const unused = new Set((await tickets.sweep()).map((ticket) => ticket.correlationId));
    // Also without tickets: each search starts where the last one ended, so that none has to read months of entries.
    for (const act of await audit.openActs()) {
      if (unused.has(act.correlationId)) await audit.write(act, "failed", neverUsed);
    }
  }

  const rounds = createRounds(sweep, {
    name: "unused links",
    firstAfterMs: 0,
    everyMs: sweepEveryMs,
    log,
    failure: "the ticket sweep failed",
  });

  return {
    /**
     * Call it at the start, after updating interrupted rows. The remaining open entries belong to interrupted actions.
     * @param goingOn correlation IDs of resumed actions
     * @returns the number of closed entries
     */
    async settle(goingOn: ReadonlySet<string>): Promise<number> {
      const { open, late } = await tickets.unused();
      const cutOff = (await audit.openActs()).filter(
        ({ correlationId }) => !open.has(correlationId) && !goingOn.has(correlationId),
      );
      for (const act of cutOff)
        if (late.has(act.correlationId)) await audit.write(act, "failed", neverUsed);
        else await audit.write(act, "unknown", "Snapkeep stopped before this finished.");
      return cutOff.length;
    },
    start: rounds.start,
    stop: rounds.stop,
  };
}
