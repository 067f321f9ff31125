import { deflateRawSync } from "node:zlib";
import type { KvRecord, OtherRecord, RecordKind, RecordVisitor } from "../records/visitor.ts";
import type { Fingerprinter } from "../redaction/redacted-value.ts";
import { type BlockSink, createBlockSink } from "./blocks.ts";
import { ByteWriter } from "./byte-writer.ts";
import type { ContentsFacts } from "./contract.ts";
import { ContentsIndexError } from "./errors.ts";
import { createKvRunWriter } from "./kv-run-writer.ts";
import { encodeFooter, indexMagic } from "./layout.ts";
import { lateBytesFull, tailRawBytesMax } from "./limits.ts";
import { createKindWriter, type KindWriter } from "./record-writer.ts";
import { isLongKey, shortenLongKey } from "./short-key.ts";
import type { ValueFingerprinter } from "./value-fingerprint.ts";

type ContentsIndexWriterOptions = {
  /** Gets the index piece by piece, in order. The callee owns each piece. */
  readonly onBytes: (chunk: Uint8Array) => void;
  /** Calculates the keyed fingerprint that replaces a secret. */
  readonly computeFingerprint: Fingerprinter;
  /** Without it, the index has the format of 1.9, and the records need no values. */
  readonly computeValueFingerprint?: ValueFingerprinter;
  /** How much memory unsorted keys can use before they are written. For tests. */
  readonly lateBytesFull?: number;
  /** Lists long keys in full, as earlier versions did. For tests. */
  readonly keepsLongKeys?: true;
};

type ContentsIndexSummary = {
  readonly indexBytes: number;
  readonly keys: number;
  /** The number of keys that were out of byte order or repeated. A Consul server writes none, but shortened names can be. */
  readonly lateKeys: number;
};

type ContentsIndexWriter = Required<Pick<RecordVisitor, "kv" | "other">> & {
  /**
   * Finishes the index. It can't be opened before.
   *
   * @throws ContentsIndexError TOO_LARGE; RangeError if `stateSha256` is invalid
   */
  readonly finish: (facts: ContentsFacts) => ContentsIndexSummary;
};

/**
 * Creates the index of an archive's contents while its state.bin is read, as a visitor of its records. The memory is
 * constant, except for about 30 bytes of directory per 256 keys. Of a value, it only keeps the length and a fingerprint.
 * `kv` raises ContentsIndexError TOO_LARGE if the directory gets too large; don't use the writer after that.
 */
export function createContentsIndexWriter(options: ContentsIndexWriterOptions): ContentsIndexWriter {
  const sink = createBlockSink(options.onBytes);
  sink.raw(Uint8Array.from(indexMagic));
  const mainRun = createKvRunWriter(sink);
  const lateRuns = new ByteWriter();
  const late = createUnsortedKeyWriter(sink, lateRuns, options.lateBytesFull ?? lateBytesFull);
  const kinds = new Map<RecordKind, KindWriter>();
  const count = { keys: 0, keyRecordBytes: 0, lateKeys: 0 };
  const kv = (read: KvRecord) => {
    const record =
      isLongKey(read.key.length) && !options.keepsLongKeys
        ? { ...read, key: shortenLongKey(read.key) }
        : read;
    count.keys += 1;
    count.keyRecordBytes += record.bytes;
    const fingerprint = options.computeValueFingerprint?.(read) ?? null;
    if (mainRun.add(record, fingerprint)) return;
    count.lateKeys += 1;
    late.add(record, fingerprint);
  };
  const other = (record: OtherRecord) => {
    const kind = kinds.getOrInsertComputed(record.kind, () =>
      createKindWriter(record.kind, sink, options.computeFingerprint),
    );
    kind.add(record);
  };
  const finish = (facts: ContentsFacts) => {
    const mainRows = new ByteWriter();
    mainRun.finish(mainRows);
    late.flush();
    const kindRows = new ByteWriter();
    for (const kind of kinds.values()) kind.finish(kindRows);
    writeTail(sink, facts, {
      hasValueFingerprints: options.computeValueFingerprint !== undefined,
      runs: late.runs() + 1,
      runRows: Buffer.concat([mainRows.view(), lateRuns.view()]),
      keys: count.keys,
      keyRecordBytes: count.keyRecordBytes,
      kinds: kinds.size,
      kindRows: kindRows.view(),
    });
    return { indexBytes: sink.position(), keys: count.keys, lateKeys: count.lateKeys };
  };
  return { kv, other, finish };
}

/** The finished parts of the directory. */
type Directory = {
  readonly hasValueFingerprints: boolean;
  readonly runs: number;
  readonly runRows: Uint8Array;
  readonly keys: number;
  readonly keyRecordBytes: number;
  readonly kinds: number;
  readonly kindRows: Uint8Array;
};

/** Writes the facts, totals of keys, runs of keys and kinds of other records, and then the footer. */
function writeTail(sink: BlockSink, facts: ContentsFacts, directory: Directory): void {
  if (!/^[0-9a-f]{64}$/.test(facts.stateSha256)) {
    throw new RangeError("stateSha256 must be a SHA-256 in lower-case hex");
  }
  const tail = new ByteWriter();
  tail.text(JSON.stringify(facts));
  tail.varint(directory.keys);
  tail.varint(directory.keyRecordBytes);
  tail.varint(directory.runs);
  tail.raw(directory.runRows);
  tail.varint(directory.kinds);
  tail.raw(directory.kindRows);
  if (tail.length > tailRawBytesMax) {
    throw new ContentsIndexError("TOO_LARGE", "Facts and directory are too large for a contents index.");
  }
  const stored = deflateRawSync(tail.view(), { level: 6 });
  const position = sink.position();
  sink.raw(stored);
  sink.raw(encodeFooter(position, stored, tail.length, directory.hasValueFingerprints));
}

type LateKeys = {
  readonly add: (record: KvRecord, fingerprint: number | null) => void;
  /** Writes the remaining keys. Afterwards, `runs` and `directory` are complete. */
  readonly flush: () => void;
  readonly runs: () => number;
};

/** The memory of an entry besides its key's bytes: two objects, a view and its numbers. */
const entryBytes = 320;

/**
 * Collects keys that came too late for the main run. A Consul server never writes such keys, but a manually created
 * archive can. They are sorted and written as separate runs, which readers merge. Any order of any number of keys
 * therefore gives exact results with constant memory, but reading takes longer.
 */
function createUnsortedKeyWriter(sink: BlockSink, directory: ByteWriter, bytesFull: number): LateKeys {
  let records: (KvRecord & { fingerprint: number | null })[] = [];
  let bytes = 0;
  let runs = 0;
  const flush = () => {
    if (records.length === 0) return;
    records.sort((a, b) => Buffer.compare(a.key, b.key) || a.offset - b.offset);
    const run = createKvRunWriter(sink);
    for (const record of records) run.add(record, record.fingerprint);
    run.finish(directory);
    runs += 1;
    records = [];
    bytes = 0;
  };
  return {
    add: (record, fingerprint) => {
      records.push({ ...record, fingerprint, key: Uint8Array.from(record.key), value: toNilOrEmpty(record) });
      bytes += record.key.length + entryBytes;
      if (bytes >= bytesFull) flush();
    },
    flush,
    runs: () => runs,
  };
}

const empty = new Uint8Array();

/** Keeps nil distinct from an empty value after the value itself is dropped. */
function toNilOrEmpty(record: KvRecord): Uint8Array | null {
  return record.value === null ? null : empty;
}
