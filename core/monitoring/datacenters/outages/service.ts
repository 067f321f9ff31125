import type { Tx } from "#core/engine/db/index.ts";
import { minuteMs } from "#core/kernel/durations.ts";
import { conflict } from "#core/kernel/errors.ts";
import { groupBy } from "#core/kernel/group-by.ts";
import type { Logger } from "#core/kernel/logger.ts";
import { type Datacenter, keyOf } from "#core/kernel/permission.ts";
import { createRounds } from "#core/kernel/rounds.ts";
import type { DatacenterHealth } from "#core/platform/clusters/contract.ts";
import type { ClusterService, HealthMonitor } from "#core/platform/clusters/index.ts";
import { troubleOf } from "#core/platform/clusters/names.ts";
import type { OutageOffer } from "../contract.ts";
import { type Quorum, survivorsOf } from "../quorum.ts";
import { readQuorum } from "../read-quorum.ts";
import type { Situation } from "../situation.ts";
import { type OfferDeps, offersOf } from "./offers.ts";
import type { Outage } from "./store.ts";
import { createOutageTracker } from "./tracker.ts";

export type Outages = ReturnType<typeof createOutages>;
type Deps = OfferDeps & {
  health: Pick<HealthMonitor, "lastReadings">;
  clusters: Pick<ClusterService, "client" | "exists">;
  log: Logger;
};
type Health = Datacenter & Pick<DatacenterHealth, "since" | "state">;

/** An older list of servers isn't shown, because `peers.json` must not be filled from it. */
const quorumKeptMs = minuteMs;
const askEveryMs = 20_000;

/** Follows each outage, even if its page isn't open: after `peers.json`, no server tells how far it was. */
export function createOutages(deps: Deps) {
  const { store, clusters, clock, log } = deps;
  const tracker = createOutageTracker(deps);
  const quorums = new Map<string, { quorum: Quorum; atMs: number; since: string | null }>();
  const asking = new Map<string, Promise<void>>();
  let isStopped = false;

  function quorumOf(health: Health, maxAgeMs = quorumKeptMs): Quorum | null {
    const asked = quorums.get(keyOf(health));
    return asked?.since === health.since && clock.monotonicMs() - asked.atMs < maxAgeMs ? asked.quorum : null;
  }

  async function ask(health: Health): Promise<void> {
    const quorum = await readQuorum(
      await clusters.client(health.clusterId),
      health.datacenter,
      clock.nowMs(),
    );
    quorums.set(keyOf(health), { quorum, since: health.since, atMs: clock.monotonicMs() });
    if (!isStopped) await tracker.addSurvivors(health, survivorsOf(quorum));
  }

  /** Callers join a request that is running. */
  function askServers(health: Health): Promise<void> {
    const key = keyOf(health);
    const running = asking.get(key) ?? ask(health).finally(() => asking.delete(key));
    asking.set(key, running);
    return running;
  }

  async function round(): Promise<void> {
    await tracker.update();
    const due = deps.health
      .lastReadings()
      .filter((health) => health.state === "no_leader" && quorumOf(health, askEveryMs) === null);
    // Neither the next round nor a stop waits for servers that don't respond.
    for (const health of due)
      askServers(health).catch((error: unknown) => log.warn({ err: error }, "servers could not be asked"));
  }
  const rounds = createRounds(round, {
    name: "outages",
    everyMs: 5_000,
    log,
    failure: "outages could not be tracked",
  });

  async function detailsOf(health: Health, outages: readonly Outage[]): Promise<Situation["outage"]> {
    const unsaved = troubleOf(health) && {
      ...health,
      since: new Date(health.since ?? 0),
      serverIds: [],
      survivors: [],
    };
    const open = outages.find(({ offer }) => offer === null) ?? unsaved;
    return open === null ? undefined : { ...(await store.snapshotsOf(open)), survivors: open.survivors };
  }

  return {
    /** @param only without it, datacenters that are down add no queries, because a list shows no steps. */
    async read(
      only?: Datacenter,
    ): Promise<(health: Health) => Promise<Pick<Situation, "offer" | "outage" | "quorum">>> {
      const byDatacenter = groupBy(await store.list(only), keyOf);
      return async (health) => {
        const outages = byDatacenter.get(keyOf(health)) ?? [];
        const [offer] = await offersOf(deps, outages);
        const outage =
          only !== undefined || health.state === "ok" ? await detailsOf(health, outages) : undefined;
        return { offer, outage, quorum: quorumOf(health) };
      };
    },
    /** Doesn't wait for the next round. Asks the servers if the datacenter has no leader. */
    async check(health: Health): Promise<void> {
      await tracker.update();
      if (health.state === "no_leader") await askServers(health);
    },
    async offersIn(dc: Datacenter): Promise<OutageOffer[]> {
      await tracker.update();
      return offersOf(deps, await store.list(dc));
    },
    async dismiss(dc: Datacenter, snapshotId: string, tx: Tx): Promise<void> {
      if (!(await store.dismiss(dc, snapshotId, tx))) throw conflict("This snapshot is no longer offered.");
    },
    start: rounds.start,
    stop(): Promise<void> {
      isStopped = true;
      return rounds.stop();
    },
  };
}
