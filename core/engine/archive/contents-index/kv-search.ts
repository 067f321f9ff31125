import { setImmediate } from "node:timers/promises";
import type { IndexedKvEntry, KvSearchPage } from "./contract.ts";
import { decodeCursor, encodeCursor, requireValidPageLimit, resolveSearchBudgetMs } from "./cursor.ts";
import { type Glob, parseGlob } from "./glob.ts";
import { hasKeyPrefix, type KeyInput, toKeyBytes, toKeySuccessor, toPrefixEnd } from "./key-bytes.ts";
import { keepLastPerNamespace } from "./key-namespaces.ts";
import type { KvBlock } from "./kv-block.ts";
import { readEntryPerNamespace, toKvEntry } from "./kv-entry.ts";
import type { KvSequence } from "./kv-sequence.ts";
import { pageKeyBytesFull } from "./limits.ts";

export type SearchQuery = {
  /** Only keys that begin with this. */
  readonly prefix?: KeyInput;
  /** A glob for the whole key, see `parseGlob`. If unset, every key below the prefix matches. */
  readonly pattern?: string;
  readonly limit: number;
  readonly after?: string;
  /** Skips the keys that sort before this one. A cursor in `after` takes its place. */
  readonly from?: Uint8Array;
  /** The page ends after this time, whatever it found. Default: 250 ms. At least one block is always searched. */
  readonly budgetMs?: number;
};

/** The time is checked once per this many slices. Each has up to 256 keys. */
const slicesPerTimeCheck = 8;

/**
 * Finds matching keys in byte order, once for each partition and namespace that has them. See `keepLastPerNamespace`.
 *
 * @throws ContentsQueryError; ContentsIndexError
 */
export async function searchKeys(keys: KvSequence, query: SearchQuery): Promise<KvSearchPage> {
  const limit = requireValidPageLimit(query.limit);
  const endsAtMs = performance.now() + resolveSearchBudgetMs(query.budgetMs, 250);
  const prefix = toKeyBytes(query.prefix ?? "");
  const glob = parseGlob(query.pattern ?? "");
  const queryKey = `search ${prefix.toString("hex")} ${query.pattern ?? ""}`;
  const common = prefix.length > glob.head.length ? prefix : glob.head;
  const after = query.after === undefined ? (query.from ?? null) : decodeCursor(queryKey, query.after);
  if (!hasKeyPrefix(common, prefix) || !hasKeyPrefix(common, glob.head)) {
    return { items: [], next: null, ended: "end", scanned: 0 };
  }
  const from = await keys.locate(after !== null && Buffer.compare(after, common) > 0 ? after : common);
  const end = await keys.locate(toPrefixEnd(common));
  const page = new Page(glob, limit, end.keysBefore - from.keysBefore);
  let slices = 0;
  for await (const { block, start, end: sliceEnd } of keys.slices(from)) {
    if (page.scanSliceUntilDone(block, start, sliceEnd)) break;
    slices += 1;
    if (slices % slicesPerTimeCheck !== 1) continue;
    if (performance.now() >= endsAtMs) {
      await page.completeLastKeyEntries(keys);
      return page.toResult(queryKey, "budget");
    }
    // Cached blocks come without a pause, so other work needs a turn.
    await setImmediate();
  }
  return page.toResult(queryKey, page.isFull ? "limit" : "end");
}

/**
 * Collects matches. Those of the last key stay pending until another key comes, because more records of it can follow.
 */
class Page {
  private readonly items: IndexedKvEntry[] = [];
  private readonly glob: Glob;
  private readonly limit: number;
  private remainingKeys: number;
  private lastKey: Uint8Array = new Uint8Array();
  private lastMatched = false;
  /** The position of the last key's first record. */
  private lastFrom = 0;
  private scanned = 0;
  private nameBytes = 0;
  isFull = false;

  constructor(glob: Glob, limit: number, remainingKeys: number) {
    this.glob = glob;
    this.limit = limit;
    this.remainingKeys = remainingKeys;
  }

  /** True when the page is complete. */
  scanSliceUntilDone(block: KvBlock, start: number, end: number): boolean {
    for (let index = start; index < end; index += 1) {
      if (this.remainingKeys <= 0) return true;
      const isSame = this.repeatsPreviousKey(block, index, start);
      if (!isSame) this.dedupeLastKeyEntries();
      if (!isSame && (this.items.length >= this.limit || this.nameBytes >= pageKeyBytesFull)) {
        this.isFull = true;
        this.lastKey = index > start ? block.key(index - 1) : this.lastKey;
        return true;
      }
      this.remainingKeys -= 1;
      this.scanned += 1;
      const from = block.ends[index] as number;
      const to = block.ends[index + 1] as number;
      this.lastMatched = isSame ? this.lastMatched : this.glob.matches(block.keys, from, to);
      if (!this.lastMatched) continue;
      this.items.push(toKvEntry(block.key(index), block.numbers(index)));
      this.nameBytes += to - from;
    }
    if (end > start) this.lastKey = block.key(end - 1);
    return this.remainingKeys <= 0;
  }

  /** Whether a key repeats the previous one. Most differ in length or in their last bytes. */
  private repeatsPreviousKey(block: KvBlock, index: number, start: number): boolean {
    const { keys, ends } = block;
    const from = ends[index] as number;
    const to = ends[index + 1] as number;
    if (index > start) {
      const before = ends[index - 1] as number;
      return to - from === from - before && keys.compare(keys, before, from, from, to) === 0;
    }
    return this.scanned > 0 && keys.compare(this.lastKey, 0, this.lastKey.length, from, to) === 0;
  }

  /** Merges the records of the last key after all of them have come. */
  private dedupeLastKeyEntries(): void {
    if (this.items.length - this.lastFrom > 1)
      this.replaceLastKeyEntries(keepLastPerNamespace(this.items.slice(this.lastFrom)));
    this.lastFrom = this.items.length;
  }

  private replaceLastKeyEntries(entries: readonly IndexedKvEntry[]): void {
    this.items.splice(this.lastFrom, this.items.length, ...entries);
  }

  /** A page that ends here must show all records of its last key. */
  async completeLastKeyEntries(keys: KvSequence): Promise<void> {
    if (!this.lastMatched) return;
    const from = await keys.locate(this.lastKey);
    const to = await keys.locate(toKeySuccessor(this.lastKey));
    if (to.keysBefore - from.keysBefore > 1)
      this.replaceLastKeyEntries(await readEntryPerNamespace(keys, from, to));
    this.lastFrom = this.items.length;
  }

  toResult(queryKey: string, ended: KvSearchPage["ended"]): KvSearchPage {
    this.dedupeLastKeyEntries();
    const { items, scanned } = this;
    const reallyEnded = this.remainingKeys <= 0 ? "end" : ended;
    const isOver = reallyEnded === "end";
    return {
      items,
      next: isOver ? null : encodeCursor(queryKey, toKeySuccessor(this.lastKey)),
      ended: reallyEnded,
      scanned,
    };
  }
}
