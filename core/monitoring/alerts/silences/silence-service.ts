import type { Tx } from "#core/engine/db/index.ts";
import { createConflictError, createFieldError, createNotFoundError } from "#core/kernel/errors.ts";
import { newSilenceId } from "#core/kernel/ids.ts";
import type { CallerRoles } from "#core/kernel/operations/operation.ts";
import { everywhere } from "#core/kernel/operations/scope.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type { SeenClock } from "#core/kernel/time/clock.ts";
import { dayMs, minuteMs } from "#core/kernel/time/durations.ts";
import { isPartlyInReach } from "#core/platform/access/contract.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import type { SystemStatus } from "../conditions/system-status.ts";
import { silenceLimits } from "../names.ts";
import type { AlertStore } from "../store.ts";
import { createAlertVisibilityFilter, getViewerReach } from "../visibility.ts";
import { describeSilenceScopes, getSilenceState, type Silence, type SilenceScope } from "./silence.ts";
import type { CreateSilenceInput, SilenceView } from "./silence-contract.ts";

export type SilenceService = ReturnType<typeof createSilenceService>;

const createInvalidStartError = (userMessage: string) => createFieldError("startsAt", userMessage);

/** The active and planned silences. After its end, a silence is only in the audit log. */
export function createSilenceService(deps: {
  store: AlertStore;
  clusters: Pick<ClusterService, "get">;
  facts: () => Promise<SystemStatus>;
  clock: SeenClock;
}) {
  const { store, clock } = deps;
  const listCurrentSilences = async (tx?: Tx): Promise<Silence[]> =>
    (await store.listSilences(tx)).filter((silence) => getSilenceState(silence, clock) !== "ended");

  async function requireSilence(id: string, tx?: Tx): Promise<Silence> {
    const silence = (await listCurrentSilences(tx)).find((candidate) => candidate.id === id);
    if (silence === undefined) throw createNotFoundError("silence");
    return silence;
  }

  /** Leaves out alerts that were resolved a moment ago, so that the rest of their group is silenced. */
  async function readAlertScopes(
    ids: ReadonlySet<string>,
    viewer: CallerRoles | null,
  ): Promise<SilenceScope[]> {
    const open = (await store.listOpenAlerts())
      .filter(({ id }) => ids.has(id))
      .filter(createAlertVisibilityFilter(viewer));
    if (open.length === 0) throw createNotFoundError("open alert");
    return open.map(({ clusterId, clusterName, datacenter, key, condition, severity }) => ({
      clusterId,
      clusterName,
      datacenter,
      alert: { key, condition, severity },
    }));
  }

  return {
    requireSilence,

    async list(viewer: CallerRoles | null): Promise<SilenceView[]> {
      const reach = getViewerReach(viewer, "snapshot.read");
      const isScopeVisible = ({ alert, ...scope }: SilenceScope): boolean =>
        alert === undefined
          ? scope.clusterId === null || isPartlyInReach(reach, scope)
          : createAlertVisibilityFilter(viewer)({ ...scope, ...alert });
      return (await listCurrentSilences())
        .map((silence) => ({ ...silence, scopes: silence.scopes.filter(isScopeVisible) }))
        .filter(({ scopes }) => scopes.length > 0)
        .sort((a, b) => a.startsMs - b.startsMs)
        .map((silence) => ({
          ...silence,
          ...toSilenceTimes(silence),
          state: getSilenceState(silence, clock) === "planned" ? "planned" : "active",
          scope: describeSilenceScopes(silence.scopes),
          places: silence.scopes.map((scope) => ({ ...scope, condition: scope.alert?.condition ?? null })),
        }));
    },

    async resolveScopes(input: CreateSilenceInput, viewer: CallerRoles | null): Promise<SilenceScope[]> {
      const { alerts, clusterId = null, datacenter } = input;
      if (alerts !== undefined) return readAlertScopes(new Set(alerts), viewer);
      if (clusterId === null) return [{ ...everywhere, clusterName: "" }];
      return [{ clusterId, clusterName: (await deps.clusters.get(clusterId)).name, datacenter }];
    },

    /** A misspelled name would silence nothing. @throws AppError `not_found` */
    async assertDatacenterExists({ clusterId, datacenter }: CreateSilenceInput): Promise<void> {
      if (datacenter === null) return;
      const { datacenters } = await deps.facts();
      if (
        !datacenters.some(
          (candidate) => candidate.clusterId === clusterId && candidate.datacenter === datacenter,
        )
      )
        throw createNotFoundError("datacenter");
    },

    /** A silence that isn't stored yet. A start in the past doesn't move its end. */
    buildDraft(
      { startsAt, minutes, reason }: CreateSilenceInput,
      scopes: SilenceScope[],
      byName: string,
    ): Silence {
      const nowMs = clock.nowMs();
      const startsMs = startsAt === undefined ? nowMs : Date.parse(startsAt);
      const endsMs = startsMs + minutes * minuteMs;
      if (endsMs <= nowMs)
        throw createInvalidStartError("This silence would already be over. Enter a later start.");
      if (startsMs > nowMs + silenceLimits.daysAhead * dayMs)
        throw createInvalidStartError(
          `A silence can start at most ${silenceLimits.daysAhead} days from now.`,
        );
      const times = { startsMs: Math.max(startsMs, nowMs), endsMs, clockOffsetMs: nowMs - clock.seenMs() };
      return { id: newSilenceId(), scopes, reason, byName, ...times };
    },

    async add(silence: Silence, tx: Tx): Promise<void> {
      const others = await listCurrentSilences(tx);
      if (others.length >= silenceLimits.atOnce)
        throw createConflictError(
          `At most ${formatCountWithNoun(silenceLimits.atOnce, "silence")} can be active or planned. End one first.`,
        );
      await store.putSilences([...others, silence], tx);
    },

    async end(id: string, tx: Tx): Promise<Silence> {
      const ended = await requireSilence(id, tx);
      const others = (await listCurrentSilences(tx)).filter((other) => other.id !== id);
      await store.putSilences(others, tx);
      return ended;
    },
  };
}

export const toSilenceTimes = ({ startsMs, endsMs }: Silence) => ({
  startsAt: new Date(startsMs).toISOString(),
  endsAt: new Date(endsMs).toISOString(),
});
