import { createArchiveVerifier, type RecordFields } from "#core/engine/archive/index.ts";
import { UsageError } from "../exit.ts";
import type { ArchiveFile } from "../sources/archive-file.ts";

/** The record at an offset of state.bin. */
export type RecordAtOffset =
  | { readonly of: "key"; readonly value: Buffer | null; readonly valueBytes: number }
  | { readonly of: "record"; readonly fields: RecordFields };

export type RecordReader = {
  /** Returns the record at an offset, once. Fast if the offsets are in the order of state.bin. */
  readonly take: (offset: number) => Promise<RecordAtOffset>;
  readonly [Symbol.asyncDispose]: () => PromiseLike<void>;
};

/** Small enough that the resulting values fit into memory. */
const pieceBytes = 64 * 1024;

/** Reads the records at these offsets from an archive on demand. */
export function createRecordReader(archive: ArchiveFile, offsets: ReadonlySet<number>): RecordReader {
  const records = readRecords(archive, offsets);
  const recordsByOffset = new Map<number, RecordAtOffset>();
  return {
    take: async (offset) => {
      while (!recordsByOffset.has(offset)) {
        const next = await records.next();
        if (next.done === true) throw new UsageError(`${archive.name} changed while it was being read.`);
        recordsByOffset.set(...next.value);
      }
      const record = recordsByOffset.get(offset) as RecordAtOffset;
      recordsByOffset.delete(offset);
      return record;
    },
    [Symbol.asyncDispose]: () => records[Symbol.asyncDispose](),
  };
}

async function* readRecords(
  archive: ArchiveFile,
  offsets: ReadonlySet<number>,
): AsyncGenerator<[number, RecordAtOffset], undefined> {
  const pendingRecords: [number, RecordAtOffset][] = [];
  using verifier = createArchiveVerifier({
    values: true,
    visitor: {
      kv: ({ offset, value, valueBytes }) => {
        if (!offsets.has(offset)) return;
        // The buffers are only valid during the call. For this comparison, nil equals an empty value.
        const valueCopy = value === null ? (valueBytes === 0 ? Buffer.alloc(0) : null) : Buffer.from(value);
        pendingRecords.push([offset, { of: "key", value: valueCopy, valueBytes }]);
      },
      other: ({ offset, fields }) => {
        if (offsets.has(offset)) pendingRecords.push([offset, { of: "record", fields }]);
      },
    },
  });
  let remaining = offsets.size;
  for await (const chunk of archive.open()) {
    for (let at = 0; at < chunk.length && remaining > 0; at += pieceBytes) {
      await verifier.write(chunk.subarray(at, at + pieceBytes));
      const batch = pendingRecords.splice(0);
      remaining -= batch.length;
      yield* batch;
    }
    if (remaining === 0) return;
  }
  await verifier.end();
  yield* pendingRecords;
}
