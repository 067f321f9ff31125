import type { Logger } from "#core/kernel/logger.ts";
import { createRounds } from "#core/kernel/rounds.ts";
import type { AuditService } from "#core/platform/audit/index.ts";

const firstAfterMs = 5_000;
const everyMs = 3_600_000;

/**
 * Checks the audit log's chain soon after the start and every hour, so that the page always has a result and the output
 * reports a broken log. Also moves old segments to archive files.
 */
export function createAuditChainWorker(deps: { audit: AuditService; keepDays: number | null; log: Logger }) {
  const { audit, keepDays, log } = deps;

  async function verifyAndArchive(): Promise<void> {
    const { broken, readError } = await audit.verify();
    if (broken !== null) {
      log.error(
        { entry: broken.entry, kind: broken.kind, words: broken.words },
        "audit log hash chain is broken",
      );
      return;
    }
    // Rounds that keep failing raise an alert.
    if (readError !== null) throw new Error(readError);
    if (keepDays === null) return;
    const report = await audit.archive(keepDays);
    if (report.archived.length > 0) log.info({ report }, "old audit log entries archived");
  }

  return createRounds(verifyAndArchive, {
    name: "audit chain",
    everyMs,
    firstAfterMs,
    log,
    failure: "audit log could not be verified",
  });
}
