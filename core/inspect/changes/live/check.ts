import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import { AppError } from "#core/kernel/errors.ts";
import type { Datacenter } from "#core/kernel/permission.ts";
import type { ClusterView, DatacenterHealth } from "#core/platform/clusters/contract.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import { troubleOf } from "#core/platform/clusters/names.ts";
import type { LiveCheck } from "../contract.ts";
import { createJudge, type JudgeDeps, openIndex, type Update, unreadableIndex } from "../losses/judge.ts";
import type { LiveNames } from "../losses/missing-parts.ts";
import { createSources, type Source, type SourceDeps } from "../losses/sources.ts";
import { kindWords } from "../names.ts";
import type { RemovalStore } from "../removal-store.ts";
import { findWanted, type Wanted } from "./lists.ts";
import { type Listings, readNames } from "./read-names.ts";

export type CheckDeps = JudgeDeps &
  SourceDeps & { removalStore: RemovalStore; clusters: Pick<ClusterService, "client" | "get"> };
export type CheckedDatacenter = Datacenter & Pick<DatacenterHealth, "state">;

/** What the process remembers of a datacenter from one check to the next. */
export type Memory = {
  /** The snapshots to compare with. `key` changes when they have to be found again. */
  basis: {
    key: string;
    latestId: string;
    sources: readonly Source[];
    wanted: Wanted;
    records: number;
  } | null;
  listings: Listings;
  /** The latest snapshot at the time when Consul last confirmed the listings. null: the last check failed. */
  listedAfter: string | null;
  /** What the stored pieces were found from. */
  judged: string | null;
};
export const emptyMemory = (): Memory => ({
  basis: null,
  listings: new Map(),
  listedAfter: null,
  judged: null,
});

/** `snapshots`: compares without asking Consul. `restored`: Snapkeep has just written to the datacenter. */
export type Occasion = "snapshots" | "due" | "watched" | "restored";
/** `check`: null if Consul wasn't asked. `update`: null if nothing can have changed. */
export type Outcome = { check: Omit<LiveCheck, "checkedAt"> | null; update: Update | null };

const fine = { keys: null, problem: null, notChecked: [] };

/** The names that are newer than the latest snapshot. */
export function liveNamesOf({ basis, listings, listedAfter }: Memory): LiveNames {
  if (listedAfter !== basis?.latestId) return new Map();
  return new Map(
    [...listings].flatMap(([kind, { names }]) => (names === null ? [] : [[kind, names] as const])),
  );
}

/** Checks one datacenter once. */
export function createCheck(deps: CheckDeps, signal: AbortSignal) {
  const { store, removalStore, clusters, clock } = deps;
  const findSources = createSources(deps);
  const judge = createJudge(deps, signal);

  async function* indexesOf(latestId: string, sources: readonly Source[]): AsyncGenerator<ContentsIndex> {
    const idOf = ({ snapshot }: Source) => snapshot.snapshotId;
    const base = sources.filter(({ missingIn }) => missingIn === null).map(idOf);
    for (const id of new Set([...base, latestId, ...sources.map(idOf)])) {
      const index = await openIndex(deps, id);
      if (index !== null) yield index;
      else if (id === latestId) throw unreadableIndex();
    }
  }

  async function basisOf(dc: Datacenter, cluster: ClusterView, known: Memory["basis"]) {
    const now = new Date(clock.nowMs());
    const latest = await store.takenUntil(dc, now);
    if (latest === null) return null;
    const { clusterId, datacenter } = dc;
    const standing = await removalStore.standing({ clusterId, datacenter, reach: null });
    const removal = cluster.removalPercent === 0 ? null : (standing[0] ?? null);
    const facts = [latest.id, await store.takenCount(dc), cluster.liveCheck, removal?.id, removal?.lostJson];
    const key = JSON.stringify(facts);
    if (known?.key === key) return known;
    const sources = await findSources(dc, latest, removal, now);
    return { key, latestId: latest.id, sources, ...(await findWanted(indexesOf(latest.id, sources))) };
  }

  /** @throws AppError if Consul or the latest snapshot can't be read */
  return async (dc: CheckedDatacenter, memory: Memory, occasion: Occasion): Promise<Outcome> => {
    const cluster = await clusters.get(dc.clusterId);
    const basis = await basisOf(dc, cluster, occasion === "restored" ? null : memory.basis);
    if (basis !== memory.basis) memory.judged = null;
    memory.basis = basis;
    if (basis === null) return { check: { ...fine, state: "waiting" }, update: null };
    if (!cluster.liveCheck) Object.assign(memory, { listings: new Map(), listedAfter: null });
    const asks = cluster.liveCheck && occasion !== "snapshots";
    if (asks) {
      if (troubleOf(dc) !== null) throw inTrouble(dc);
      memory.listings = await readNames({
        ...{ datacenter: dc.datacenter, wanted: basis.wanted, before: memory.listings, signal },
        client: await clusters.client(dc.clusterId),
        needsNames: occasion === "watched" || !memory.judged,
        asksLeader: occasion === "restored",
      });
      memory.listedAfter = basis.latestId;
    }
    const seen = asks ? [...memory.listings].map(([kind, { digest }]) => `${kind} ${digest}`).join() : "";
    const isJudged = memory.judged !== null && (memory.judged === seen || !asks);
    const update = isJudged ? null : await judge(dc, basis, cluster.liveCheck ? liveNamesOf(memory) : null);
    if (!isJudged) memory.judged = seen;
    if (!asks) return { check: cluster.liveCheck ? null : { ...fine, state: "off" }, update };
    const notChecked = [...basis.wanted.keys()].filter((kind) => !memory.listings.has(kind));
    const keys = memory.listings.get("kv")?.count ?? null;
    if (notChecked.length === 0) return { check: { ...fine, keys, state: "checked" }, update };
    const problem = `The ACL token may not read all ${kindWords(notChecked)}, so they are only compared from snapshot to snapshot. Give it the policy from the manual, or turn off the live check for this cluster.`;
    return { check: { state: "partial", keys, problem, notChecked }, update };
  };
}

const inTrouble = ({ state }: CheckedDatacenter): AppError =>
  state === "no_leader"
    ? new AppError({ code: "consul_no_leader", userMessage: "The datacenter has no leader." })
    : new AppError({ code: "consul_unreachable", userMessage: "The datacenter is unreachable." });
