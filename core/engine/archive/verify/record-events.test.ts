import { gunzipSync } from "node:zlib";
import { describe, expect, it } from "vitest";
import { kvsEntry, writeArchive, writeState } from "#testing/data/archive-writer.ts";
import { recordSamples } from "#testing/data/record-samples.ts";
import { seedBytes } from "#testing/data/seed-bytes.ts";
import { unreadBytesMax } from "../container/gzip-reader.ts";
import {
  ArchiveFormatError,
  createArchiveVerifier,
  type RecordVisitor,
  type VerifyReport,
  verifySnapshotArchive,
} from "../index.ts";

const archive = writeArchive({ records: recordSamples });
/** An average record has 50 bytes in the archive and 100 in state.bin, so these steps hit it several times. */
const stepBytes = 11;

type Result = { readonly report: VerifyReport; readonly events: readonly string[] };

/** Everything that a visitor is shown, as text. */
async function readPieces(pieces: Iterable<Buffer>, values = true): Promise<Result> {
  const events: string[] = [];
  const show = (record: object) =>
    void events.push(
      JSON.stringify(record, (_name, value) =>
        typeof value === "bigint"
          ? `${value}n`
          : value instanceof Uint8Array
            ? Buffer.from(value).toString("latin1")
            : value,
      ),
    );
  const verifier = createArchiveVerifier({ values, visitor: { kv: show, other: show } });
  for (const piece of pieces) {
    await verifier.write(piece);
  }
  const report = await verifier.end();
  return { report, events };
}

function* slices(bytes: Buffer, pieceBytes: number): Generator<Buffer> {
  for (let at = 0; at < bytes.length; at += pieceBytes) {
    yield bytes.subarray(at, at + pieceBytes);
  }
}

describe("a visitor", () => {
  it("is shown every record in its order, as the report counts them", async () => {
    const { report, events } = await readPieces([archive]);
    expect(report.findings).toEqual([]);
    expect(events.map((event) => JSON.parse(event).type)).toEqual(recordSamples.map(({ type }) => type));
    expect(events).toHaveLength(report.records.total);
    const ranges = events.map((event) => JSON.parse(event) as { offset: number; bytes: number });
    const end = ranges.reduce(
      (next, { offset, bytes }) => (offset === next ? next + bytes : -1),
      report.records.headerBytes,
    );
    expect(end).toBe(report.stateBytes);
  });

  it("is shown the same when the archive comes byte by byte", async () => {
    expect(await readPieces(slices(archive, 1))).toEqual(await readPieces([archive]));
  });

  it("is shown the same when the archive comes in two pieces", async () => {
    const whole = await readPieces([archive]);
    for (let at = 1; at < archive.length; at += stepBytes) {
      expect(await readPieces([archive.subarray(0, at), archive.subarray(at)])).toEqual(whole);
    }
  });

  it("stops reading with its own error, even if that looks like a finding", async () => {
    const value = kvsEntry("random", seedBytes("random", 3 * unreadBytesMax), 7);
    const long = writeArchive({ records: [...recordSamples, { type: 2, value }], gzipLevel: 0 });
    for (const thrown of [new Error("Enough."), new ArchiveFormatError("TAR_HEADER", "Not mine.")]) {
      const visitor: RecordVisitor = {
        other: () => {
          throw thrown;
        },
      };
      let piecesRead = 0;
      async function* source() {
        for (const piece of slices(long, 64 * 1024)) {
          piecesRead += 1;
          yield piece;
        }
      }
      await expect(verifySnapshotArchive(source(), { visitor })).rejects.toBe(thrown);
      expect(piecesRead).toBeLessThan(long.length / (64 * 1024) / 2);
    }
  });

  it("changes nothing in the report", async () => {
    const { report } = await readPieces([archive]);
    expect(await verifySnapshotArchive(slicesAsync(archive))).toEqual(report);
    expect((await readPieces([archive], false)).report).toEqual(report);
  });
});

async function* slicesAsync(bytes: Buffer) {
  yield bytes;
}

/** The same numbers in every run: xorshift32. */
function seeded(seed: number): () => number {
  let state = seed;
  return () => {
    state ^= state << 13;
    state ^= state >>> 17;
    state ^= state << 5;
    return state >>> 0;
  };
}

function flipped(bytes: Buffer, at: number, mask: number): Buffer {
  const copy = Buffer.from(bytes);
  copy.writeUInt8(copy.readUInt8(at) ^ mask, at);
  return copy;
}

describe("a flipped byte", () => {
  it("in the archive is found, or changes nothing that is read", async () => {
    const random = seeded(7);
    const whole = await readPieces([archive]);
    const passedOffsets: number[] = [];
    for (let at = 5; at < archive.length; at += stepBytes) {
      const damaged = flipped(archive, at, (random() % 255) + 1);
      const result = await readPieces([damaged]);
      if (result.report.ok) {
        passedOffsets.push(at);
        expect(result.events).toEqual(whole.events);
        expect(gunzipSync(damaged)).toEqual(gunzipSync(archive));
      }
    }
    // Byte 5 is a part of the time in gzip's header, which no checksum covers.
    expect(passedOffsets[0]).toBe(5);
    expect(passedOffsets.length).toBeLessThan(4);
  });

  it("in a state.bin with updated checksums is decoded or rejected", async () => {
    const state = writeState({ records: recordSamples });
    const random = seeded(13);
    for (let at = 12; at < state.length; at += stepBytes) {
      const { report, events } = await readPieces([
        writeArchive({ state: flipped(state, at, (random() % 255) + 1) }),
      ]);
      expect(report.ok || report.findings.every(({ code }) => code.startsWith("RECORD_"))).toBe(true);
      expect(events).toHaveLength(report.records.total);
    }
  });
});
