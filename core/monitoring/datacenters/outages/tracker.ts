import { isDeepStrictEqual } from "node:util";
import { type Datacenter, keyOf } from "#core/kernel/permission.ts";
import type { ClusterService, HealthMonitor } from "#core/platform/clusters/index.ts";
import { troubleOf } from "#core/platform/clusters/names.ts";
import { endingOf, isMajority, type Survival } from "./ending.ts";
import { isExpired, type OfferDeps } from "./offers.ts";
import { newestOf, type RaftSnapshot, type Survivor, withEarlier } from "./standing.ts";
import type { Outage } from "./store.ts";

export type Reading = Pick<
  ReturnType<HealthMonitor["lastReadings"]>[number],
  | keyof Datacenter
  | "state"
  | "sinceMs"
  | "checkedAt"
  | "servers"
  | "serverIds"
  | "raftIndex"
  | "consulVersion"
>;
type TrackerDeps = OfferDeps & {
  health: { lastReadings: () => readonly Reading[] };
  clusters: Pick<ClusterService, "exists">;
};

/** Stores an outage when the health check finds it, and later what it leaves to restore. */
export function createOutageTracker({ store, health, clusters, clock }: TrackerDeps) {
  /** While all is well, tracking needs no query. */
  let mayHaveRows = true;
  let lastTurn: Promise<unknown> = Promise.resolve();

  function inTurn(work: () => Promise<void>): Promise<void> {
    const turn = lastTurn.then(work);
    lastTurn = turn.catch(() => undefined);
    return turn;
  }

  /** Having been seen during the outage proves nothing: new servers respond before their first election, too. */
  async function oldAmong(ids: readonly string[], outage: Outage): Promise<string[]> {
    const oldIds: string[] = [];
    for (const id of ids)
      if (outage.serverIds.includes(id) || (await store.wasServer(outage, id))) oldIds.push(id);
    return oldIds;
  }

  /** @returns null while it is unknown which servers have the leader. The next good snapshot always shows that. */
  async function readSurvival(outage: Outage, reading: Reading, goodIndex: number): Promise<Survival | null> {
    const next = await store.goodAfter(outage);
    if (next !== null)
      return { oldIds: await oldAmong(next.serverIds, outage), hasLowerIndex: next.raftIndex < goodIndex };
    if (reading.servers === undefined) return null;
    const oldIds = await oldAmong(reading.serverIds, outage);
    // Either autopilot's index is a few seconds old, or the same servers are back with older disks.
    const isInDoubt = isMajority(oldIds.length, outage.serverIds) && (reading.raftIndex ?? 0) < goodIndex;
    return isInDoubt ? null : { oldIds, hasLowerIndex: false };
  }

  async function settle(stored: Outage, reading: Reading): Promise<void> {
    const snapshots = await store.snapshotsOf(stored);
    const serverIds = stored.serverIds.length > 0 ? stored.serverIds : (newestOf(snapshots)?.serverIds ?? []);
    const outage = { ...stored, serverIds };
    const survival = await readSurvival(outage, reading, snapshots.good?.raftIndex ?? 0);
    if (survival === null) return;
    const ending = endingOf(outage, survival, snapshots, reading.consulVersion);
    await (ending === null ? store.remove(outage) : store.end(outage, ending, new Date(clock.seenMs())));
  }

  /**
   * A leader can come and go between two health checks. A good snapshot from that time ends one outage, and is the one
   * that the survivors of the next outage may be behind.
   */
  async function goodBetween(since: Date, reading: Reading): Promise<RaftSnapshot | null> {
    const good = await store.goodAfter({ ...reading, since });
    return good !== null && good.takenAt < (reading.checkedAt ?? "") ? good : null;
  }

  async function begin(reading: Reading): Promise<void> {
    const good = await goodBetween(new Date(reading.sinceMs), reading);
    const since = new Date(good?.takenAt ?? reading.sinceMs);
    await store.begin({ ...reading, since }, (good ?? reading).serverIds);
  }

  async function update(): Promise<void> {
    const readings = new Map(health.lastReadings().map((reading) => [keyOf(reading), reading]));
    const troubled = [...readings.values()].filter((reading) => troubleOf(reading) !== null);
    if (troubled.length === 0 && !mayHaveRows) return;
    const outages = await store.list();
    mayHaveRows = outages.length + troubled.length > 0;
    const openKeys = new Set<string>();
    for (const outage of outages) {
      const reading = readings.get(keyOf(outage));
      const isRemoved = reading === undefined && !(await clusters.exists(outage.clusterId));
      if (isRemoved || isExpired(outage, clock)) await store.remove(outage);
      else if (outage.offer === null && reading !== undefined) {
        const hasEnded = reading.state === "ok" || (await goodBetween(outage.since, reading)) !== null;
        if (hasEnded) await settle(outage, reading);
        else openKeys.add(keyOf(outage));
      }
    }
    for (const reading of troubled) if (!openKeys.has(keyOf(reading))) await begin(reading);
  }

  async function addSurvivors(dc: Datacenter, running: readonly Survivor[]): Promise<void> {
    const outage = (await store.list(dc)).find(({ offer }) => offer === null);
    if (outage === undefined) return;
    const byId = new Map(outage.survivors.map((survivor) => [survivor.id, survivor]));
    for (const survivor of running)
      if (survivor.id !== "") byId.set(survivor.id, withEarlier(survivor, outage.survivors));
    if (!isDeepStrictEqual([...byId.values()], outage.survivors))
      await store.setSurvivors(outage, [...byId.values()]);
  }

  return {
    update: (): Promise<void> => inTurn(update),
    addSurvivors: (dc: Datacenter, running: readonly Survivor[]): Promise<void> =>
      inTurn(() => addSurvivors(dc, running)),
  };
}
