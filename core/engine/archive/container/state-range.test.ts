import { randomBytes } from "node:crypto";
import { describe, expect, it } from "vitest";
import { kvsEntry, writeArchive } from "#testing/data/archive-writer.ts";
import { decodeStateRecord, isKvRecord } from "../records/record-decoder.ts";
import type { KvRecord } from "../records/visitor.ts";
import { verifySnapshotArchive } from "../verify/verify-archive.ts";
import { readStateRanges } from "./state-range.ts";

// The third value spans three of the buffers that are freed on the way.
const values = ["first", "", "x".repeat(2_300_000), "last"];
const archive = writeArchive({
  records: values.map((value, at) => ({ type: 2, value: kvsEntry(`key/${at}`, Buffer.from(value), at + 1) })),
});

async function* pieces(size: number, bytes = archive): AsyncGenerator<Buffer> {
  for (let at = 0; at < bytes.length; at += size) yield bytes.subarray(at, at + size);
}

describe("bytes of state.bin, read out of an archive", () => {
  it.each([1, 100, archive.length])(
    "match each record's range, when read in chunks of %i bytes",
    async (size) => {
      const ranges: Pick<KvRecord, "offset" | "bytes">[] = [];
      await verifySnapshotArchive(pieces(archive.length), {
        visitor: { kv: ({ offset, bytes }) => void ranges.push({ offset, bytes }) },
      });
      const readValues = async (chosenRanges: typeof ranges) =>
        (await readStateRanges(pieces(size), chosenRanges))
          .map((bytes) => decodeStateRecord(bytes))
          .filter(isKvRecord)
          .map(({ value }) => Buffer.from(value ?? []).toString());
      for (const [at, range] of ranges.entries()) expect(await readValues([range])).toEqual([values[at]]);
      expect(await readValues(ranges.toReversed())).toEqual(values.toReversed());
    },
  );

  it("stops reading once it has them", async () => {
    // Random data, which gzip can't compress, larger than the decompression buffer.
    const noise = writeArchive({
      records: [{ type: 2, value: kvsEntry("noise", randomBytes(12 * 1024 * 1024), 1) }],
      gzipLevel: 0,
    });
    let given = 0;
    const source = (async function* () {
      for await (const piece of pieces(64 * 1024, noise)) {
        given += piece.length;
        yield piece;
      }
    })();
    await readStateRanges(source, [{ offset: 0, bytes: 10 }]);
    expect(given).toBeLessThan(noise.length / 2);
  });

  it("cause an error if the range is beyond the end of the archive", async () => {
    await expect(readStateRanges(pieces(1_000), [{ offset: 1e9, bytes: 10 }])).rejects.toMatchObject({
      code: "RECORD_TRUNCATED",
    });
    const cut = archive.subarray(0, archive.length / 2);
    await expect(readStateRanges(pieces(1_000, cut), [{ offset: 2_300_500, bytes: 100 }])).rejects.toThrow();
  });
});
