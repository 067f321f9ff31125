import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import type { ArchiveOutline } from "#core/engine/archive/changes/index.ts";
import type { Origin } from "#core/inspect/origin/contract.ts";
import { createConflictError, nullIfNotFound } from "#core/kernel/errors.ts";
import { isSameScope } from "#core/kernel/operations/scope.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import {
  type PreflightCheckName,
  type PreflightCheckView,
  preflightValidMs,
  type WithoutSafety,
} from "./contract.ts";
import { createMissingAcceptanceError, findStoppingWarnings } from "./preflight/acceptance.ts";
import { type PreflightCheckResult, parsePreflightChecks, wasAccepted } from "./preflight/check-result.ts";
import type { PreflightContext, PreflightTarget } from "./preflight/deps.ts";
import { parsePreflightImpact } from "./preflight/impact.ts";
import { findOriginInChecks } from "./preflight/origin-check.ts";
import type { createPreflightChecks } from "./preflight/preflight.ts";
import type { PreflightRecord, RestoreStore } from "./store.ts";
import { checkMaySkipSafety } from "./without-safety.ts";

/** What a restore takes over from its preflight. */
export type PreflightBinding = {
  liveIndex: bigint | null;
  accepted: PreflightCheckName[];
  withoutSafety: WithoutSafety;
  origin: Origin | null;
};

/** Binds a restore to its preflight: whether it can use the result, and what has changed since. */
export function createPreflightBinding(deps: {
  store: RestoreStore;
  checks: ReturnType<typeof createPreflightChecks>;
  snapshots: SnapshotService;
  clusters: ClusterService;
  clock: Clock;
  loadRecord: (id: string) => Promise<PreflightRecord>;
}) {
  const { store, checks, clusters, clock, loadRecord } = deps;

  /** @returns null if the preflight is still valid: no restore has been sent since, and the cluster is the same. */
  async function findChangeSincePreflight(preflight: PreflightRecord): Promise<string | null> {
    const cluster = await clusters.get(preflight.clusterId).catch(nullIfNotFound);
    if (cluster === null) return "The cluster was removed.";
    if (Date.parse(cluster.updatedAt) !== preflight.clusterUpdatedAt?.getTime())
      return "The cluster settings have changed since the preflight.";
    const isRestored = (await store.countRestoresSentSince(preflight, preflight.sendsBefore)) > 0;
    return isRestored ? `${preflight.datacenter} has been restored since the preflight.` : null;
  }

  /**
   * @param preflightId the preflight with the accepted warnings; null: only blockers count, for a rollback.
   * @returns new problems since then. A warning with another reason or a larger extent counts as new.
   */
  async function selectNewProblems(
    lines: readonly PreflightCheckResult[],
    preflightId: string | null,
  ): Promise<PreflightCheckView[]> {
    const blockers = lines.filter(({ result }) => result === "block");
    if (preflightId === null) return blockers;
    const earlierLines = parsePreflightChecks(await loadRecord(preflightId));
    return [
      ...blockers,
      ...lines.filter((line) => line.result === "warning" && !wasAccepted(line, earlierLines)),
    ];
  }

  return {
    /**
     * Checks that a restore can use the preflight: the same snapshot and target, recent, without a blocker, and with
     * the required warnings accepted.
     * @throws AppError `conflict` or `invalid_input`, with the reason.
     */
    async validatePreflightForRestore(
      request: {
        preflightId: string;
        snapshotId: string;
        clusterId: string;
        datacenter: string;
        accepted: readonly PreflightCheckName[];
        strict: boolean;
        /** `assertNewTokenInSnapshot` refuses one that the snapshot lacks. */
        tokenAfter?: string;
      },
      archiveSha256: string,
    ): Promise<PreflightBinding> {
      const preflight = await loadRecord(request.preflightId);
      const isSameRestore =
        preflight.snapshotId === request.snapshotId &&
        isSameScope(preflight, request) &&
        preflight.archiveSha256 === archiveSha256;
      if (!isSameRestore)
        throw createConflictError("This preflight is for another snapshot or target. Run the checks again.");
      if (preflight.state !== "ready" || preflight.finishedAt === null)
        throw createConflictError("The preflight hasn't finished successfully. Run the checks again.");
      const started = await store.findStarted({ preflightId: preflight.id }, ["succeeded", "unknown"]);
      if (started !== null)
        throw createConflictError(
          `${started.byName} has already started this restore. See ${started.id} for its result.`,
        );
      const change = await findChangeSincePreflight(preflight);
      if (change !== null) throw createConflictError(`${change} Run the checks again.`);
      const ageMs = clock.nowMs() - preflight.finishedAt.getTime();
      // If the clock was set back, a preflight would look recent forever. So one from the future counts as outdated,
      // too.
      if (ageMs > preflightValidMs || ageMs < -60_000)
        throw createConflictError("The preflight is out of date. Run the checks again.");
      const lines = parsePreflightChecks(preflight);
      const blockers = lines.filter(({ result }) => result === "block");
      if (blockers.length > 0)
        throw createConflictError(
          `Blockers can't be overridden: ${blockers.map(({ title }) => title).join("; ")}.`,
        );
      const warnings = lines.filter(({ result }) => result === "warning");
      const missing = findStoppingWarnings(lines, {
        accepted: request.accepted,
        isStrict: request.strict,
        isTargetEmpty: parsePreflightImpact(preflight)?.isTargetEmpty === true,
        hasTokenAfter: Boolean(request.tokenAfter),
      });
      if (missing.length > 0) throw createMissingAcceptanceError(missing);
      const accepted = warnings.map(({ name }) => name).filter((name) => request.accepted.includes(name));
      const withoutSafety = await checkMaySkipSafety(deps, preflight, lines);
      return { liveIndex: preflight.liveIndex, accepted, withoutSafety, origin: findOriginInChecks(lines) };
    },

    findChangeSincePreflight,

    /** Checks the target again before the safety snapshot. */
    recheckForNewProblems: async (
      target: PreflightTarget,
      preflightId: string | null,
      token: string | undefined,
    ) => selectNewProblems(await checks.repeatQuickChecks(target, token), preflightId),

    /** Checks again whether the servers can load the snapshot, once the safety snapshot can tell their version. */
    recheckLoadable: async (
      target: PreflightTarget,
      preflightId: string | null,
      context: Pick<PreflightContext, "token" | "signal">,
      safetyOutline: ArchiveOutline | undefined,
    ) => selectNewProblems(await checks.checkLoadable(target, context, safetyOutline), preflightId),
  };
}
