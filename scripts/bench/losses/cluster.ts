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

export const listNumbersBelow = (count: number): number[] => [...Array(count).keys()];

export const createLifetime = (createdAt: number, hours: number): Required<Lifetime> => ({
  createdAt,
  deletedAt: createdAt + hours,
});

export const isPresent = ({ createdAt, deletedAt = Infinity }: Lifetime, hour: number): boolean =>
  createdAt <= hour && hour < deletedAt;

/** Counts the records that exist in an hour, by bisection, because a folder can have had thousands. */
export function createPresenceCounter(lifetimes: readonly Lifetime[]): (hour: number) => number {
  const creations = Float64Array.from(lifetimes, ({ createdAt }) => createdAt).sort();
  const deletions = Float64Array.from(lifetimes, ({ deletedAt = Infinity }) => deletedAt).sort();
  return (hour) => countUntil(creations, hour) - countUntil(deletions, hour);
}

function countUntil(sortedHours: Float64Array, hour: number): number {
  let from = 0;
  for (let to = sortedHours.length; from < to;) {
    const middle = Math.floor((from + to) / 2);
    if ((sortedHours[middle] ?? Infinity) <= hour) from = middle + 1;
    else to = middle;
  }
  return from;
}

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
export const getRaftIndex = (hour: number): number => raftIndexes.get(hour) ?? 0;

/** It starts with 20 applications and Vault's storage, which are between two months and two years old. */
export function createCluster(seed: number) {
  const records: MadeRecord[] = [];
  let random = (seed * 1_103_515_245) % 2_147_483_647;

  function pickBetween(least: number, most: number): number {
    random = (random * 48_271) % 2_147_483_647;
    return least + (random % (most - least + 1));
  }
  const pickOldLifetime = (): Lifetime => ({ createdAt: -pickBetween(60, 700) * day });

  function addKey(name: string, valueBytes: number, lifetime = pickOldLifetime()): void {
    records.push({ kind: "kv", name, valueBytes, ...lifetime });
  }
  function addKeys(prefix: string, count: number, lifetime = pickOldLifetime()): void {
    for (const number of listNumbersBelow(count))
      records.push({ kind: "kv", name: `${prefix}${number}`, ...lifetime });
  }
  function addApplication(name: string, lifetime = pickOldLifetime()): void {
    addKeys(`config/${name}/`, pickBetween(15, 40), lifetime);
    for (const kind of ["config-entry", "acl-policy", "acl-token"] as const)
      records.push({ kind, name, ...lifetime });
  }
  /** The hours of a job that began months before the first snapshot. */
  function* repeatEvery(hours: number): Generator<number> {
    for (let hour = pickBetween(0, hours - 1) - 130 * day; hour < lastHour; hour += hours) yield hour;
  }
  /** Most preview environments last a few days, and some for six weeks. */
  function* generatePreviews(): Generator<Lifetime> {
    for (const hour of repeatEvery(1))
      if (isWorkTime(hour) && pickBetween(1, 3) === 1) yield createLifetime(hour, pickHoursOpen());
  }
  function pickHoursOpen(): number {
    const percentile = pickBetween(1, 100);
    if (percentile <= 50) return pickBetween(3, day);
    return percentile <= 90 ? pickBetween(day, 4 * day) : pickBetween(7, 42) * day;
  }
  /** Random hours since the cluster was founded, on average this far apart. */
  const repeatRoughlyEvery = (hours: number): number[] =>
    listNumbersBelow(lastHour - foundedAt).flatMap((passed) =>
      pickBetween(1, hours) === 1 ? foundedAt + passed : [],
    );

  for (const number of listNumbersBelow(20)) addApplication(`app-${number}`);
  for (const folder of ["vault/core/", "vault/sys/policy/", "vault/logical/"]) addKeys(folder, 45);
  return {
    records,
    pickBetween,
    pickOldLifetime,
    addKey,
    addKeys,
    addApplication,
    repeatEvery,
    repeatRoughlyEvery,
    generatePreviews,
  };
}
