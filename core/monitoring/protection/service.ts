import { type CopyStore, createLostWith, type Drivers, isOnHold } from "#core/backup/destinations/index.ts";
import type { Tx } from "#core/engine/db/index.ts";
import type { Clock } from "#core/kernel/clock.ts";
import { type Datacenter, toScopeKey } from "#core/kernel/scope.ts";
import type { Fact, NotNeeded } from "./contract.ts";
import { factsOf, type State } from "./facts.ts";
import type { FactName } from "./names.ts";
import { type Protection, protectionOf, type Settings } from "./protection.ts";
import type { ProtectionStore } from "./store.ts";

export type ProtectionService = ReturnType<typeof createProtectionService>;
type Status = Datacenter & Pick<State, "lastGood" | "lastProven" | "objectiveMinutes">;

/** The five facts of datacenters, and the gaps that are not needed. */
export function createProtectionService(deps: {
  store: ProtectionStore;
  readSettings: () => Promise<Settings>;
  copies: Pick<CopyStore, "destinations">;
  drivers: Pick<Drivers, "knownConfigOf">;
  archivesFolder: string;
  clock: Clock;
}) {
  const { store, copies, drivers, clock } = deps;
  const lostWith = createLostWith(deps.archivesFolder);

  /** Copies in a destination on hold don't count, nor do those of a datacenter that no longer gets any. */
  async function readCopies(wanted: readonly { status: Status; protection: Protection | null }[], now: Date) {
    const all = await copies.destinations();
    const lost = await Promise.all(all.map((one) => lostWith(one.kind, drivers.knownConfigOf(one))));
    const offHost = all.filter((_, at) => lost[at] === null);
    const names = new Map(offHost.filter((one) => !isOnHold(one)).map(({ id, name }) => [id, name]));
    const copied = wanted.filter(({ protection }) =>
      protection?.destinations.some(({ id }) => names.has(id)),
    );
    const found = await store.latestCopies(
      copied.map(({ status }) => status),
      [...names.keys()],
      now,
    );
    const latest = new Map(
      found.map((row) => [
        toScopeKey(row),
        { takenAt: row.takenAt, destinationName: names.get(row.destinationId) ?? "" },
      ]),
    );
    return { offHostIds: new Set(offHost.map(({ id }) => id)), latest };
  }

  return {
    /**
     * The five facts of each datacenter, in the order of `statuses`. The number of queries doesn't depend on theirs. A
     * datacenter whose cluster was just removed has none.
     */
    async factsOf(statuses: readonly Status[]): Promise<Fact[][]> {
      const now = new Date(clock.nowMs());
      const settings = await deps.readSettings();
      const all = statuses.map((status) => ({ status, protection: protectionOf(settings, status) }));
      const scheduled = all.flatMap(({ status: { datacenter }, protection }) =>
        protection?.schedule?.enabled ? [{ scheduleId: protection.schedule.id, datacenter }] : [],
      );
      const runs = new Map((await store.latestRuns(scheduled, now)).map((run) => [toScopeKey(run), run]));
      const lastDeliveries = await store.lastDeliveries(settings.channels.map(({ id }) => id));
      const { offHostIds, latest } = await readCopies(all, now);
      const marks = await store.marks();
      return all.map(({ status, protection }) => {
        const its = {
          latestRun: runs.get(toScopeKey(status)) ?? null,
          latestOffHost: latest.get(toScopeKey(status)) ?? null,
        };
        const state = { ...status, ...its, nowMs: now.getTime(), offHostIds, lastDeliveries };
        return protection === null ? [] : factsOf(protection, state, marks[status.clusterId] ?? {});
      });
    },

    /** @param by null: the gap counts again. @returns whether it was marked before. */
    async mark(
      { clusterId, fact }: { clusterId: string; fact: FactName },
      by: Omit<NotNeeded, "at"> | null,
      tx: Tx,
    ): Promise<boolean> {
      const all = await store.marks(tx);
      const { [fact]: before, ...others } = all[clusterId] ?? {};
      const at = new Date(clock.nowMs()).toISOString();
      await store.putMarks(
        { ...all, [clusterId]: by === null ? others : { ...others, [fact]: { ...by, at } } },
        tx,
      );
      return before !== undefined;
    },
  };
}
