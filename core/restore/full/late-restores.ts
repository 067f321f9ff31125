import { nullIfExpected, toAppError } from "#core/kernel/errors.ts";
import { newCorrelationId } from "#core/kernel/ids.ts";
import { createRounds } from "#core/kernel/rounds.ts";
import { minuteMs } from "#core/kernel/time/durations.ts";
import { takeSnapshotAndCompare, verdictDataTexts } from "#core/restore/verdict/index.ts";
import type { RestoreJobs } from "./jobs.ts";
import { wereClusterAddressesReplaced } from "./other-consul.ts";
import type { createRestoreJobPreparer } from "./preparations.ts";
import { isComparedEachMinute } from "./rows.ts";
import { buildComparisonInput } from "./run/comparison-input.ts";
import { lostSecrets, type RestoreRunDeps, type RestoreSecrets } from "./run/deps.ts";
import { mayBeAppliedAfter, mayServersDiffer, toComparedOutcome } from "./run/outcome-text.ts";
import { createVerificationSnapshotTaker } from "./run/sides.ts";
import type { RestoreRecord } from "./store.ts";
import { createRestoreSubject } from "./system-subject.ts";

type Deps = RestoreRunDeps &
  Pick<ReturnType<typeof createRestoreJobPreparer>, "prepareRepeatedComparison"> & { jobs: RestoreJobs };

/**
 * Follows the restores whose whole archive was sent without a response from Consul. Their state stays `unknown` during
 * these comparisons, so they block nothing. Once there is a result to save, the usual repeated comparison saves it.
 */
export function createLateRestoreChecks(deps: Deps) {
  const { store, clusters, jobs, clock, log, db, audit } = deps;
  const rounds = createRounds(compareUnansweredRestores, {
    name: "late restores",
    everyMs: minuteMs,
    log,
    failure: "unanswered restores could not be compared",
  });

  async function compareUnansweredRestores(): Promise<void> {
    for (const id of jobs.lateSecrets.keys()) {
      const row = await store.find(id);
      if (jobs.get(id) === null && (row === null || !(await isFollowed(row)))) jobs.lateSecrets.delete(id);
    }
    for (const row of await store.listUnknown()) {
      if (!(await isFollowed(row))) continue;
      if ((await store.countBusyRestores(row.clusterId ?? "", row.datacenter)) > 0) continue;
      const secrets = jobs.lateSecrets.get(row.id) ?? lostSecrets;
      // A restore that has started in the meantime refuses the repeated comparison.
      if (await hasResultToSave(row, secrets))
        await startRepeatedComparison(row, secrets).catch(nullIfExpected);
    }
  }

  const isFollowed = async (row: RestoreRecord): Promise<boolean> =>
    isComparedEachMinute(row, {
      sentLater: await store.findLaterRestoreKind(row),
      isOtherConsul: await wereClusterAddressesReplaced(clusters, row),
      nowMs: clock.nowMs(),
    });

  async function hasResultToSave(row: RestoreRecord, secrets: RestoreSecrets): Promise<boolean> {
    const fresh = createVerificationSnapshotTaker(deps, row, `late-${row.id}`);
    const question = await buildComparisonInput(deps, { row, secrets }, fresh);
    const result = await takeSnapshotAndCompare(question, clock, rounds.signal)
      .catch(toAppError)
      .finally(fresh.discard);
    rounds.signal.throwIfAborted();
    if (result instanceof Error) {
      log.info({ err: result, restoreId: row.id }, "unanswered restore could not be compared");
      // The last verdict may no longer be true: a restore can remove the token.
      return result.reason === "other_servers" || row.verdict !== null;
    }
    const at = new Date(clock.nowMs());
    const text = `Compared again: ${row.datacenter} has ${verdictDataTexts[result.verdict]}.`;
    await store.addEvent({ restoreId: row.id, at, kind: "log", text });
    const isRestored = toComparedOutcome(row, result, at).state === "succeeded";
    return isRestored || row.verdict === null || mayServersDiffer(row, result) || !mayBeAppliedAfter(row, at);
  }

  async function startRepeatedComparison(row: RestoreRecord, secrets: RestoreSecrets): Promise<void> {
    const correlationId = newCorrelationId();
    const subject = createRestoreSubject(row, { action: "restore.check", by: "snapkeep", correlationId });
    const { start } = await db.transaction(async (tx) => {
      const prepared = await deps.prepareRepeatedComparison(row.id, secrets, tx);
      await audit.write(subject, "intent", null, tx);
      return prepared;
    });
    start(subject);
  }

  return { compareUnansweredRestores, start: rounds.start, stop: rounds.stop };
}
