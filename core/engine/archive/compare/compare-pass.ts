import { setImmediate as nextTurn } from "node:timers/promises";
import { defer } from "#core/kernel/disposal.ts";
import { registerType } from "../records/record-forms.ts";
import {
  type ArchiveReading,
  type ComparisonSink,
  readArchiveIntoSink,
  type StartVerifier,
} from "./archive-reading.ts";
import { compareTables } from "./compare-tables.ts";
import type { CompareResult, Difference, ReplicatingDatacenter } from "./contract.ts";
import { createMapSink, createQueueSinks, type KeySink } from "./key-sinks.ts";
import {
  compareKeyMaps,
  createKeysMerge,
  type KeysMerge,
  type MergeSide,
  type TakeKey,
} from "./keys-merge.ts";
import { createRecordTables, type RecordsByKind } from "./record-table.ts";
import { createServerVersions } from "./server-versions.ts";
import { createDifferenceTally, type DifferenceTally, kvTypeName } from "./tally.ts";

export type OnDifference = (difference: Difference) => void | Promise<void>;

type PassOptions = {
  readonly start: StartVerifier;
  readonly onDifference?: OnDifference;
  readonly includeChurn?: boolean;
  readonly withoutCatalog?: boolean;
  readonly version?: string;
  readonly primary?: ReplicatingDatacenter | null;
  readonly signal?: AbortSignal;
  readonly keysInMemoryMax: number;
  /**
   * `merge` needs keys in order, and memory for a few MiB of them. `stop-unsorted` does the same, but stops at the
   * first key out of order. `in-memory` holds all keys, with hashes of their values.
   */
  readonly keys: "merge" | "stop-unsorted" | "in-memory";
};

type Sources = readonly [AsyncIterable<Uint8Array>, AsyncIterable<Uint8Array>];

/** Reads both archives once. Returns null if it stopped because the keys of one aren't in order. */
export async function runComparisonPass(
  sources: Sources,
  options: PassOptions,
): Promise<CompareResult | null> {
  const stopper = new AbortController();
  const signals = [stopper.signal, ...(options.signal === undefined ? [] : [options.signal])];
  const signal = AbortSignal.any(signals);
  const work: Work = { tally: createDifferenceTally(), options, signal };
  using _stopper = defer(() => stopper.abort());
  try {
    signal.throwIfAborted();
    const pair = startReadingBothArchives(sources, work);
    // An abort or a failed source must reject immediately, even if another part still waits for data.
    const failed = Promise.all(pair.sides.map(({ done }) => done)).then(() => new Promise<never>(() => {}));
    return await Promise.race([failed, rejectOnAbort(signal), comparePair(pair, work)]);
  } catch (error) {
    options.signal?.throwIfAborted();
    throw error;
  }
}

type Work = { readonly tally: DifferenceTally; readonly options: PassOptions; readonly signal: AbortSignal };

/** Two archives in progress, A first. */
type Pair = {
  readonly sides: readonly [ArchiveReading, ArchiveReading];
  readonly tables: readonly [RecordsByKind, RecordsByKind];
  /** The versions in B: if a Consul loaded A, B comes from it. */
  readonly versions: ReturnType<typeof createServerVersions>;
  readonly keys: readonly [KeySink, KeySink];
  /** Null where keys are not merged. */
  readonly merge: KeysMerge | null;
};

function startReadingBothArchives(sources: Sources, { tally, options, signal }: Work): Pair {
  const { keysInMemoryMax: max, start, withoutCatalog = false } = options;
  const events = {
    onSame: (type: number) => tally.addIdentical("kv", type, kvTypeName),
    onPush: () => merge?.advance(),
  };
  const keys: [KeySink, KeySink] =
    options.keys === "in-memory" ? [createMapSink(max), createMapSink(max)] : createQueueSinks(events);
  const tables = createRecordTables();
  const versions = createServerVersions();
  const startReadingSide = (at: 0 | 1): ArchiveReading => {
    const other: ComparisonSink["other"] = (record, raw) => {
      if (at === 1) versions.add(record);
      tables[at].add(record, raw);
    };
    const recognizes = (raw: Uint8Array): boolean =>
      (withoutCatalog && raw[0] === registerType) || tables[at].recognizes(raw);
    return readArchiveIntoSink(sources[at], { ...keys[at].sink, other, recognizes }, start, signal);
  };
  const sides = [startReadingSide(0), startReadingSide(1)] as const;
  const toMergeSide = (at: 0 | 1): MergeSide => {
    const { head, shift, inOrder } = keys[at];
    return { head, shift, inOrder, verified: () => sides[at].report()?.ok ?? null };
  };
  const onTaken = (): void => {
    sides[0].onRecordsTaken();
    sides[1].onRecordsTaken();
  };
  const handleKey = createKeyHandler(tally, createDifferenceReporter(tally, options));
  const merge =
    options.keys === "in-memory" ? null : createKeysMerge(toMergeSide(0), toMergeSide(1), handleKey, onTaken);
  for (const side of sides) {
    side.done.then(merge?.advance, () => {});
  }
  return { sides, tables: [tables[0].table, tables[1].table], versions, keys, merge };
}

function rejectOnAbort(signal: AbortSignal): Promise<never> {
  const promise = new Promise<never>((_, reject) => {
    signal.addEventListener("abort", () => reject(signal.reason), { once: true });
  });
  promise.catch(() => {});
  return promise;
}

async function comparePair(pair: Pair, { tally, options, signal }: Work): Promise<CompareResult | null> {
  const { sides, tables, versions, keys, merge } = pair;
  const inOrder = (): boolean => keys[0].inOrder() && keys[1].inOrder();
  if (merge !== null) {
    await merge.done;
    for (const side of sides) {
      side.discard();
    }
    if (options.keys === "stop-unsorted" && !inOrder()) {
      return null;
    }
  }
  const reports = await Promise.all([sides[0].done, sides[1].done]);
  if (!reports.every(({ ok }) => ok)) {
    return { outcome: "not-verified", reports, summary: null };
  }
  if (!inOrder()) {
    return { outcome: "keys-unsorted", reports, summary: null };
  }
  const reportDifference = createDifferenceReporter(tally, options);
  const yieldToEventLoop = createEventLoopYielder(signal);
  if (keys[0].map !== null && keys[1].map !== null) {
    const handleKey = createKeyHandler(tally, reportDifference);
    await compareKeyMaps(
      keys[0].map,
      keys[1].map,
      (difference, entry) => handleKey(difference, entry) ?? yieldToEventLoop(),
    );
  }
  const version = options.version ?? versions.findNewestServerVersion(reports[1].meta);
  for (const finding of compareTables(...tables, { version, primary: options.primary ?? null })) {
    if (finding.difference === null) {
      tally.addIdentical(finding.kind, finding.type, finding.typeName);
    } else {
      await reportDifference(finding.difference);
    }
    await yieldToEventLoop();
  }
  return { outcome: "compared", reports, summary: tally.summary() };
}

type DifferenceReporter = (difference: Difference) => Promise<void> | undefined;

/** Counts a difference and reports it, unless it is churn and churn isn't wanted. */
function createDifferenceReporter(
  tally: DifferenceTally,
  { onDifference, includeChurn = false }: PassOptions,
): DifferenceReporter {
  return (difference) => {
    tally.addDifference(difference);
    if (onDifference === undefined || (difference.churn && !includeChurn)) {
      return undefined;
    }
    return onDifference(difference) ?? undefined;
  };
}

function createKeyHandler(tally: DifferenceTally, reportDifference: DifferenceReporter): TakeKey {
  return (difference, entry) => {
    if (difference !== null) {
      return reportDifference(difference);
    }
    tally.addIdentical("kv", entry.type, kvTypeName);
    return undefined;
  };
}

/** Gives timers, streams and aborts a turn in a long loop that never waits. */
function createEventLoopYielder(signal: AbortSignal): () => Promise<void> | undefined {
  let count = 0;
  return () => {
    count += 1;
    return count % 4096 === 0 ? nextTurn().then(() => signal.throwIfAborted()) : undefined;
  };
}
