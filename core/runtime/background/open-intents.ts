import type { Logger } from "#core/kernel/logger.ts";
import { createRounds } from "#core/kernel/rounds.ts";
import type { TicketService } from "#core/platform/access/index.ts";
import type { AuditService } from "#core/platform/audit/index.ts";

const sweepEveryMs = 3_600_000;
const neverUsed = "The link was not used.";

/** Ensures that every intent in the audit log gets an outcome. */
export function createOpenIntents(deps: { audit: AuditService; tickets: TicketService; log: Logger }) {
  const { audit, tickets, log } = deps;

  /** An unused ticket has an intent entry. It gets its outcome a day later. */
  async function sweep(): Promise<void> {
    const unused = new Set((await tickets.sweep()).map((ticket) => ticket.correlationId));
    // Also without tickets: each search starts where the last one ended, so that none has to read months of entries.
    for (const intent of await audit.openIntents()) {
      if (unused.has(intent.correlationId)) await audit.write(intent, "failed", neverUsed);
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
     * @param resumed correlation IDs of resumed actions
     * @returns the number of closed entries
     */
    async settle(resumed: ReadonlySet<string>): Promise<number> {
      const { open, late } = await tickets.unused();
      const interrupted = (await audit.openIntents()).filter(
        ({ correlationId }) => !open.has(correlationId) && !resumed.has(correlationId),
      );
      for (const intent of interrupted)
        if (late.has(intent.correlationId)) await audit.write(intent, "failed", neverUsed);
        else await audit.write(intent, "unknown", "Snapkeep stopped before this finished.");
      return interrupted.length;
    },
    start: rounds.start,
    stop: rounds.stop,
  };
}
