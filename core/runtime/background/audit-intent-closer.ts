import type { Logger } from "#core/kernel/logger.ts";
import { createRounds } from "#core/kernel/rounds.ts";
import type { TicketService } from "#core/platform/access/index.ts";
import type { AuditService } from "#core/platform/audit/index.ts";

const sweepEveryMs = 3_600_000;
const neverUsed = "The link was not used.";

/**
 * An intent is the audit entry that is written before an action. It is open until a second entry has the outcome.
 * This writes the outcomes that no action will write: those of unused links, and of actions that a crash interrupted.
 */
export function createAuditIntentCloser(deps: { audit: AuditService; tickets: TicketService; log: Logger }) {
  const { audit, tickets, log } = deps;

  /** A ticket is the link of an upload or a download. An unused one gets its outcome a day after it has expired. */
  async function failIntentsOfExpiredTickets(): Promise<void> {
    const unused = new Set((await tickets.sweep()).map((ticket) => ticket.correlationId));
    // Searches even if no ticket is unused. Each search starts where the last one ended, so regular ones stay short.
    for (const intent of await audit.listOpenIntents()) {
      if (unused.has(intent.correlationId)) await audit.write(intent, "failed", neverUsed);
    }
  }

  const rounds = createRounds(failIntentsOfExpiredTickets, {
    name: "unused links",
    firstAfterMs: 0,
    everyMs: sweepEveryMs,
    log,
    failure: "the ticket sweep failed",
  });

  return {
    /**
     * Call it at the start, after updating interrupted rows. The remaining open entries belong to interrupted actions.
     * @param resumed correlation IDs of resumed actions
     * @returns the number of closed entries
     */
    async closeInterrupted(resumed: ReadonlySet<string>): Promise<number> {
      const { open: validTickets, late: expiredTickets } = await tickets.listUnusedCorrelationIds();
      const interrupted = (await audit.listOpenIntents()).filter(
        ({ correlationId }) => !validTickets.has(correlationId) && !resumed.has(correlationId),
      );
      for (const intent of interrupted)
        if (expiredTickets.has(intent.correlationId)) await audit.write(intent, "failed", neverUsed);
        else await audit.write(intent, "unknown", "Snapkeep stopped before this finished.");
      return interrupted.length;
    },
    start: rounds.start,
    stop: rounds.stop,
  };
}
