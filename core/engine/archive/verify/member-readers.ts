import { createHash } from "node:crypto";
import { decodeMetaText, parseSnapshotMeta } from "../container/meta-json.ts";
import type { MemberSink } from "../container/tar-walker.ts";
import type { ArchiveLimits, SnapshotMeta } from "../contract.ts";
import { ArchiveFormatError } from "../format-error.ts";
import { createRecordDecoder, type RecordDecoderOptions } from "../records/record-decoder.ts";
import { createRecordCounter, type RecordCounter } from "../state/record-counter.ts";
import { createStateReader, type StateReader } from "../state/state-reader.ts";

type OnFault = (fault: ArchiveFormatError) => void;

export type SmallMember = {
  /** The complete content, or null if it was too large. */
  readonly content: Buffer | null;
  readonly sha256: string;
};

/** Collects a small member. If it is too large, calls `onTooLarge` and only hashes it. */
export function createBufferingMemberSink(
  bytesMax: number,
  onTooLarge: () => void,
  onEnd: (member: SmallMember) => void,
): MemberSink {
  const hash = createHash("sha256");
  let parts: Buffer[] = [];
  let bytes = 0;
  return {
    write: (chunk) => {
      hash.update(chunk);
      if (bytes <= bytesMax && bytes + chunk.length > bytesMax) {
        parts = [];
        onTooLarge();
      }
      bytes += chunk.length;
      if (bytes <= bytesMax) {
        // A copy, because a slice would keep zlib's whole buffer in memory.
        parts.push(Buffer.from(chunk));
      }
    },
    end: () =>
      onEnd({ content: bytes <= bytesMax ? Buffer.concat(parts) : null, sha256: hash.digest("hex") }),
  };
}

export type MetaResult = {
  readonly meta: SnapshotMeta | null;
  readonly metaJson: string | null;
  readonly sha256: string;
};

export function createMetaSink(
  bytesMax: number,
  onFault: OnFault,
  onEnd: (result: MetaResult) => void,
): MemberSink {
  const member = "meta.json";
  const onTooLarge = () =>
    onFault(
      new ArchiveFormatError("META_TOO_LARGE", `meta.json has more than ${bytesMax} bytes.`, { member }),
    );
  return createBufferingMemberSink(bytesMax, onTooLarge, ({ content, sha256 }) => {
    const metaJson = content === null ? null : decodeMetaText(content);
    if (content !== null && metaJson === null) {
      const text = "failed to decode snapshot metadata: meta.json is not UTF-8.";
      onFault(new ArchiveFormatError("META_INVALID", text, { member }));
    }
    onEnd({ meta: metaJson === null ? null : parseOrReport(metaJson, onFault), metaJson, sha256 });
  });
}

function parseOrReport(metaJson: string, onFault: OnFault): SnapshotMeta | null {
  return runOrReportFault(() => parseSnapshotMeta(metaJson), onFault) ?? null;
}

/** Returns the result of `step`. Passes its format errors to `onFault` and returns undefined. */
export function runOrReportFault<T>(step: () => T, onFault: OnFault): T | undefined {
  try {
    return step();
  } catch (error) {
    if (!(error instanceof ArchiveFormatError)) {
      throw error;
    }
    onFault(error);
    return undefined;
  }
}

export type StateProgress = {
  readonly reader: StateReader;
  readonly counter: RecordCounter;
  /** Identifies the state of another program. */
  firstByte: number | null;
  /** Bytes of state.bin seen so far. */
  bytes: number;
  /** Set after the last byte. */
  sha256: string | null;
};

/** Hashes state.bin and decodes its records. An unreadable record ends the decoding, but not the hashing. */
export function createStateSink(
  stateBytes: number,
  limits: ArchiveLimits,
  options: RecordDecoderOptions,
  onFault: OnFault,
): { sink: MemberSink; progress: StateProgress } {
  const hash = createHash("sha256");
  const counter = createRecordCounter();
  const reader = createStateReader(stateBytes, createRecordDecoder(limits, counter, options), {
    recordBytesMax: limits.recordBytesMax,
    keepsValues: options.values ?? false,
  });
  const progress: StateProgress = { reader, counter, firstByte: null, bytes: 0, sha256: null };
  let readable = true;
  const runWhileReadable = (step: () => void): void => {
    if (readable) {
      readable = false;
      runOrReportFault(() => {
        step();
        readable = true;
      }, onFault);
    }
  };
  const sink: MemberSink = {
    write: (chunk) => {
      hash.update(chunk);
      progress.firstByte ??= chunk[0] ?? null;
      progress.bytes += chunk.length;
      runWhileReadable(() => reader.write(chunk));
    },
    end: () => {
      progress.sha256 = hash.digest("hex");
      runWhileReadable(() => reader.end());
    },
  };
  return { sink, progress };
}
