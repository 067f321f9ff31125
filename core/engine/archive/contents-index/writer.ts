import type { KvRecord, OtherRecord, RecordKind, RecordVisitor } from "../records/visitor.ts";
import type { Fingerprinter } from "../redaction/redacted-value.ts";
import { createBlockSink } from "./blocks.ts";
import { ByteWriter } from "./byte-writer.ts";
import type { ContentsFacts } from "./contract.ts";
import { createKvRunWriter } from "./kv-run-writer.ts";
import { createLateKeys } from "./late-keys.ts";
import { indexMagic } from "./layout.ts";
import { lateBytesFull } from "./limits.ts";
import { createKindWriter, type KindWriter } from "./record-writer.ts";
import { isLongKey, shortenLongKey } from "./short-key.ts";
import { writeTail } from "./tail-writer.ts";

export type ContentsIndexWriterOptions = {
  /** Gets the index piece by piece, in order. The callee owns each piece. */
  readonly onBytes: (chunk: Uint8Array) => void;
  /** Calculates the keyed fingerprint that replaces a secret. */
  readonly fingerprintOf: Fingerprinter;
  /** How much memory unsorted keys can use before they are written. For tests. */
  readonly lateBytesFull?: number;
  /** Lists long keys in full, as earlier versions did. For tests. */
  readonly keepsLongKeys?: true;
};

export type ContentsIndexSummary = {
  readonly indexBytes: number;
  readonly keys: number;
  /** The number of keys that were out of byte order or repeated. A Consul server writes none, but shortened names can be. */
  readonly lateKeys: number;
};

export type ContentsIndexWriter = Required<Pick<RecordVisitor, "kv" | "other">> & {
  /**
   * Finishes the index. It can't be opened before.
   *
   * @throws ContentsIndexError TOO_LARGE; RangeError if `stateSha256` is invalid
   */
  readonly finish: (facts: ContentsFacts) => ContentsIndexSummary;
};

/**
 * Creates the index of an archive's contents while its state.bin is read, as a visitor of its records. The memory is
 * constant, except for about 30 bytes of directory per 256 keys. Ignores the values of keys. `kv` raises
 * ContentsIndexError TOO_LARGE if the directory gets too large; don't use the writer after that.
 */
export function createContentsIndexWriter(options: ContentsIndexWriterOptions): ContentsIndexWriter {
  const sink = createBlockSink(options.onBytes);
  sink.raw(Uint8Array.from(indexMagic));
  const mainRun = createKvRunWriter(sink);
  const lateRuns = new ByteWriter();
  const late = createLateKeys(sink, lateRuns, options.lateBytesFull ?? lateBytesFull);
  const kinds = new Map<RecordKind, KindWriter>();
  const count = { keys: 0, keyRecordBytes: 0, lateKeys: 0 };
  const kv = (read: KvRecord) => {
    const record =
      isLongKey(read.key.length) && !options.keepsLongKeys
        ? { ...read, key: shortenLongKey(read.key) }
        : read;
    count.keys += 1;
    count.keyRecordBytes += record.bytes;
    if (mainRun.add(record)) return;
    count.lateKeys += 1;
    late.add(record);
  };
  const other = (record: OtherRecord) => {
    let kind = kinds.get(record.kind);
    if (kind === undefined) {
      kind = createKindWriter(record.kind, sink, options.fingerprintOf);
      kinds.set(record.kind, kind);
    }
    kind.add(record);
  };
  const finish = (facts: ContentsFacts) => {
    const mainRows = new ByteWriter();
    mainRun.finish(mainRows);
    late.finish();
    const kindRows = new ByteWriter();
    for (const kind of kinds.values()) kind.finish(kindRows);
    writeTail(sink, facts, {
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
