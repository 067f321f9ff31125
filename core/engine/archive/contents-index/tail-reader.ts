import { sumBy } from "#core/kernel/collections/sum.ts";
import { type RecordKind, recordKinds } from "../records/visitor.ts";
import { type BlockRange, readBlockRange } from "./blocks.ts";
import { ByteReader } from "./byte-reader.ts";
import { ByteWriter } from "./byte-writer.ts";
import type { ContentsFacts } from "./contract.ts";
import { createDamagedIndexError } from "./errors.ts";
import type { Tail } from "./layout.ts";
import { blockKeysMax, recordBlockRecordsMax, separatorBytesMax, tailRawBytesMax } from "./limits.ts";

/** A run of keys in byte order. For each block: its position, and the totals before it. */
export type RunDirectory = {
  readonly hasValueFingerprints: boolean;
  readonly ranges: readonly BlockRange[];
  /** Separator i: the bytes between the last key of block i - 1 and the first key of block i, all in a row. */
  readonly separators: Buffer;
  readonly separatorEnds: readonly number[];
  /** Keys and bytes of values before block i, with one more entry than there are blocks. */
  readonly keysBefore: readonly number[];
  readonly valueBytesBefore: readonly number[];
};

export type KindDirectory = {
  readonly kind: RecordKind;
  readonly count: number;
  readonly bytes: number;
  readonly ranges: readonly BlockRange[];
  readonly countBefore: readonly number[];
};

export type IndexDirectory = {
  readonly facts: ContentsFacts;
  readonly keys: number;
  readonly keyRecordBytes: number;
  readonly runs: readonly RunDirectory[];
  readonly kinds: readonly KindDirectory[];
};

/** @throws ContentsIndexError DAMAGED */
export function decodeTail(tail: Tail): IndexDirectory {
  const from = new ByteReader(tail.raw);
  const facts = decodeFacts(from.text(tailRawBytesMax));
  const keys = from.varint();
  const keyRecordBytes = from.varint();
  const runs = buildArray(from.readVarintUpTo(from.left, "the number of runs"), () => decodeRun(from, tail));
  const kinds = buildArray(from.readVarintUpTo(from.left, "the number of kinds"), () =>
    decodeKind(from, tail.position),
  );
  const counted = sumBy(runs, (run) => run.keysBefore.at(-1) ?? 0);
  if (from.left !== 0 || counted !== keys) throw createDamagedIndexError("the directory does not add up");
  return { facts, keys, keyRecordBytes, runs, kinds };
}

function decodeRun(from: ByteReader, { position: end, hasValueFingerprints }: Tail): RunDirectory {
  const separators = new ByteWriter();
  const ranges: BlockRange[] = [];
  const separatorEnds = [0];
  const keysBefore = [0];
  const valueBytesBefore = [0];
  let expected = 0;
  buildArray(from.readVarintUpTo(from.left, "the number of blocks"), (block) => {
    const start = separatorEnds[block - 1] ?? 0;
    const shared = from.readVarintUpTo(separators.length - start, "the shared part of a separator");
    const suffixBytes = from.readVarintUpTo(from.left, "the length of a separator");
    separators.appendOwnRange(start, shared);
    separators.copyFromReader(from, suffixBytes);
    if (separators.length > separatorBytesMax) throw createDamagedIndexError("the separators are too long");
    separatorEnds.push(separators.length);
    const range = readBlockRange(from, expected, end);
    expected = range.position + range.storedBytes;
    ranges.push(range);
    keysBefore.push((keysBefore[block] ?? 0) + from.readVarintUpTo(blockKeysMax, "the keys of a block"));
    valueBytesBefore.push((valueBytesBefore[block] ?? 0) + from.varint());
  });
  return {
    hasValueFingerprints,
    ranges,
    separators: separators.view(),
    separatorEnds,
    keysBefore,
    valueBytesBefore,
  };
}

function decodeKind(from: ByteReader, end: number): KindDirectory {
  const name = from.text(64);
  const kind = recordKinds.find((candidate) => candidate === name);
  if (kind === undefined) throw createDamagedIndexError("it has an unknown kind of record");
  const count = from.varint();
  const bytes = from.varint();
  const countBefore = [0];
  let expected = 0;
  const ranges = buildArray(from.readVarintUpTo(from.left, "the number of blocks"), (block) => {
    const range = readBlockRange(from, expected, end);
    expected = range.position + range.storedBytes;
    countBefore.push(
      (countBefore[block] ?? 0) + from.readVarintUpTo(recordBlockRecordsMax, "the records of a block"),
    );
    return range;
  });
  if (countBefore.at(-1) !== count) throw createDamagedIndexError("the records of a kind do not add up");
  return { kind, count, bytes, ranges, countBefore };
}

function decodeFacts(text: string): ContentsFacts {
  let facts: unknown;
  try {
    facts = JSON.parse(text);
  } catch (error) {
    throw createDamagedIndexError("its facts are no JSON", error);
  }
  if (!isFacts(facts)) throw createDamagedIndexError("its facts lack what binds it to an archive");
  return facts;
}

function isFacts(value: unknown): value is ContentsFacts {
  if (typeof value !== "object" || value === null) return false;
  return "stateSha256" in value && typeof value.stateSha256 === "string" && "lastIndex" in value;
}

function buildArray<T>(count: number, make: (index: number) => T): T[] {
  const items: T[] = [];
  for (let i = 0; i < count; i += 1) items.push(make(i));
  return items;
}
