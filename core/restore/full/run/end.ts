import type { SendArchiveOutcome } from "#core/engine/consul/index.ts";
import { formatStoredLabel, redactHiddenOrigin } from "#core/inspect/origin/index.ts";
import { describeOriginSource } from "#core/inspect/origin/names.ts";
import { createJobOutcomeWriter } from "#core/platform/jobs/index.ts";
import { findUnacceptedWarnings, formatWarningWithName } from "../preflight/check-result.ts";
import { parseRestoreOrigin } from "../stored-origin.ts";
import type { RestoreRunDeps, RunningRestore } from "./deps.ts";
import { mergeDoubtsIntoVerdictJson, parseRestoreDoubts } from "./doubts.ts";
import {
  auditOutcomesByState,
  parseAcceptedWarningNames,
  wasAlreadyProvenUnchanged,
} from "./outcome-text.ts";

type Deps = Pick<RestoreRunDeps, "db" | "store" | "snapshots" | "audit" | "clock" | "log" | "watchMs">;

/**
 * Writes the outcome of a restore with its audit entry. After a success, the monitoring starts.
 * @throws only when Snapkeep stops. The next start continues with the row.
 */
export async function endRestore(
  deps: Deps,
  restoring: RunningRestore,
  outcome: SendArchiveOutcome,
): Promise<void> {
  const { row, job, subject } = restoring;
  const { progress } = job;
  const nowMs = deps.clock.nowMs();
  // A later comparison doesn't change the end time or restart the monitoring.
  const finishedAt = row.finishedAt ?? new Date(nowMs);
  const watchUntil = new Date(finishedAt.getTime() + deps.watchMs);
  const isWatched = outcome.state === "succeeded" && watchUntil.getTime() > nowMs;
  const phase = isWatched ? "watching" : "done";
  const finalFields = {
    state: outcome.state,
    phase,
    // If an earlier comparison proved that nothing was replaced, the row keeps that text. The audit log gets the new one.
    ...(wasAlreadyProvenUnchanged(row) && outcome.state === "failed" ? {} : { outcomeText: outcome.text }),
    ...(outcome.consulStatus === null ? {} : { consulStatus: outcome.consulStatus }),
    ...(progress.bytesSent === 0 ? {} : { bytesSent: BigInt(progress.bytesSent) }),
    finishedAt,
    watchUntil: isWatched ? watchUntil : null,
    ...(isWatched ? {} : { runner: null }),
  } as const;
  const saveEnd = createJobOutcomeWriter(deps);
  await job.saveWithRetries(async () => {
    const text = `${describeDataSource(row)}${outcome.text}${await loadUnacceptedWarningsText(deps, row)}`;
    const doubts =
      finalFields.outcomeText === undefined ? {} : await buildOtherServersFlagUpdate(deps, row.id, outcome);
    const previousPhase = progress.phase;
    // Set before the row, because readers of the row ask for this state immediately. Reverted if the write fails.
    progress.phase = phase;
    const written = saveEnd({
      subject,
      outcome: auditOutcomesByState[outcome.state],
      text,
      row: async (tx) => {
        await deps.store.update(row.id, { ...finalFields, ...doubts }, tx);
        if (outcome.state === "succeeded")
          await deps.snapshots.setRestored(row.snapshotId, row.id, finishedAt, tx);
      },
    });
    await written.catch((error: unknown) => {
      progress.phase = previousPhase;
      throw error;
    });
  });
  progress.isEnded = true;
  deps.log.info({ restoreId: row.id, state: outcome.state, status: outcome.consulStatus }, "restore ended");
}

/** Stores the reason beside a new outcome's text, so that later versions can reword that text. */
async function buildOtherServersFlagUpdate({ store }: Deps, id: string, { reason }: SendArchiveOutcome) {
  const row = await store.find(id);
  if (row === null) return {};
  const hasMetOtherServers = reason === "other_servers";
  const isChanged = hasMetOtherServers !== (parseRestoreDoubts(row).hasMetOtherServers ?? false);
  return isChanged ? mergeDoubtsIntoVerdictJson(row, { hasMetOtherServers }) : {};
}

/**
 * For the target's audit log, whose readers may have no role in a connected source. Its own entry, `restore.send`, names
 * both datacenters.
 */
function describeDataSource(row: RunningRestore["row"]): string {
  const origin = parseRestoreOrigin(row);
  if (origin === null || origin.kind === "same") return "";
  return `The data is from ${describeOriginSource(redactHiddenOrigin(origin, []), formatStoredLabel)}. `;
}

/** The warnings that the caller didn't have to accept, for the audit log. Empty if there are none. */
async function loadUnacceptedWarningsText({ store }: Deps, row: RunningRestore["row"]): Promise<string> {
  const warnings = findUnacceptedWarnings(
    await store.readPreflightChecksOrEmpty(row),
    parseAcceptedWarningNames(row),
  );
  return warnings.length === 0
    ? ""
    : ` Warnings that weren't accepted: ${warnings.map(formatWarningWithName).join("; ")}.`;
}
