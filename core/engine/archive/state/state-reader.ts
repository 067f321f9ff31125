import { ArchiveFormatError } from "../format-error.ts";
import {
  createRecordWalker,
  type RecordWalker,
  type WalkedRecordSink,
  type WalkerLimits,
} from "./record-walker.ts";

export type StateReader = {
  /** @throws ArchiveFormatError RECORD_*; don't use the reader after that */
  readonly write: (chunk: Uint8Array) => void;
  /** @throws ArchiveFormatError RECORD_TRUNCATED */
  readonly end: () => void;
  readonly header: () => StateHeader | null;
};

/** Reads a state.bin of `stateBytes` in pieces of any size: its header, then its records. */
export function createStateReader(
  stateBytes: number,
  sink: WalkedRecordSink,
  limits?: WalkerLimits,
): StateReader {
  let start = Buffer.alloc(0);
  let header: StateHeader | null = null;
  let walker: RecordWalker | null = null;

  const readHeader = (chunk: Uint8Array): void => {
    const startBytesBefore = start.length;
    start = Buffer.concat([start, chunk.subarray(0, stateHeaderBytesMax)]);
    header = parseStateHeader(start);
    if (header !== null) {
      walker = createRecordWalker(header.bytes, stateBytes, sink, limits);
      walker.write(chunk.subarray(header.bytes - startBytesBefore));
    }
  };

  return {
    write: (chunk) => (walker === null ? readHeader(chunk) : walker.write(chunk)),
    end: () => {
      if (walker === null) {
        const text = "state.bin ends within the map of its last index.";
        throw new ArchiveFormatError("RECORD_TRUNCATED", text, { member: "state.bin", offset: 0 });
      }
      walker.end();
    },
    header: () => header,
  };
}

/** A map with one entry: the key, and a number of at most nine bytes. */
const stateHeaderBytesMax = 20;

const start = Buffer.from("\x81\xa9LastIndex", "latin1");

type StateHeader = { readonly lastIndex: number; readonly bytes: number };

/**
 * Reads the msgpack map `{"LastIndex": uint}` that state.bin begins with, or null when more bytes are needed.
 *
 * @throws ArchiveFormatError RECORD_INVALID
 */
function parseStateHeader(bytes: Buffer): StateHeader | null {
  const comparedLength = Math.min(bytes.length, start.length);
  if (!bytes.subarray(0, comparedLength).equals(start.subarray(0, comparedLength))) {
    throw createInvalidHeaderError("state.bin does not begin with the map of its last index.");
  }
  const lead = bytes[start.length];
  if (lead === undefined) {
    return null;
  }
  if (lead < 0x80) {
    return { lastIndex: lead, bytes: start.length + 1 };
  }
  // uint8, uint16, uint32 and uint64 are 0xcc to 0xcf.
  if (lead < 0xcc || lead > 0xcf) {
    throw createInvalidHeaderError("The last index at the beginning of state.bin is no unsigned integer.");
  }
  const end = start.length + 1 + 2 ** (lead - 0xcc);
  if (bytes.length < end) {
    return null;
  }
  const lastIndex = Number.parseInt(bytes.toString("hex", start.length + 1, end), 16);
  if (!Number.isSafeInteger(lastIndex)) {
    throw createInvalidHeaderError(
      "The last index at the beginning of state.bin is larger than any raft index.",
    );
  }
  return { lastIndex, bytes: end };
}

function createInvalidHeaderError(text: string): ArchiveFormatError {
  return new ArchiveFormatError("RECORD_INVALID", text, { member: "state.bin", offset: 0 });
}
