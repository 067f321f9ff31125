import type { Logger } from "#core/kernel/logger.ts";
import type { AuditService } from "#core/platform/audit/index.ts";

const firstAfterMs = 5_000;
const everyMs = 3_600_000;

/**
 * Checks the audit log's chain soon after the start and every hour, so that the page always has a result and the output
 * reports a broken log. Also moves old segments to archive files.
 */
export function createChainWatch(deps: { audit: AuditService; keepDays: number | null; log: Logger }) {
  const { audit, keepDays, log } = deps;
  let timer: NodeJS.Timeout | null = null;
  let round: Promise<unknown> = Promise.resolve();

  async function verifyAndArchive(): Promise<void> {
    const { broken } = await audit.verify();
    if (broken !== null) {
      log.error(
        { entry: broken.entry, kind: broken.kind, words: broken.words },
        "audit log hash chain is broken",
      );
      return;
    }
    if (keepDays === null) return;
    const report = await audit.archive(keepDays);
    if (report.archived.length > 0) log.info({ report }, "old audit log entries archived");
  }

  function next(afterMs: number): void {
    timer = setTimeout(() => {
      round = verifyAndArchive().catch((error: unknown) =>
        log.warn({ err: error }, "audit log could not be verified"),
      );
      next(everyMs);
    }, afterMs);
    timer.unref();
  }

  return {
    start: () => next(firstAfterMs),
    async stop(): Promise<void> {
      if (timer !== null) clearTimeout(timer);
      timer = null;
      await round;
    },
  };
}
