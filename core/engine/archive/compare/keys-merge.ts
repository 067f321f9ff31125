import type { KvDifference } from "./contract.ts";
import { type BufferedKvRecord, compareKeyOrder, findDifferingKvParts, toKvDifference } from "./kv-entry.ts";

/** Gets the difference of each key, or null if nothing differs. A returned promise is awaited before the next key. */
export type TakeKey = (difference: KvDifference | null, entry: BufferedKvRecord) => Promise<void> | undefined;

export type MergeSide = {
  /** The next key, or null if none is waiting. */
  readonly head: () => BufferedKvRecord | null;
  readonly shift: () => void;
  /** False as soon as a key is out of order. */
  readonly inOrder: () => boolean;
  /** Whether the archive verified; null while it is being read. */
  readonly verified: () => boolean | null;
};

export type KeysMerge = {
  /** Merges the waiting keys. Call it when a key came or an archive ended. Extra calls are harmless. */
  readonly advance: () => void;
  /**
   * Resolves with true after all keys of both sides were merged, and with false as soon as one side can't be merged:
   * its archive did not verify, or its keys aren't in order. Rejects with errors of `handleKey`.
   */
  readonly done: Promise<boolean>;
};

/** Merges the keys of two archives as they come, so that only a few wait at a time. */
export function createKeysMerge(
  a: MergeSide,
  b: MergeSide,
  handleKey: TakeKey,
  onTaken: () => void,
): KeysMerge {
  const { promise: done, resolve: settle, reject: fail } = Promise.withResolvers<boolean>();
  let busy = false;

  /** Returns a promise if the caller must wait. */
  const mergeWaiting = (): Promise<void> | undefined => {
    for (;;) {
      if (cannotBeMerged(a) || cannotBeMerged(b)) {
        settle(false);
        return undefined;
      }
      const before = a.head();
      const after = b.head();
      if ((before === null && a.verified() === null) || (after === null && b.verified() === null)) {
        return undefined;
      }
      if (before === null && after === null) {
        settle(true);
        return undefined;
      }
      const wait = shiftAndReportNextKey(a, b, before, after, handleKey);
      if (wait !== undefined) {
        return wait;
      }
    }
  };
  const advance = (): void => {
    if (busy) {
      return;
    }
    try {
      const wait = mergeWaiting();
      if (wait !== undefined) {
        busy = true;
        wait.then(() => {
          busy = false;
          advance();
        }, fail);
      }
    } catch (error) {
      busy = true;
      fail(error);
    }
    onTaken();
  };
  return { advance, done };
}

function cannotBeMerged(side: MergeSide): boolean {
  return side.verified() === false || !side.inOrder();
}

function shiftAndReportNextKey(
  a: MergeSide,
  b: MergeSide,
  before: BufferedKvRecord | null,
  after: BufferedKvRecord | null,
  handleKey: TakeKey,
): Promise<void> | undefined {
  const order = before === null ? 1 : after === null ? -1 : compareKeyOrder(before, after);
  if (order <= 0) {
    a.shift();
  }
  if (order >= 0) {
    b.shift();
  }
  return reportPair(order <= 0 ? before : null, order >= 0 ? after : null, handleKey);
}

/** Reports the change of one key. At least one side has it. */
function reportPair(
  before: BufferedKvRecord | null,
  after: BufferedKvRecord | null,
  handleKey: TakeKey,
): Promise<void> | undefined {
  if (before === null || after === null) {
    const only = after ?? before;
    return only === null
      ? undefined
      : handleKey(toKvDifference(before === null ? "added" : "removed", before, after), only);
  }
  const parts = findDifferingKvParts(before, after);
  if (parts.length > 0) {
    return handleKey(toKvDifference("changed", before, after, parts), after);
  }
  const same = before.modifyIndex === after.modifyIndex;
  return handleKey(same ? null : toKvDifference("touched", before, after), after);
}

/** Keys in memory, for archives with unsorted keys. If a key exists twice, the last one counts. */
type KeyMap = ReadonlyMap<string, BufferedKvRecord>;

/** Compares the keys of two archives that were read whole, in the order of their bytes. */
export async function compareKeyMaps(a: KeyMap, b: KeyMap, handleKey: TakeKey): Promise<void> {
  const added = [...b.keys()].filter((key) => !a.has(key));
  for (const key of [...a.keys(), ...added].sort(byCodeUnits)) {
    await reportPair(a.get(key) ?? null, b.get(key) ?? null, handleKey);
  }
}

/** Keys are Latin-1 text here, so this is the order of their bytes. */
function byCodeUnits(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
