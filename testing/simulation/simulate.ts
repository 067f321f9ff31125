import { createRoutine, routineMs, type Summary } from "#core/inspect/changes/routine.ts";
import {
  type Counted,
  findLost,
  isLargeFall,
  type Lost,
  type Reason,
  referencesAt,
  usualDays,
} from "#core/inspect/changes/rule.ts";
import { day, type SimulatedDatacenter, stepMs, type World } from "./simulated-datacenters.ts";

type State = Pick<World, "keys" | "records">;
type Options = { seed: number; steps: number; accident?: { at: number; act: (world: World) => void } };

/** The steps at which a large loss is sent, and those at which any loss begins to lead the verdict. */
export type Simulated = { alerts: number[]; losses: number[] };

/**
 * Runs the real rules for large losses and routine over a made-up datacenter. Losses are found by snapshots, not by the live
 * check, which also shows records for the minutes until they are written again. Ordinary operation stops at an accident.
 */
export function simulate(datacenter: SimulatedDatacenter, { seed, steps, accident }: Options): Simulated {
  const due = new Map<number, (() => void)[]>();
  let replaced: State["keys"] = {};
  let at = 0;
  const world: World = {
    ...copyOf(datacenter),
    random: randomOf(seed),
    later: (after, act) => void due.set(at + after, [...(due.get(at + after) ?? []), act]),
    replace(folder, count) {
      replaced[folder] = (replaced[folder] ?? 0) + count;
    },
  };
  const phase = Math.floor(world.random() * datacenter.every);
  const large = watchLargeLosses();
  const isLoss = watchLosses();
  const found: Simulated = { alerts: [], losses: [] };
  let before = copyOf(world);
  for (; at < steps; at += 1) {
    if (at === accident?.at) accident.act(world);
    if (at < (accident?.at ?? steps)) {
      for (const act of due.get(at) ?? []) act();
      datacenter.step(world, at);
    }
    if (at % datacenter.every !== phase && !large.needsSecondLook()) continue;
    const keys = Object.values(world.keys).reduce((sum, count) => sum + count, 0);
    if (large.isRaisedBy({ atMs: at * stepMs, counts: { keys, ...world.records } })) found.alerts.push(at);
    if (isLoss(summaryOf(at, before, world, replaced))) found.losses.push(at);
    [before, replaced] = [copyOf(world), {}];
  }
  return found;
}

const copyOf = ({ keys, records }: State): State => ({ keys: { ...keys }, records: { ...records } });

/** Numbers from 0 to 1, the same for the same seed. */
function randomOf(seed: number): () => number {
  let state = (seed * 1_103_515_245) % 2_147_483_647;
  return () => {
    state = (state * 48_271) % 2_147_483_647;
    return state / 2_147_483_647;
  };
}

/** Nobody marks a loss. What it has left becomes the reference, unless the records are back at the second look. */
function watchLargeLosses() {
  const history: Counted[] = [];
  const reasons: Reason[] = [];
  let falls: Lost[] = [];
  return {
    needsSecondLook: (): boolean => falls.length > 0,
    isRaisedBy(now: Counted): boolean {
      const lasting = falls.filter(({ name, usual }) => isLargeFall(usual, now.counts[name] ?? 0));
      if (lasting.length > 0)
        reasons.push({
          atMs: now.atMs,
          most: Object.fromEntries(lasting.map(({ name, left }) => [name, left])),
        });
      falls = findLost(now.counts, referencesAt(now.atMs, history, reasons), 50);
      if (falls.length === 0) history.unshift(now);
      if ((history.at(-1)?.atMs ?? 0) < now.atMs - (usualDays + 2) * day * stepMs) history.pop();
      return lasting.length > 0;
    },
  };
}

type Counts = Summary["kinds"][number] & { before: number };
type CountedSummary = Omit<Summary, "kinds"> & { kinds: Counts[] };

const isTurnover = ({ kind, before, removed }: Counts): boolean =>
  (kind === "node" || kind === "service") && !isLargeFall(before, before - removed);

function watchLosses(): (summary: CountedSummary) => boolean {
  const history: Summary[] = [];
  return (summary) => {
    if (summary.removedFrom.length + summary.kinds.length === 0) return false;
    history.push(summary);
    while (Date.parse(history[0]?.takenAt ?? "") < Date.parse(summary.takenAt) - routineMs) history.shift();
    return createRoutine(history).lostIn({
      ...summary,
      kinds: summary.kinds.filter((one) => !isTurnover(one)),
    }).leads;
  };
}

const kindOf = { acl: "acl-policy", config: "config-entry", nodes: "node", services: "service" } as const;

function summaryOf(at: number, before: State, now: State, replaced: State["keys"]): CountedSummary {
  const none = { added: 0, changed: 0 };
  const removedFrom = Object.entries(before.keys).map(([text, had]) => {
    const removed = Math.min(had, Math.max(0, had - (now.keys[text] ?? 0)) + (replaced[text] ?? 0));
    return { keyId: text, text, isUtf8: true, isFolder: true, ...none, removed };
  });
  const kinds = (["acl", "config", "nodes", "services"] as const).map((name) => ({
    kind: kindOf[name],
    ...none,
    before: before.records[name],
    removed: before.records[name] - now.records[name],
  }));
  return {
    takenAt: new Date(at * stepMs).toISOString(),
    kinds: kinds.filter(({ removed }) => removed > 0),
    mostlyIn: [],
    removedFrom: removedFrom.filter(({ removed }) => removed > 0),
  };
}
