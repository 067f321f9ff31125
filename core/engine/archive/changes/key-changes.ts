import type { KvReader } from "../contents-index/kv-reader.ts";
import type { KvSlice } from "../contents-index/kv-sequence.ts";
import { isLongKey, shortenLongKey } from "../contents-index/short-key.ts";
import type { Change, ChangeCounts } from "./contract.ts";

/**
 * Called for each change, with the key's bytes from `start` to `end`, which are overwritten later.
 */
export type OnKeyChange = (change: Change, keys: Buffer, start: number, end: number) => void;

type Counts = { -readonly [name in keyof ChangeCounts]: number };

/**
 * Compares the keys of both snapshots side by side. A key was written again if its indexes changed: within one
 * datacenter, Consul changes them with every write, and only then. The length of the value is compared, too, because a
 * rebuilt datacenter starts counting at 1 again.
 */
export async function compareKeys(
  before: KvReader,
  after: KvReader,
  onChange: OnKeyChange,
): Promise<ChangeCounts> {
  const counts: Counts = { added: 0, changed: 0, removed: 0, churn: 0 };
  await walkKeyChanges(before, after, (change, { block, marks, at }) => {
    // The holder of a lock writes its key again with every election.
    if (marks.locks[at] === 1) {
      counts.churn += 1;
      return;
    }
    counts[change] += 1;
    onChange(change, block.keys, block.ends[at] ?? 0, block.ends[at + 1] ?? 0);
  });
  return counts;
}

/** @param tell gets each key that differs, and for a changed one also its earlier version */
export async function walkKeyChanges(
  before: KvReader,
  after: KvReader,
  tell: (change: Change, key: Side, earlier?: Side) => void,
): Promise<void> {
  const olds = before.slices();
  const news = after.slices();
  let old = await readNextSlice(olds);
  let now = await readNextSlice(news);
  while (old !== null || now !== null) {
    // Continues to the end of the shorter block without waiting.
    while ((old === null || old.at < old.end) && (now === null || now.at < now.end)) {
      const order = old === null ? 1 : now === null ? -1 : compareSides(old, now);
      if (old !== null && order < 0) {
        if (!hasLongKey(old) || !(await isShortenedIn(after, old))) tell("removed", old);
      } else if (now !== null && order > 0) tell("added", now);
      else if (now !== null && old !== null && isWritten(old, now)) tell("changed", now, old);
      if (old !== null && order <= 0) old.at += 1;
      if (now !== null && order >= 0) now.at += 1;
    }
    if (old !== null && old.at >= old.end) old = await readNextSlice(olds);
    if (now !== null && now.at >= now.end) now = await readNextSlice(news);
  }
}

/** The reading position in one snapshot. */
export type Side = Pick<KvSlice, "block" | "end"> & {
  readonly marks: ReturnType<KvSlice["block"]["marks"]>;
  at: number;
};

async function readNextSlice(slices: ReturnType<KvReader["slices"]>): Promise<Side | null> {
  const { value, done } = await slices.next();
  return done === true
    ? null
    : { block: value.block, marks: value.block.marks(), at: value.start, end: value.end };
}

const hasLongKey = ({ block, at }: Side): boolean =>
  isLongKey((block.ends[at + 1] ?? 0) - (block.ends[at] ?? 0));

/** The index of an earlier version lists a long key in full. It wasn't removed if the next one has its shortened name. */
const isShortenedIn = async (after: KvReader, { block, at }: Side): Promise<boolean> =>
  (await after.find(shortenLongKey(block.key(at)))) !== null;

function isWritten(old: Side, now: Side): boolean {
  return (
    old.marks.modifyIndexes[old.at] !== now.marks.modifyIndexes[now.at] ||
    old.marks.createIndexes[old.at] !== now.marks.createIndexes[now.at] ||
    getValueSize(old) !== getValueSize(now)
  );
}

const getValueSize = ({ block, at }: Side): number =>
  block.valueBytesBefore(at + 1) - block.valueBytesBefore(at);

/** A loop, as most neighbours are equal or differ in their last bytes: a call of Buffer.compare costs more. */
function compareSides(old: Side, now: Side): number {
  const a = old.block.keys;
  const b = now.block.keys;
  let from = old.block.ends[old.at] ?? 0;
  let to = now.block.ends[now.at] ?? 0;
  const endA = old.block.ends[old.at + 1] ?? 0;
  const endB = now.block.ends[now.at + 1] ?? 0;
  while (from < endA && to < endB) {
    const difference = (a[from] ?? 0) - (b[to] ?? 0);
    if (difference !== 0) return difference;
    from += 1;
    to += 1;
  }
  const order = endA - from - (endB - to);
  return order === 0 && old.marks.namespaces.size + now.marks.namespaces.size > 0
    ? compareNamespaces(old, now)
    : order;
}

/** Several namespaces of Consul Enterprise can have the key. */
function compareNamespaces(old: Side, now: Side): number {
  const a = old.marks.namespaces.get(old.at) ?? "";
  const b = now.marks.namespaces.get(now.at) ?? "";
  return a === b ? 0 : a < b ? -1 : 1;
}
