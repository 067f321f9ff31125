import type { Logger } from "#core/kernel/logger.ts";
import { createRounds } from "#core/kernel/rounds.ts";
import type { PartialRestoreCounts } from "../contract.ts";
import { computeValuesExpiryMs } from "../rows.ts";
import { countResults } from "../writing/run.ts";
import { type ReplacePlansDeps, replaceUnusedPlans } from "./replace-plans.ts";
import { type ItemResultName, loadPlanResults } from "./results.ts";

const sweepEveryMs = 600_000;

/** Deletes expired values and replaced plans. Files without a row stay. */
export function createPlanCleanup(deps: ReplacePlansDeps & { log: Logger }) {
  const { store, files, clock, log } = deps;

  async function deleteExpiredPlanValues(): Promise<void> {
    const rows = await store.findAll(await files.listIdsWithValues());
    const expiredRows = rows.filter(
      (row) =>
        computeValuesExpiryMs(row) <= clock.nowMs() && row.state !== "applying" && row.state !== "undoing",
    );
    for (const { id } of expiredRows) await files.removeValues(id);
    if (expiredRows.length > 0)
      log.info({ recoveries: expiredRows.length }, "saved values of old partial restores deleted");
  }

  async function cleanUp(): Promise<void> {
    await deleteExpiredPlanValues();
    await replaceUnusedPlans(deps);
  }

  const rounds = createRounds(cleanUp, {
    name: "plan cleanup",
    firstAfterMs: 0,
    everyMs: sweepEveryMs,
    log,
    failure: "cleanup of partial restores failed",
  });

  return {
    /** Counts the results on disk. A sent request without a result is unknown. */
    async countStoredResults(id: string, planned: PartialRestoreCounts): Promise<PartialRestoreCounts> {
      const { byItem, open } = await loadPlanResults(files, id);
      const results = new Map<number, { result: ItemResultName }>(byItem);
      for (const n of open) results.set(n, { result: "unknown" });
      return countResults(planned, results.values());
    },
    replaceUnusedPlans: () => replaceUnusedPlans(deps),
    start: rounds.start,
    stop: rounds.stop,
  };
}
export type PlanCleanup = ReturnType<typeof createPlanCleanup>;
