import { expect, it } from "vitest";
import { type Counted, findLost, follow, referencesAt, type Standing, usualDays } from "./rule.ts";

// A year of made-up datacenters in ordinary operation, in steps of ten minutes.
const stepMs = 600_000;
const hour = 6;
const day = 24 * hour;
const week = 7 * day;

type World = {
  counts: Record<"acl" | "config" | "keys" | "nodes" | "services", number>;
  random: () => number;
  /** Runs a function after a number of steps. */
  later: (steps: number, act: () => void) => void;
};
type Datacenter = { every: number; counts: World["counts"]; step: (world: World, at: number) => void };

const isWorkTime = (at: number) =>
  at % day >= 7 * hour && at % day < 20 * hour && Math.floor(at / day) % 7 < 5;
const about = ({ random }: World, perWeek: number) => random() < perWeek / week;

const datacenters: Record<string, Datacenter> = {
  "30 keys, and a deploy a week that removes some before it writes others": {
    every: 2 * hour,
    counts: { keys: 30, nodes: 5, services: 12, acl: 14, config: 3 },
    step(world) {
      if (!about(world, 1)) return;
      world.counts.keys -= 12;
      world.later(1, () => {
        world.counts.keys += 12;
      });
    },
  },
  "Vault: leases come and go by ten thousands": {
    every: 2 * hour,
    counts: { keys: 8_000, nodes: 9, services: 15, acl: 25, config: 4 },
    step(world) {
      if (!about(world, 0.4)) return;
      const leases = Math.round(20_000 + 40_000 * world.random());
      world.counts.keys += leases;
      world.later(3 + Math.round(2 * day * world.random()), () => {
        world.counts.keys -= leases;
      });
    },
  },
  "Nomad: 200 nodes by day, 20 at night, 12 on weekends": {
    every: 2 * hour,
    counts: { keys: 450, nodes: 20, services: 90, acl: 30, config: 12 },
    step({ counts }, at) {
      const wanted = isWorkTime(at) ? 200 : Math.floor(at / day) % 7 < 5 ? 20 : 12;
      counts.nodes += Math.max(-30, Math.min(30, wanted - counts.nodes));
      counts.services = counts.nodes * 4 + 10;
    },
  },
  "Terraform: some runs destroy everything and make it anew": {
    every: 2 * hour,
    counts: { keys: 620, nodes: 11, services: 45, acl: 80, config: 60 },
    step(world) {
      if (!about(world, 0.5)) return;
      Object.assign(world.counts, { keys: 50, acl: 10, config: 4 });
      world.later(1, () => void Object.assign(world.counts, { keys: 620, acl: 80, config: 60 }));
    },
  },
  "a million keys, of which a third is purged every month": {
    every: 4 * hour,
    counts: { keys: 1_000_000, nodes: 60, services: 400, acl: 120, config: 90 },
    step({ counts }, at) {
      counts.keys = at % (30 * day) === 5 * hour ? Math.round(counts.keys * 0.67) : counts.keys + 80;
    },
  },
  "campaigns with 10,000 keys for two weeks": {
    every: 2 * hour,
    counts: { keys: 2_200, nodes: 25, services: 120, acl: 40, config: 25 },
    step(world, at) {
      if (at % (80 * day) !== 20 * day) return;
      world.counts.keys += 10_000;
      world.later(2 * week, () => {
        world.counts.keys -= 10_000;
      });
    },
  },
  "an edge with one snapshot a day": {
    every: day,
    counts: { keys: 100, nodes: 6, services: 20, acl: 12, config: 4 },
    step(world) {
      if (about(world, 0.5)) world.counts.keys += Math.round((world.random() - 0.45) * 8);
    },
  },
  "development that is off at night": {
    every: 2 * hour,
    counts: { keys: 250, nodes: 3, services: 5, acl: 30, config: 8 },
    step({ counts }, at) {
      Object.assign(counts, isWorkTime(at) ? { nodes: 32, services: 140 } : { nodes: 3, services: 5 });
    },
  },
};

/** Numbers from 0 to 1, the same for the same seed. */
function randomOf(seed: number): () => number {
  let state = seed;
  return () => {
    state = (state * 48_271) % 2_147_483_647;
    return state / 2_147_483_647;
  };
}

/** The steps at which alerts are sent. @param accident an event and its step */
function alertsOf(
  { every, counts, step }: Datacenter,
  seed: number,
  steps: number,
  accident?: [number, (world: World) => void],
) {
  const due = new Map<number, (() => void)[]>();
  let at = 0;
  const later: World["later"] = (after, act) =>
    void due.set(at + after, [...(due.get(at + after) ?? []), act]);
  const world: World = { counts: { ...counts }, random: randomOf(seed), later };
  const phase = Math.floor(world.random() * every);
  const history: Counted[] = [];
  const alerts: number[] = [];
  const open: { removal: Standing | null } = { removal: null };
  for (; at < steps; at += 1) {
    for (const act of due.get(at) ?? []) act();
    if (accident === undefined || at < accident[0]) step(world, at);
    if (at === accident?.[0]) accident[1](world);
    const isSecondLook =
      open.removal?.state === "suspected" && at * stepMs - open.removal.startedMs === stepMs;
    if (at % every !== phase && !isSecondLook) continue;
    const now: Counted = { atMs: at * stepMs, counts: { ...world.counts } };
    if (open.removal !== null) {
      const next = follow(open.removal, now, { percent: 50, removalCheckMs: stepMs });
      const isRaised = next.state === "open" && open.removal.state === "suspected" && next.lost.length > 0;
      if (isRaised) alerts.push(at);
      open.removal = next.lost.length === 0 ? null : { ...open.removal, ...next };
    } else {
      const known = referencesAt(now.atMs, history, []);
      const lost = findLost(now.counts, known, 50);
      if (lost.length > 0)
        open.removal = { state: "suspected", startedMs: now.atMs, lost, usual: known.usual };
    }
    if (open.removal === null) history.unshift(now);
    if (history.length > ((usualDays + 2) * day) / every) history.pop();
  }
  return alerts;
}

it.each(Object.entries(datacenters))("%s: no alert in a year", (_name, datacenter) => {
  expect(alertsOf(datacenter, 31, 365 * day)).toEqual([]);
});

it.each(Object.entries(datacenters))("%s: an alert when all keys are deleted", (_name, datacenter) => {
  const at = 40 * day + 11 * hour;
  const remove = ({ counts }: World) => {
    counts.keys = 0;
  };
  const [first = 0, ...others] = alertsOf(datacenter, 31, at + 3 * day, [at, remove]);
  expect(first).toBeGreaterThan(at);
  expect(first - at).toBeLessThanOrEqual(datacenter.every + 1);
  expect(others).toEqual([]);
});
