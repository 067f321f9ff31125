import { type CopyStore, type DestinationRecord, isOnHold } from "#core/backup/destinations/index.ts";
import type { SharedLoss } from "#core/backup/destinations/names.ts";
import type { Tx } from "#core/engine/db/index.ts";
import { type Datacenter, pickScope, toScopeKey } from "#core/kernel/operations/scope.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import type { NotNeededMark, Safeguard } from "./contract.ts";
import type { SafeguardName } from "./names.ts";
import { type Protection, type ProtectionSettings, resolveProtection } from "./protection.ts";
import { judgeSafeguards, type SafeguardActivity } from "./safeguards.ts";
import type { ProtectionStore } from "./store.ts";

export type ProtectionService = ReturnType<typeof createProtectionService>;
type Status = Datacenter & Pick<SafeguardActivity, "lastGood" | "lastProven" | "objectiveMinutes">;

/** The five safeguards of datacenters, and the marks of those that aren't needed. */
export function createProtectionService(deps: {
  store: ProtectionStore;
  readSettings: () => Promise<ProtectionSettings>;
  copyStore: Pick<CopyStore, "listDestinations">;
  detectSharedLoss: (destination: DestinationRecord) => Promise<SharedLoss | null>;
  clock: Clock;
}) {
  const { store, copyStore, detectSharedLoss, clock } = deps;

  /** Copies in a destination on hold don't count, nor do those of a datacenter that no longer gets any. */
  async function readLatestOffHostCopies(
    wanted: readonly { status: Status; protection: Protection | null }[],
    now: Date,
  ) {
    const destinations = await copyStore.listDestinations();
    const lost = await Promise.all(destinations.map(detectSharedLoss));
    const offHost = destinations.filter((_, at) => lost[at] === null);
    const names = new Map(
      offHost.filter((destination) => !isOnHold(destination)).map(({ id, name }) => [id, name]),
    );
    const copied = wanted.filter(({ protection }) =>
      protection?.destinations.some(({ id }) => names.has(id)),
    );
    const latestCopies = await store.listLatestCopies(
      copied.map(({ status }) => status),
      [...names.keys()],
      now,
    );
    const latest = new Map(
      latestCopies.map((row) => [
        toScopeKey(row),
        { takenAt: row.takenAt, destinationName: names.get(row.destinationId) ?? "" },
      ]),
    );
    return { offHostIds: new Set(offHost.map(({ id }) => id)), latest };
  }

  /**
   * The five safeguards of each datacenter, in the order of `statuses`. The number of queries doesn't depend on theirs. A
   * datacenter whose cluster was just removed has none.
   */
  async function judgeDatacenters(statuses: readonly Status[]) {
    const now = new Date(clock.nowMs());
    const settings = await deps.readSettings();
    const protectedDatacenters = statuses.map((status) => ({
      status,
      protection: resolveProtection(settings, status),
    }));
    const scheduled = protectedDatacenters
      .map(({ status: { datacenter }, protection }) =>
        protection?.schedule?.enabled ? { scheduleId: protection.schedule.id, datacenter } : null,
      )
      .filter((entry) => entry !== null);
    const runs = new Map((await store.listLatestRuns(scheduled, now)).map((run) => [toScopeKey(run), run]));
    const lastDeliveries = await store.readLastDeliveries(settings.channels.map(({ id }) => id));
    const { offHostIds, latest } = await readLatestOffHostCopies(protectedDatacenters, now);
    const marks = await store.readMarks();
    return protectedDatacenters.map(({ status, protection }) => {
      const latestActivity = {
        latestRun: runs.get(toScopeKey(status)) ?? null,
        latestOffHost: latest.get(toScopeKey(status)) ?? null,
      };
      const state = { ...status, ...latestActivity, nowMs: now.getTime(), offHostIds, lastDeliveries };
      const safeguards =
        protection === null ? [] : judgeSafeguards(protection, state, marks[status.clusterId] ?? {});
      return { ...pickScope(status), safeguards, drillSchedule: protection?.drillSchedule ?? null };
    });
  }

  return {
    judgeDatacenters,
    /** The same for pages. */
    readSafeguards: async (statuses: readonly Status[]): Promise<Safeguard[][]> =>
      (await judgeDatacenters(statuses)).map(({ safeguards }) =>
        safeguards.map(({ holdsUntilMs: _, ...safeguard }) => safeguard),
      ),

    /** @param by null: the safeguard is needed again. @returns whether it was marked before. */
    async setNotNeededMark(
      { clusterId, fact }: { clusterId: string; fact: SafeguardName },
      by: Omit<NotNeededMark, "at"> | null,
      tx: Tx,
    ): Promise<boolean> {
      const marksByCluster = await store.readMarks(tx);
      const { [fact]: before, ...others } = marksByCluster[clusterId] ?? {};
      const at = new Date(clock.nowMs()).toISOString();
      await store.putMarks(
        { ...marksByCluster, [clusterId]: by === null ? others : { ...others, [fact]: { ...by, at } } },
        tx,
      );
      return before !== undefined;
    },
  };
}
