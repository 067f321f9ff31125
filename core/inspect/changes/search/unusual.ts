// Decides which absent records are a loss at all, and so keep a snapshot. Their age can only add to that.
import { keyBytesOfId } from "#core/engine/archive/contents-index/index.ts";
import { groupBy } from "#core/kernel/group-by.ts";
import type { Deleted } from "../age-rule.ts";
import { foldersOf, isCountedIn } from "../losses/lost-counts.ts";
import { type Missing, type MissingRecord, together, toNameSet } from "../losses/missing.ts";
import { toFolder } from "../losses/missing-parts.ts";
import type { LossStore } from "../losses/store.ts";
import type { LossKind } from "../names.ts";
import { createRoutine, routineMs, type Unusual } from "../routine.ts";
import { isLargeFall, type Lost } from "../rule.ts";
import type { Absent, Excuses } from "./find-absent.ts";
import type { Observation } from "./observation.ts";

/** The folders and types that lose more than they did in the past week, up to a time. */
async function unusualAmounts(
  absent: Absent,
  observation: Observation,
  store: LossStore,
  until = observation.at,
): Promise<Unusual> {
  const atMs = observation.at.getTime();
  const history = await store.history(observation, new Date(atMs - routineMs), until);
  const whole = groupBy(
    absent.records.filter(({ isItem }) => !isItem),
    ({ kind }) => kind,
  );
  const amounts = [...absent.shortfalls, ...[...whole].map(([kind, its]) => ({ kind, count: its.length }))];
  return createRoutine(history.filter(({ id }) => id !== observation.snapshot?.id)).lostIn({
    takenAt: new Date(atMs + 1).toISOString(),
    kinds: amounts.map(({ kind, count }) => ({ kind, added: 0, changed: 0, removed: count })),
    mostlyIn: [],
    removedFrom: absent.keyPaths,
  });
}

/** Leaves out turnover and the usual amounts, but no part of a large loss, no watched key, and nothing without an excuse. */
export async function unusualOf(
  absent: Absent,
  { lostCounts, excuses }: { lostCounts: readonly Lost[]; excuses: Excuses },
  observation: Observation,
  store: LossStore,
): Promise<Missing> {
  const shortfalls = absent.shortfalls.filter(
    (one) => isCountedIn(lostCounts, one) || isLargeFall(one.of, one.of - one.count),
  );
  const unusual = await unusualAmounts({ ...absent, shortfalls }, observation, store);
  const isLost = (one: { kind: LossKind }) =>
    isCountedIn(lostCounts, one) || unusual.kinds.some(({ kind }) => kind === one.kind);
  const whole = new Set(absent.records.flatMap(({ isItem, identity }) => (isItem ? [] : identity)));
  const isUsual = (one: MissingRecord) =>
    one.isItem ? whole.has(one.identity) && !isLost({ kind: "config-entry" }) : !isLost(one);
  const matters = (one: MissingRecord) => !excuses.hasRecord(one) || (one.isNeeded && !excuses.isYoung(one));
  const watched = observation.watchedFolders.map(toFolder);
  const keys = toNameSet(
    await absent.keys.hashes([...unusual.keyPaths, ...foldersOf(lostCounts), ...watched]),
  );
  keys.addHashes(await absent.keys.where((key) => !excuses.hasKey(key)).hashes(absent.keyPaths));
  return {
    ...together([]),
    keys: keys.hashes(),
    watchedKeys: await absent.keys.hashes(watched),
    records: absent.records.filter((one) => !isUsual(one) || matters(one)),
    shortfalls: shortfalls.filter(isLost),
  };
}

/** For a week after an upgrade, the summaries without ages excuse the keys and tokens that they excused before. */
export async function routineWithoutAges(absent: Absent, observation: Observation, store: LossStore) {
  const firstAt = await store.ages.firstAt(observation);
  const until = firstAt === null ? observation.at : new Date(firstAt.getTime() - 1);
  const { keyPaths, kinds } = await unusualAmounts(absent, observation, store, until);
  const usual = absent.keyPaths
    .filter((keyPath) => !keyPaths.includes(keyPath))
    .map(({ keyId, isFolder }) => ({ path: keyBytesOfId(keyId).toString("latin1"), isFolder }));
  return ({ kind, name }: Deleted): boolean =>
    kind === "kv"
      ? usual.some(({ path, isFolder }) => (isFolder ? name.startsWith(path) : name === path))
      : kind === "acl-token" && kinds.every((one) => one.kind !== kind);
}
