import type { IndexKvReader, KeyRange } from "../contents-index/kv-reader.ts";
import type { KvSlice } from "../contents-index/kv-sequence.ts";
import { isLongKey, shortenLongKey } from "../contents-index/short-key.ts";
import { isSameValueFingerprint } from "../contents-index/value-fingerprint.ts";
import type { ChangeCounts, ChangeType } from "./contract.ts";

/**
 * Called for each change, with the key's bytes from `start` to `end`, which are overwritten later.
 */
type OnKeyChange = (change: ChangeType, keys: Buffer, start: number, end: number) => void;

/**
 * What counts as a changed key. `writes`: every write. `values`: not a write that is known to have kept the value and the
 * flags. Whatever decides a restore or a lost write needs `writes`.
 */
export type KeyChangeBasis = "writes" | "values";

type Counts = { -readonly [name in keyof ChangeCounts]: number };

/**
 * Compares the keys of both snapshots side by side. A key was written again if its indexes changed: within one
 * datacenter, Consul changes them with every write, and only then. The length of the value is compared, too, because a
 * rebuilt datacenter starts counting at 1 again.
 */
export async function compareIndexedKeys(
  before: IndexKvReader,
  after: IndexKvReader,
  basis: KeyChangeBasis,
  onChange: OnKeyChange,
): Promise<ChangeCounts> {
  const counts: Counts = { added: 0, changed: 0, removed: 0, churn: 0 };
  await walkKeyChanges(before, after, (change, { block, marks, at }, earlier) => {
    // The holder of a lock writes its key again with every election.
    if (marks.locks[at] === 1) {
      counts.churn += 1;
      return;
    }
    if (
      basis === "values" &&
      earlier !== undefined &&
      isSameValueFingerprint(earlier.block.valueFingerprint(earlier.at), block.valueFingerprint(at))
    )
      return;
    counts[change] += 1;
    onChange(change, block.keys, block.ends[at] ?? 0, block.ends[at + 1] ?? 0);
  });
  return counts;
}

/**
 * @param onKeyChange gets each key that differs, and for a changed one also its earlier version
 * @param range if unset, all keys
 * @param hasEnough ends the walk at the next block
 */
export async function walkKeyChanges(
  before: IndexKvReader,
  after: IndexKvReader,
  onKeyChange: (change: ChangeType, key: KeyReadPosition, earlier?: KeyReadPosition) => void,
  range?: KeyRange,
  hasEnough: () => boolean = () => false,
): Promise<void> {
  const earlierSlices = before.slices(range);
  const laterSlices = after.slices(range);
  let earlierKey = await readNextSlice(earlierSlices);
  let laterKey = await readNextSlice(laterSlices);
  while ((earlierKey !== null || laterKey !== null) && !hasEnough()) {
    // Compares until one of the two blocks ends.
    while (
      (earlierKey === null || earlierKey.at < earlierKey.end) &&
      (laterKey === null || laterKey.at < laterKey.end)
    ) {
      const order =
        earlierKey === null ? 1 : laterKey === null ? -1 : compareKeysAtPositions(earlierKey, laterKey);
      if (earlierKey !== null && order < 0) {
        if (!hasLongKey(earlierKey) || !(await hasShortenedKey(after, earlierKey)))
          onKeyChange("removed", earlierKey);
      } else if (laterKey !== null && order > 0) onKeyChange("added", laterKey);
      else if (laterKey !== null && earlierKey !== null && wasRewritten(earlierKey, laterKey))
        onKeyChange("changed", laterKey, earlierKey);
      if (earlierKey !== null && order <= 0) earlierKey.at += 1;
      if (laterKey !== null && order >= 0) laterKey.at += 1;
    }
    if (earlierKey !== null && earlierKey.at >= earlierKey.end)
      earlierKey = await readNextSlice(earlierSlices);
    if (laterKey !== null && laterKey.at >= laterKey.end) laterKey = await readNextSlice(laterSlices);
  }
}

/** The reading position in one snapshot. */
export type KeyReadPosition = Pick<KvSlice, "block" | "end"> & {
  readonly marks: ReturnType<KvSlice["block"]["marks"]>;
  at: number;
};

async function readNextSlice(slices: ReturnType<IndexKvReader["slices"]>): Promise<KeyReadPosition | null> {
  const { value, done } = await slices.next();
  return done === true
    ? null
    : { block: value.block, marks: value.block.marks(), at: value.start, end: value.end };
}

const hasLongKey = ({ block, at }: KeyReadPosition): boolean =>
  isLongKey((block.ends[at + 1] ?? 0) - (block.ends[at] ?? 0));

/** The index of an earlier version lists a long key in full. It wasn't removed if the next one has its shortened name. */
const hasShortenedKey = async (after: IndexKvReader, { block, at }: KeyReadPosition): Promise<boolean> =>
  (await after.find(shortenLongKey(block.key(at)))) !== null;

function wasRewritten(earlierKey: KeyReadPosition, laterKey: KeyReadPosition): boolean {
  return (
    earlierKey.marks.modifyIndexes[earlierKey.at] !== laterKey.marks.modifyIndexes[laterKey.at] ||
    earlierKey.marks.createIndexes[earlierKey.at] !== laterKey.marks.createIndexes[laterKey.at] ||
    getValueSize(earlierKey) !== getValueSize(laterKey)
  );
}

const getValueSize = ({ block, at }: KeyReadPosition): number =>
  block.valueBytesBefore(at + 1) - block.valueBytesBefore(at);

/** A loop, as most neighbours are equal or differ in their last bytes: a call of Buffer.compare costs more. */
function compareKeysAtPositions(earlierKey: KeyReadPosition, laterKey: KeyReadPosition): number {
  const a = earlierKey.block.keys;
  const b = laterKey.block.keys;
  let from = earlierKey.block.ends[earlierKey.at] ?? 0;
  let to = laterKey.block.ends[laterKey.at] ?? 0;
  const endA = earlierKey.block.ends[earlierKey.at + 1] ?? 0;
  const endB = laterKey.block.ends[laterKey.at + 1] ?? 0;
  while (from < endA && to < endB) {
    const difference = (a[from] ?? 0) - (b[to] ?? 0);
    if (difference !== 0) return difference;
    from += 1;
    to += 1;
  }
  const order = endA - from - (endB - to);
  return order === 0 && earlierKey.marks.namespaces.size + laterKey.marks.namespaces.size > 0
    ? compareNamespaces(earlierKey, laterKey)
    : order;
}

/** Several namespaces of Consul Enterprise can have the key. */
function compareNamespaces(earlierKey: KeyReadPosition, laterKey: KeyReadPosition): number {
  const a = earlierKey.marks.namespaces.get(earlierKey.at) ?? "";
  const b = laterKey.marks.namespaces.get(laterKey.at) ?? "";
  return a === b ? 0 : a < b ? -1 : 1;
}
