import type { KvNumbers } from "./contract.ts";
import { createDamagedIndexError } from "./errors.ts";
import type { KvBlock } from "./kv-block.ts";
import type { KvRunReader, RunCursor } from "./kv-run-reader.ts";

/** A position between two keys of the whole index: one position in each run, and the totals before it. */
export type KvCursor = {
  readonly runs: readonly RunCursor[];
  readonly keysBefore: number;
  readonly valueBytesBefore: number;
};

/** The keys `start` to `end` of a block, which are next in order. */
export type KvSlice = { readonly block: KvBlock; readonly start: number; readonly end: number };

/** All runs as one sequence in byte order. Repeated keys are sorted by their offset in state.bin. */
export type KvSequence = {
  readonly locate: (key: Uint8Array | null) => Promise<KvCursor>;
  /** The key at a position, or undefined at the end. It is a view into the cache: copy it to keep it. */
  readonly peekKey: (cursor: KvCursor) => Promise<Uint8Array | undefined>;
  /** All keys from a position on, in order. Stopping early costs nothing. */
  readonly slices: (from: KvCursor) => AsyncGenerator<KvSlice, void, undefined>;
};

/** @param runs at least one. Only archives that no Consul server wrote have more. */
export function createKvSequence(runs: readonly KvRunReader[]): KvSequence {
  const locate = async (key: Uint8Array | null): Promise<KvCursor> => {
    const runCursors: RunCursor[] = [];
    let keysBefore = 0;
    let valueBytesBefore = 0;
    for (const run of runs) {
      const runCursor = await run.locate(key);
      runCursors.push(runCursor);
      keysBefore += runCursor.keysBefore;
      valueBytesBefore += runCursor.valueBytesBefore;
    }
    return { runs: runCursors, keysBefore, valueBytesBefore };
  };
  const readHeads = async (cursor: KvCursor): Promise<Head[]> => {
    const runHeads: Head[] = [];
    for (const [number, run] of runs.entries()) {
      const head = await toHead(run, cursor.runs[number]);
      if (head !== undefined) runHeads.push(head);
    }
    return runHeads;
  };
  const peekKey = async (cursor: KvCursor) => {
    const head = findSmallestHead(await readHeads(cursor));
    return head?.block.key(head.index);
  };
  const slices = async function* (from: KvCursor) {
    const open = await readHeads(from);
    while (open.length > 1) {
      const head = findSmallestHead(open);
      if (head === undefined) return;
      yield { block: head.block, start: head.index, end: head.index + 1 };
      if (!(await advance(head, 1))) open.splice(open.indexOf(head), 1);
    }
    const last = open[0];
    while (last !== undefined) {
      yield { block: last.block, start: last.index, end: last.block.count };
      if (!(await advance(last, last.block.count - last.index))) return;
    }
  };
  return { locate, peekKey, slices };
}

/** The reading position in one run. */
type Head = { readonly run: KvRunReader; number: number; block: KvBlock; index: number };

async function toHead(run: KvRunReader, runCursor: RunCursor | undefined): Promise<Head | undefined> {
  if (runCursor === undefined) return undefined;
  const block = await run.loadBlock(runCursor.block);
  if (block === undefined) return undefined;
  if (runCursor.index >= block.count) throw createDamagedIndexError("a block is empty");
  return { run, number: runCursor.block, block, index: runCursor.index };
}

/** False at the run's end. */
async function advance(head: Head, by: number): Promise<boolean> {
  head.index += by;
  if (head.index < head.block.count) return true;
  const next = await head.run.loadBlock(head.number + 1);
  if (next === undefined) return false;
  if (next.count === 0) throw createDamagedIndexError("a block is empty");
  head.number += 1;
  head.block = next;
  head.index = 0;
  return true;
}

function findSmallestHead(heads: readonly Head[]): Head | undefined {
  let least = heads[0];
  if (least === undefined || heads.length === 1) return least;
  for (const head of heads) if (isBefore(head, least)) least = head;
  return least;
}

function isBefore(a: Head, b: Head): boolean {
  const order = Buffer.compare(a.block.key(a.index), b.block.key(b.index));
  return order === 0 ? getHeadNumbers(a).offset < getHeadNumbers(b).offset : order < 0;
}

function getHeadNumbers(head: Head): KvNumbers {
  return head.block.numbers(head.index);
}
