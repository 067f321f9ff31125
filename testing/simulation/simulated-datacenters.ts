// Made-up datacenters in ordinary operation, in steps of ten minutes, and accidents that can happen to them.

export const stepMs = 600_000;
export const hour = 6;
export const day = 24 * hour;
const week = 7 * day;

export type World = {
  /** The numbers of keys by folder. Locks aren't in it, because no rule counts them. */
  keys: Record<string, number>;
  records: Record<"acl" | "config" | "nodes" | "services", number>;
  random: () => number;
  /** Runs a function after a number of steps. */
  later: (steps: number, act: () => void) => void;
  /** Gives some keys of a folder other names. */
  replace: (folder: string, count: number) => void;
};
export type SimulatedDatacenter = Pick<World, "keys" | "records"> & {
  /** The steps between two snapshots. */
  every: number;
  step: (world: World, at: number) => void;
};

const isWeekday = (at: number): boolean => Math.floor(at / day) % 7 < 5;
const isWorkTime = (at: number): boolean => at % day >= 7 * hour && at % day < 20 * hour && isWeekday(at);
const about = ({ random }: World, perWeek: number): boolean => random() < perWeek / week;

function add({ keys }: World, folder: string, count: number): void {
  keys[folder] = Math.max(0, (keys[folder] ?? 0) + Math.round(count));
}
/** Adds or removes keys, and undoes that after a number of steps. */
function addFor(world: World, steps: number, folder: string, count: number): void {
  add(world, folder, count);
  world.later(steps, () => add(world, folder, -Math.round(count)));
}

export const simulatedDatacenters: Record<string, SimulatedDatacenter> = {
  "30 keys, and a deploy a week that removes some before it writes others": {
    every: 2 * hour,
    keys: { "app/": 22, "ops/": 8 },
    records: { nodes: 5, services: 12, acl: 14, config: 3 },
    step(world) {
      if (about(world, 1) && world.keys["app/"] === 22) addFor(world, 1, "app/", -12);
    },
  },
  "Vault: leases expire all the time, and sometimes come and go by ten thousands": {
    every: 2 * hour,
    keys: { "vault/sys/": 7_000, "vault/logical/": 900, "vault/core/": 100 },
    records: { nodes: 9, services: 15, acl: 25, config: 4 },
    step(world) {
      world.replace("vault/sys/", Math.round(80 * world.random()));
      const steps = 3 + Math.round(2 * day * world.random());
      if (about(world, 0.4)) addFor(world, steps, "vault/sys/", 20_000 + 40_000 * world.random());
    },
  },
  "Patroni: three keys for each database, and one of them is retired every month": {
    every: 2 * hour,
    keys: { "service/": 36, "app/": 15 },
    records: { nodes: 39, services: 36, acl: 16, config: 0 },
    step(world) {
      // The keys of leaders and members are locks. A failover only registers the services again.
      if (about(world, 0.25)) world.replace("service/", 3);
      if (!about(world, 2)) return;
      world.records.services -= 3;
      world.later(1, () => {
        world.records.services += 3;
      });
    },
  },
  "growth: installed with 3 keys, 400 an hour later, and 1% more every day": {
    every: 2 * hour,
    keys: { "service/": 3 },
    records: { nodes: 3, services: 3, acl: 2, config: 0 },
    step(world, at) {
      if (at === 3 * hour) Object.assign(world.records, { nodes: 30, services: 90, acl: 40, config: 20 });
      if (at >= 3 * hour) world.keys["config/"] = Math.round(400 * 1.01 ** (at / day));
    },
  },
  "Nomad: 200 nodes by day, 20 at night, 12 on weekends": {
    every: 2 * hour,
    keys: { "nomad/": 300, "jobs/": 150 },
    records: { nodes: 20, services: 90, acl: 30, config: 12 },
    step({ records }, at) {
      const wanted = isWorkTime(at) ? 200 : isWeekday(at) ? 20 : 12;
      records.nodes += Math.max(-30, Math.min(30, wanted - records.nodes));
      records.services = records.nodes * 4 + 10;
    },
  },
  "Terraform: some runs destroy everything and create it again": {
    every: 2 * hour,
    keys: { "terraform/": 600, "manual/": 20 },
    records: { nodes: 11, services: 45, acl: 80, config: 60 },
    step(world) {
      if (!about(world, 0.5) || world.records.acl < 80) return;
      addFor(world, 1, "terraform/", -570);
      Object.assign(world.records, { acl: 10, config: 4 });
      world.later(1, () => void Object.assign(world.records, { acl: 80, config: 60 }));
    },
  },
  "a million keys, of which a third is purged every month": {
    every: 4 * hour,
    keys: { "data/": 1_000_000, "config/": 500 },
    records: { nodes: 60, services: 400, acl: 120, config: 90 },
    step: (world, at) =>
      add(world, "data/", at % (30 * day) === 5 * hour ? (world.keys["data/"] ?? 0) / -3 : 80),
  },
  "campaigns with 10,000 keys for two weeks": {
    every: 2 * hour,
    keys: { "flags/": 2_000, "app/": 200 },
    records: { nodes: 25, services: 120, acl: 40, config: 25 },
    step(world, at) {
      if (at % (80 * day) === 20 * day) addFor(world, 2 * week, "campaign/", 10_000);
      if (about(world, 5)) world.replace("flags/", 60);
    },
  },
  "an edge with one snapshot a day": {
    every: day,
    keys: { "site/": 100 },
    records: { nodes: 6, services: 20, acl: 12, config: 4 },
    step(world) {
      if (about(world, 0.5)) add(world, "site/", (world.random() - 0.45) * 8);
    },
  },
  "development that is off at night": {
    every: 2 * hour,
    keys: { "dev/": 250 },
    records: { nodes: 3, services: 5, acl: 30, config: 8 },
    step({ records }, at) {
      Object.assign(records, isWorkTime(at) ? { nodes: 32, services: 140 } : { nodes: 3, services: 5 });
    },
  },
};

/** Leaves a share of the keys in each folder. */
function leave({ keys }: World, share: number): void {
  for (const [folder, count] of Object.entries(keys)) keys[folder] = Math.floor(count * share);
}

export const accidents = {
  "all keys are deleted": (world) => leave(world, 0),
  "all keys are deleted, and a daemon writes three again": (world) => {
    leave(world, 0);
    add(world, "daemon/", 3);
  },
  "60% of the keys are deleted": (world) => leave(world, 0.4),
  "a folder beside a larger one is deleted": ({ keys }) => {
    const bySize = Object.entries(keys).sort(([, a], [, b]) => b - a);
    const [folder = ""] = bySize.find(([, count], at) => at > 0 && count >= 10) ?? bySize[0] ?? [];
    keys[folder] = 0;
  },
  "all ACL records are deleted": ({ records }) => void Object.assign(records, { acl: 2 }),
  "all services are deregistered": ({ records }) => void Object.assign(records, { services: 1 }),
} satisfies Record<string, (world: World) => void>;
