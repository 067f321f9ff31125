// A made-up cluster is a list of records with their lifetimes. Times are hours since its first snapshot.
import type { LossKind } from "#core/inspect/changes/names.ts";

export const day = 24;
export const month = 30 * day;
export const lastHour = 6 * month;
const foundedAt = -730 * day;

export type Lifetime = { createdAt: number; deletedAt?: number };
/** The name of a token stands for its permissions. */
export type MadeRecord = Lifetime & {
  kind: LossKind;
  name: string;
  valueBytes?: number;
  isRewrittenNightly?: boolean;
};
export type Cluster = ReturnType<typeof createCluster>;

/** Adds what a cluster creates and deletes without any accident. */
export type Life = (cluster: Cluster) => void;

export const upTo = (count: number): number[] => [...Array(count).keys()];

export const from = (createdAt: number, hours: number): Required<Lifetime> => ({
  createdAt,
  deletedAt: createdAt + hours,
});

export const existsAt = ({ createdAt, deletedAt = Infinity }: Lifetime, hour: number): boolean =>
  createdAt <= hour && hour < deletedAt;

export function isWorkTime(hour: number): boolean {
  const ofWeek = (hour - foundedAt) % (7 * day);
  return ofWeek < 5 * day && ofWeek % day >= 9 && ofWeek % day < 18;
}

const raftIndexes = new Map<number, number>();
for (let hour = foundedAt, index = 0; hour <= lastHour; hour += 1) {
  raftIndexes.set(hour, Math.round(index));
  index += (isWorkTime(hour) ? 300 : 100) * 2 ** (hour / (365 * day));
}
/** The cluster writes three times as much during work, and doubles its writes every year. */
export const raftIndexAt = (hour: number): number => raftIndexes.get(hour) ?? 0;

/** It starts with 20 applications and Vault's storage, which are between two months and two years old. */
export function createCluster(seed: number) {
  const records: MadeRecord[] = [];
  let random = (seed * 1_103_515_245) % 2_147_483_647;

  function between(least: number, most: number): number {
    random = (random * 48_271) % 2_147_483_647;
    return least + (random % (most - least + 1));
  }
  const longAgo = (): Lifetime => ({ createdAt: -between(60, 700) * day });

  function addKey(name: string, valueBytes: number, lifetime = longAgo()): void {
    records.push({ kind: "kv", name, valueBytes, ...lifetime });
  }
  function addKeys(prefix: string, count: number, lifetime = longAgo()): void {
    for (const number of upTo(count)) records.push({ kind: "kv", name: `${prefix}${number}`, ...lifetime });
  }
  function addApplication(name: string, lifetime = longAgo()): void {
    addKeys(`config/${name}/`, between(15, 40), lifetime);
    for (const kind of ["config-entry", "acl-policy", "acl-token"] as const)
      records.push({ kind, name, ...lifetime });
  }
  /** The hours of a job that began months before the first snapshot. */
  function* every(hours: number): Generator<number> {
    for (let hour = between(0, hours - 1) - 130 * day; hour < lastHour; hour += hours) yield hour;
  }
  /** Most preview environments last a few days, and some for six weeks. */
  function* previews(): Generator<Lifetime> {
    for (const hour of every(1)) if (isWorkTime(hour) && between(1, 3) === 1) yield from(hour, hoursOpen());
  }
  function hoursOpen(): number {
    const percentile = between(1, 100);
    if (percentile <= 50) return between(3, day);
    return percentile <= 90 ? between(day, 4 * day) : between(7, 42) * day;
  }
  /** Random hours since the cluster was founded, on average this far apart. */
  const roughlyEvery = (hours: number): number[] =>
    upTo(lastHour - foundedAt).flatMap((passed) => (between(1, hours) === 1 ? foundedAt + passed : []));

  for (const number of upTo(20)) addApplication(`app-${number}`);
  for (const folder of ["vault/core/", "vault/sys/policy/", "vault/logical/"]) addKeys(folder, 45);
  return { records, between, longAgo, addKey, addKeys, addApplication, every, roughlyEvery, previews };
}
