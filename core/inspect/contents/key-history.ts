import { findLastSnapshotsWithKeys } from "#core/engine/archive/changes/index.ts";
import {
  type ContentsIndex,
  isSameValueFingerprint,
  noValueFingerprint,
  toKeyName,
  toPrefixRange,
  toSingleKeyRange,
} from "#core/engine/archive/contents-index/index.ts";
import { sumField } from "#core/kernel/collections/sum.ts";
import type { HistoryStep, KeyHistory } from "./contract.ts";
import {
  type FolderState,
  findFolderWrites,
  type KeySums,
  smallFolderKeys,
  sumKeys,
} from "./folder-writes.ts";

/** The latest snapshots of a datacenter: five years with one per day. */
export const historySnapshotsMax = 2_000;
const stepsMax = 200;
/** How many indexes are opened at once: enough to use the disk fully. */
const openedAtOnce = 32;
/** If a folder shrank longer ago, its keys don't count as missing: a restore would start from a very old snapshot. */
export const missingWithinMs = 30 * 24 * 3_600_000;
/** How many snapshots before a change of the folder are compared with the latest one. */
export const comparedSnapshotsMax = 50;

/** A snapshot to search, with a function that opens its index or returns null. */
export type HistorySnapshot = { id: string; takenAt: Date; open: () => Promise<ContentsIndex | null> };

/** The data of a name in one snapshot. */
type KeyState = {
  snapshot: { snapshotId: string; takenAt: string };
  /** One entry per partition and namespace of Enterprise. */
  keys: readonly { modifyIndex: number; createIndex: number; valueBytes: number }[];
  below: { keys: number; valueBytes: number };
  /** The fingerprint of the key itself, in all its namespaces. */
  values: number;
  /** Of the keys below it. null: they weren't read, because the folder is large. */
  sums: KeySums | null;
  readSums: FolderState["readSums"];
};

/**
 * Finds when a key or a folder was added, changed and removed. Each index needs one or two of its blocks, so searching
 * a thousand snapshots takes less than a second.
 * @param snapshots oldest first, like the steps.
 * @param countsLocks whether a write to a lock in the folder is a step.
 */
export async function readHistorySteps(
  name: string,
  snapshots: readonly HistorySnapshot[],
  { countsLocks = false } = {},
) {
  const readStateOrSkip = (snapshot: HistorySnapshot) =>
    readKeyState(name, snapshot, countsLocks).catch(() => null);
  const statesOrUnread: (KeyState | null)[] = [];
  for (let at = 0; at < snapshots.length; at += openedAtOnce)
    statesOrUnread.push(...(await Promise.all(snapshots.slice(at, at + openedAtOnce).map(readStateOrSkip))));
  const states = statesOrUnread.filter((state) => state !== null);
  const isKey = !name.endsWith("/") && states.some(({ keys }) => keys.length > 0);
  const measures = states.map(isKey ? measureKey : measureFolder);
  const { written, unchecked } = await findFolderWrites(isKey ? [] : states.map(toFolderState));
  const steps: HistoryStep[] = [];
  for (const [at, { snapshot }] of states.entries()) {
    const before = measures[at - 1];
    const now = measures[at];
    const change = written.has(at) ? "changed" : classifyChange(before, now);
    if (change === null || now === undefined) continue;
    const { keys, valueBytes, modifyIndex } = now;
    steps.push({
      ...snapshot,
      change,
      before: states[at - 1]?.snapshot ?? null,
      keys,
      valueBytes,
      modifyIndex,
    });
  }
  return { steps, states, measures, isKey, unchecked };
}

/** The history of a key or a folder in all snapshots of a datacenter. @param keptSnapshots oldest first. */
export async function readKeyHistory(
  name: string,
  keptSnapshots: readonly HistorySnapshot[],
): Promise<KeyHistory> {
  const snapshots = keptSnapshots.slice(-historySnapshotsMax);
  const { steps, states, measures, isKey, unchecked } = await readHistorySteps(name, snapshots);
  const lastAt = measures.findLastIndex(({ keys }) => keys > 0);
  const last = states[lastAt];
  const isNewest = last?.snapshot.snapshotId === snapshots.at(-1)?.id;
  const newestFirst = steps.reverse();
  const { missing, isMissingWhole } =
    isKey || last === undefined || !isNewest
      ? { missing: null, isMissingWhole: true }
      : await findMissingFolderKeys(name, newestFirst, snapshots, last);
  return {
    kind: isKey ? "key" : "folder",
    keyId: Buffer.from(name).toString("base64url"),
    steps: newestFirst.slice(0, stepsMax),
    olderSteps: Math.max(0, steps.length - stepsMax),
    last: last === undefined ? null : { ...last.snapshot, isNewest, keys: measures[lastAt]?.keys ?? 0 },
    missing,
    isMissingWhole: isMissingWhole && (isKey || states.length === keptSnapshots.length),
    unsearchedUntil: keptSnapshots.at(-historySnapshotsMax - 1)?.takenAt.toISOString() ?? null,
    searchedUntil: states.at(-1)?.snapshot.takenAt,
    snapshots: states.length,
    unread: snapshots.length - states.length,
    unchecked,
  };
}

/** A folder that still has keys may have lost others. */
async function findMissingFolderKeys(
  name: string,
  steps: readonly HistoryStep[],
  snapshots: readonly HistorySnapshot[],
  { snapshot: latest }: KeyState,
): Promise<Pick<KeyHistory, "missing" | "isMissingWhole">> {
  const openIndexById = (id: string) =>
    snapshots.find((snapshot) => snapshot.id === id)?.open() ?? Promise.resolve(null);
  const sinceMs = Date.parse(latest.takenAt) - missingWithinMs;
  const changes = steps.filter(({ change }) => change === "changed" || change === "removed");
  const earlier = changes
    .filter(({ takenAt }) => Date.parse(takenAt) >= sinceMs)
    .map(({ before }) => before)
    .filter((before) => before !== null)
    .slice(0, comparedSnapshotsMax)
    .map((source) => ({
      source,
      keyPaths: [{ ...toKeyName(Buffer.from(name)), isFolder: true }],
      open: () => openIndexById(source.snapshotId),
    }));
  if (earlier.length === 0) return { missing: null, isMissingWhole: changes.length === 0 };
  const index = await openIndexById(latest.snapshotId);
  const losses = index && (await findLastSnapshotsWithKeys(index, earlier).catch(() => null));
  const loss = losses?.keyPaths[0];
  return {
    missing: loss === undefined ? null : { keys: loss.keys, of: loss.of, last: loss.source },
    isMissingWhole: losses?.isWhole === true && earlier.length === changes.length,
  };
}

async function readKeyState(
  name: string,
  { id, takenAt, open }: HistorySnapshot,
  countsLocks: boolean,
): Promise<KeyState | null> {
  const index = await open();
  if (index === null) return null;
  const keys = name.endsWith("/") ? [] : await index.kv.findAll(name);
  const below = await index.kv.readTotals(name);
  const key = Buffer.from(name);
  const sumFolder = (opened: ContentsIndex) => sumKeys(opened, toPrefixRange(key), { countsLocks });
  return {
    snapshot: { snapshotId: id, takenAt: takenAt.toISOString() },
    keys,
    below,
    values:
      keys.length === 0
        ? noValueFingerprint
        : (await sumKeys(index, toSingleKeyRange(key), { countsLocks: true })).values,
    sums: below.keys > smallFolderKeys ? null : await sumFolder(index),
    readSums: () =>
      open()
        .then((again) => again && sumFolder(again))
        .catch(() => null),
  };
}

type Measure = {
  keys: number;
  valueBytes: number;
  modifyIndex: number | null;
  isSame: string;
  values: number;
};

const measureKey = ({ keys, values }: KeyState): Measure => ({
  values,
  keys: keys.length,
  valueBytes: sumField(keys, "valueBytes"),
  modifyIndex: keys.length === 1 ? (keys[0]?.modifyIndex ?? null) : null,
  // A rebuilt datacenter can use the same indexes for another value.
  isSame: keys
    .map(({ createIndex, modifyIndex, valueBytes }) => `${createIndex} ${modifyIndex} ${valueBytes}`)
    .join(),
});
const measureFolder = ({ below, sums }: KeyState): Measure => ({
  ...below,
  modifyIndex: null,
  isSame: `${below.keys} ${below.valueBytes} ${sums?.indexes}`,
  values: sums?.values ?? noValueFingerprint,
});
const toFolderState = (state: KeyState): FolderState => ({
  keys: state.below.keys,
  totals: measureFolder(state).isSame,
  readSums: state.readSums,
});

function classifyChange(before: Measure | undefined, now: Measure | undefined): HistoryStep["change"] | null {
  if (now === undefined) return null;
  if (before === undefined) return now.keys > 0 ? "first" : null;
  if (before.keys === 0) return now.keys > 0 ? "added" : null;
  if (now.keys === 0) return "removed";
  const hasKeptValues =
    before.keys === now.keys &&
    before.valueBytes === now.valueBytes &&
    isSameValueFingerprint(before.values, now.values);
  return before.isSame === now.isSame || hasKeptValues ? null : "changed";
}
