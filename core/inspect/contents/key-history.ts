import { findLastHolders } from "#core/engine/archive/changes/index.ts";
import { type ContentsIndex, toKeyName } from "#core/engine/archive/contents-index/index.ts";
import type { HistoryStep, KeyHistory } from "./contract.ts";
import { type FolderState, findWrites, smallFolderKeys, sumOfIndexes } from "./folder-writes.ts";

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
export type Looked = { id: string; takenAt: Date; open: () => Promise<ContentsIndex | null> };

/** The data of a name in one snapshot. */
type Held = {
  snapshot: { snapshotId: string; takenAt: string };
  /** One entry per partition and namespace of Enterprise. */
  keys: readonly { modifyIndex: number; createIndex: number; valueBytes: number }[];
  below: { keys: number; valueBytes: number };
  /** The sum of the indexes below it. null: it wasn't read, because the folder is large. */
  sum: number | null;
  readSum: FolderState["readSum"];
};

/**
 * Finds when a key or a folder was added, changed and removed, in all snapshots of a datacenter. Each index needs one
 * or two of its blocks, so searching a thousand snapshots takes less than a second.
 * @param kept oldest first.
 */
export async function historyOf(name: string, kept: readonly Looked[]): Promise<KeyHistory> {
  const snapshots = kept.slice(-historySnapshotsMax);
  const lookOrSkip = (snapshot: Looked) => look(name, snapshot).catch(() => null);
  const found: (Held | null)[] = [];
  for (let at = 0; at < snapshots.length; at += openedAtOnce)
    found.push(...(await Promise.all(snapshots.slice(at, at + openedAtOnce).map(lookOrSkip))));
  const all = found.filter((one) => one !== null);
  const isKey = !name.endsWith("/") && all.some(({ keys }) => keys.length > 0);
  const measures = all.map(isKey ? measureKey : measureFolder);
  const { written, unchecked } = await findWrites(isKey ? [] : all.map(toFolderState));
  const steps: HistoryStep[] = [];
  for (const [at, { snapshot }] of all.entries()) {
    const [before, now] = [measures[at - 1], measures[at]];
    const change = written.has(at) ? "changed" : changeOf(before, now);
    if (change === null || now === undefined) continue;
    const { keys, valueBytes, modifyIndex } = now;
    steps.push({ ...snapshot, change, before: all[at - 1]?.snapshot ?? null, keys, valueBytes, modifyIndex });
  }
  const lastAt = measures.findLastIndex(({ keys }) => keys > 0);
  const last = all[lastAt];
  const isNewest = last === found.at(-1);
  const newestFirst = steps.reverse();
  const { missing, isMissingWhole } =
    isKey || last === undefined || !isNewest
      ? { missing: null, isMissingWhole: true }
      : await lossOf(name, newestFirst, snapshots, last);
  return {
    kind: isKey ? "key" : "folder",
    keyId: Buffer.from(name).toString("base64url"),
    steps: newestFirst.slice(0, stepsMax),
    olderSteps: Math.max(0, steps.length - stepsMax),
    last: last === undefined ? null : { ...last.snapshot, isNewest, keys: measures[lastAt]?.keys ?? 0 },
    missing,
    isMissingWhole: isMissingWhole && (isKey || all.length === kept.length),
    unsearchedUntil: kept.at(-historySnapshotsMax - 1)?.takenAt.toISOString() ?? null,
    searchedUntil: all.at(-1)?.snapshot.takenAt,
    snapshots: all.length,
    unread: found.length - all.length,
    unchecked,
  };
}

/** A folder that still has keys may have lost others. */
async function lossOf(
  name: string,
  steps: readonly HistoryStep[],
  snapshots: readonly Looked[],
  { snapshot: latest }: Held,
): Promise<Pick<KeyHistory, "missing" | "isMissingWhole">> {
  const openOf = (id: string) => snapshots.find((one) => one.id === id)?.open() ?? Promise.resolve(null);
  const sinceMs = Date.parse(latest.takenAt) - missingWithinMs;
  const changes = steps.filter(({ change }) => change === "changed" || change === "removed");
  const earlier = changes
    .flatMap(({ takenAt, before }) => (before !== null && Date.parse(takenAt) >= sinceMs ? [before] : []))
    .slice(0, comparedSnapshotsMax)
    .map((source) => ({
      source,
      keyPaths: [{ ...toKeyName(Buffer.from(name)), isFolder: true }],
      open: () => openOf(source.snapshotId),
    }));
  if (earlier.length === 0) return { missing: null, isMissingWhole: changes.length === 0 };
  const index = await openOf(latest.snapshotId);
  const losses = index && (await findLastHolders(index, earlier).catch(() => null));
  const loss = losses?.keyPaths[0];
  return {
    missing: loss === undefined ? null : { keys: loss.keys, of: loss.of, last: loss.source },
    isMissingWhole: losses?.isWhole === true && earlier.length === changes.length,
  };
}

async function look(name: string, { id, takenAt, open }: Looked): Promise<Held | null> {
  const index = await open();
  if (index === null) return null;
  const keys = name.endsWith("/") ? [] : await index.kv.findAll(name);
  const below = await index.kv.stats(name);
  return {
    snapshot: { snapshotId: id, takenAt: takenAt.toISOString() },
    keys,
    below,
    sum: below.keys > smallFolderKeys ? null : await sumOfIndexes(index, name),
    readSum: () =>
      open()
        .then((again) => again && sumOfIndexes(again, name))
        .catch(() => null),
  };
}

type Measure = { keys: number; valueBytes: number; modifyIndex: number | null; isSame: string };

const measureKey = ({ keys }: Held): Measure => ({
  keys: keys.length,
  valueBytes: keys.reduce((sum, { valueBytes }) => sum + valueBytes, 0),
  modifyIndex: keys.length === 1 ? (keys[0]?.modifyIndex ?? null) : null,
  // A rebuilt datacenter can use the same indexes for another value.
  isSame: keys
    .map(({ createIndex, modifyIndex, valueBytes }) => `${createIndex} ${modifyIndex} ${valueBytes}`)
    .join(),
});
const measureFolder = ({ below, sum }: Held): Measure => ({
  ...below,
  modifyIndex: null,
  isSame: `${below.keys} ${below.valueBytes} ${sum}`,
});
const toFolderState = (held: Held): FolderState => ({
  keys: held.below.keys,
  totals: measureFolder(held).isSame,
  readSum: held.readSum,
});

function changeOf(before: Measure | undefined, now: Measure | undefined): HistoryStep["change"] | null {
  if (now === undefined) return null;
  if (before === undefined) return now.keys > 0 ? "first" : null;
  if (before.keys === 0) return now.keys > 0 ? "added" : null;
  if (now.keys === 0) return "removed";
  return before.isSame === now.isSame ? null : "changed";
}
