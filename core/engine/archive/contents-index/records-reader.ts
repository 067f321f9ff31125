import { setImmediate } from "node:timers/promises";
import type { RecordFields, RecordKind } from "../records/visitor.ts";
import { createBlockCache } from "./block-cache.ts";
import { type IndexSource, readBlock } from "./blocks.ts";
import type { IndexedRecord, IndexedRecordsPage } from "./contract.ts";
import { decodeCursor, encodeCursor, requireValidPageLimit, resolveSearchBudgetMs } from "./cursor.ts";
import { ContentsQueryError, createDamagedIndexError } from "./errors.ts";
import { pageRecordCharsFull } from "./limits.ts";
import { decodeRecordLine, mayLineMatchFilter, toRecordFilter } from "./record-lines.ts";
import type { KindDirectory } from "./tail-reader.ts";

type RecordsQuery = {
  readonly limit: number;
  readonly after?: string;
  /** Only records with this text in their identity or in any text or number of their fields. Case-insensitive. */
  readonly filter?: string;
  /** Hides more than the index does. The filter only finds what this leaves. */
  readonly redact?: (fields: RecordFields) => RecordFields;
  /** See `SearchQuery`. */
  readonly budgetMs?: number;
};

export type RecordsReader = (kind: RecordKind, query: RecordsQuery) => Promise<IndexedRecordsPage>;

const emptyPage: IndexedRecordsPage = { items: [], next: null, ended: "end", scanned: 0 };

/** Returns pages with the records of one kind, in the order of state.bin. */
export function createRecordsReader(
  source: IndexSource,
  kinds: readonly KindDirectory[],
  cacheBytes: number,
): RecordsReader {
  const cache = createBlockCache<readonly string[]>(cacheBytes);
  const load = async (directory: KindDirectory, block: number): Promise<readonly string[]> => {
    const range = directory.ranges[block];
    if (range === undefined) return [];
    const cachedLines = cache.get(range.position);
    if (cachedLines !== undefined) return cachedLines;
    const lines = await readLines(source, directory, block);
    cache.set(range.position, lines, range.rawBytes * 2 + 200);
    return lines;
  };
  return async (kind, query) => {
    const limit = requireValidPageLimit(query.limit);
    const endsAtMs = performance.now() + resolveSearchBudgetMs(query.budgetMs, 250);
    const filter = toRecordFilter(query.filter ?? "");
    const queryKey = `records ${kind} ${filter.text}`;
    const first = query.after === undefined ? 0 : decodeOrdinal(decodeCursor(queryKey, query.after));
    const directory = kinds.find((candidate) => candidate.kind === kind);
    if (directory === undefined) return emptyPage;
    const items: IndexedRecord[] = [];
    let at = first;
    let chars = 0;
    const buildPage = (ended: IndexedRecordsPage["ended"]): IndexedRecordsPage => {
      const next = ended === "end" ? null : encodeCursor(queryKey, Buffer.from(String(at)));
      return { items, next, ended, scanned: at - first };
    };
    for (let block = findRecordBlock(directory, first); block < directory.ranges.length; block += 1) {
      const lines = await load(directory, block);
      const start = directory.countBefore[block] ?? 0;
      for (const line of lines.slice(at - start)) {
        if (items.length >= limit || chars >= pageRecordCharsFull) return buildPage("limit");
        at += 1;
        if (filter.text !== "" && !mayLineMatchFilter(line, filter)) continue;
        const stored = decodeRecordLine(kind, line);
        const record =
          query.redact === undefined ? stored : { ...stored, fields: query.redact(stored.fields) };
        if (!filter.matches(record)) continue;
        items.push(record);
        chars += line.length;
      }
      if (at < directory.count && performance.now() >= endsAtMs) return buildPage("budget");
      await setImmediate();
    }
    return buildPage("end");
  };
}

/** The stored lines of one block, for `decodeRecordLine`. */
export async function readLines(
  source: IndexSource,
  directory: KindDirectory,
  block: number,
): Promise<readonly string[]> {
  const range = directory.ranges[block];
  if (range === undefined) return [];
  const lines = (await readBlock(source, range)).toString("utf8").split("\n");
  const count = (directory.countBefore[block + 1] ?? 0) - (directory.countBefore[block] ?? 0);
  if (lines.length !== count) throw createDamagedIndexError("a block has other records than announced");
  return lines;
}

function decodeOrdinal(bytes: Buffer): number {
  const text = bytes.toString("latin1");
  if (/^\d{1,15}$/.test(text)) return Number(text);
  throw new ContentsQueryError("after", "This cursor belongs to another query.");
}

function findRecordBlock(directory: KindDirectory, ordinal: number): number {
  const next = directory.countBefore.findIndex((before) => before > ordinal);
  return next < 0 ? directory.ranges.length : next - 1;
}
