import type { Database } from "#core/engine/db/index.ts";
import { toScopeKey } from "#core/kernel/operations/scope.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import { listRevertedFolders, planKeptDays, planReplacedAfterMs, replacedPlanText } from "../names.ts";
import { noUnrestoredItems } from "../outcome/missing.ts";
import { parseSelections, parseStoredPlanFacts, toFactsJson } from "../rows.ts";
import type { PartialRestoreRecord, PartialRestoreStore } from "../store.ts";
import { noCounts } from "../writing/run.ts";
import type { PartialRestoreFiles } from "./files.ts";

export type ReplacePlansDeps = {
  db: Database;
  store: PartialRestoreStore;
  files: PartialRestoreFiles;
  clock: Clock;
};

/**
 * Ends the unused plans of reverts whose caller has a newer one for the same folder, and deletes their files. Otherwise,
 * a job that checks for drift would store a day of plans.
 */
export async function replaceUnusedPlans({ db, store, files, clock }: ReplacePlansDeps): Promise<void> {
  const nowMs = clock.nowMs();
  const reverts = await store.listRevertsPlannedSince(new Date(nowMs - planKeptDays * dayMs));
  const oldPlans = [...Map.groupBy(reverts, toCallerAndFolderKey).values()]
    .flatMap((plans) => plans.slice(0, -1))
    .filter(
      ({ state, plannedAt }) => state === "planned" && plannedAt.getTime() + planReplacedAfterMs <= nowMs,
    );
  for (const plan of oldPlans) {
    const isReplaced = await db.transaction(
      async (tx) =>
        (await store.loadRequests([plan.id]))(plan.id) === null &&
        store.updateIf(plan.id, ["planned"], toReplacedColumns(plan), tx),
    );
    if (isReplaced) await files.remove(plan.id);
  }
}

/** Tokens can have the same name and creator. */
function toCallerAndFolderKey(plan: PartialRestoreRecord): string {
  const callerId = parseStoredPlanFacts(plan).folderCaller?.id;
  const folders = listRevertedFolders(parseSelections(plan));
  return JSON.stringify([
    plan.byUserId,
    plan.byName,
    callerId,
    toScopeKey(plan),
    folders.join("\n") || plan.id,
  ]);
}

/** The row then looks like that of any plan that could not be created. */
function toReplacedColumns(plan: PartialRestoreRecord) {
  const countsJson = toFactsJson({
    ...parseStoredPlanFacts(plan),
    counts: noCounts,
    notes: [],
    missing: noUnrestoredItems,
    warnings: [],
    changes: null,
    revert: null,
    fixedFailureText: replacedPlanText,
  });
  return { state: "failed", outcomeText: replacedPlanText, countsJson } as const;
}
