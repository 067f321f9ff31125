import { addAbortSignal, Readable } from "node:stream";
import type { VerifyReport } from "../contract.ts";
import type { RecordVisitor } from "../records/visitor.ts";

/** The part of an archive verifier that a comparison uses. */
export type PushVerifier = {
  readonly write: (chunk: Uint8Array) => Promise<void> | undefined;
  readonly end: () => Promise<VerifyReport>;
  readonly abort: () => void;
};

/** Makes a verifier that calls the visitor for each record, the values of keys included. */
export type StartVerifier = (visitor: RecordVisitor) => PushVerifier;

/** Receives the records of one archive. */
export type ComparisonSink = Required<RecordVisitor> & {
  /** Whether reading should pause. */
  readonly full: () => boolean;
  /** Drops all waiting and later records. The archive is then only verified. */
  readonly discard: () => void;
};

/** An archive that is being read. */
export type ArchiveReading = {
  /** Resolves with the report at the end of the archive. Rejects with the source's error or the signal's reason. */
  readonly done: Promise<VerifyReport>;
  /** The report, or null while reading. */
  readonly report: () => VerifyReport | null;
  /** Call it after removing records from the sink. */
  readonly onRecordsTaken: () => void;
  readonly discard: () => void;
};

/** Reads and verifies a whole archive, no faster than its sink can accept the records. */
export function readArchiveIntoSink(
  source: AsyncIterable<Uint8Array>,
  sink: ComparisonSink,
  start: StartVerifier,
  signal: AbortSignal,
): ArchiveReading {
  const sinkWaiter = createConditionWaiter();
  const throttle = createReadThrottle();
  let report: VerifyReport | null = null;
  const verifier = start({
    kv: (record) => {
      throttle.onDecoded(record.offset + record.bytes);
      sink.kv(record);
    },
    other: (record, raw) => {
      throttle.onDecoded(record.offset + record.bytes);
      sink.other(record, raw);
    },
    recognizes: (raw, offset) => {
      throttle.onDecoded(offset + raw.length);
      return sink.recognizes(raw, offset);
    },
  });
  const stop = (): void => {
    verifier.abort();
    sink.discard();
    sinkWaiter.wake();
  };
  signal.addEventListener("abort", stop, { once: true });
  if (source instanceof Readable) {
    addAbortSignal(signal, source);
  }

  const feedArchiveToVerifier = async (): Promise<VerifyReport> => {
    for await (const chunk of source) {
      for (let at = 0; at < chunk.length;) {
        await sinkWaiter.until(() => !sink.full());
        signal.throwIfAborted();
        const piece = chunk.subarray(at, at + throttle.pieceBytes());
        at += piece.length;
        await verifier.write(piece);
        await throttle.onWritten(piece.length);
      }
      signal.throwIfAborted();
    }
    report = await verifier.end();
    signal.removeEventListener("abort", stop);
    return report;
  };

  return {
    done: feedArchiveToVerifier(),
    report: () => report,
    onRecordsTaken: sinkWaiter.wake,
    discard: () => {
      sink.discard();
      sinkWaiter.wake();
    },
  };
}

/** Lets one part of a pipeline wait for another. */
type ConditionWaiter = {
  /** Resolves when the condition is true. It is checked now and after each `wake`. */
  readonly until: (condition: () => boolean) => Promise<void>;
  readonly wake: () => void;
};

function createConditionWaiter(): ConditionWaiter {
  let waiting: { readonly condition: () => boolean; readonly resolve: () => void }[] = [];
  return {
    until: (condition) =>
      condition() ? Promise.resolve() : new Promise((resolve) => waiting.push({ condition, resolve })),
    wake: () => {
      if (waiting.length === 0) {
        return;
      }
      const before = waiting;
      waiting = [];
      for (const waiter of before) {
        if (waiter.condition()) {
          waiter.resolve();
        } else {
          waiting.push(waiter);
        }
      }
    },
  };
}

/**
 * Decides how much of an archive to pass on at once. The verifier inflates in another thread and doesn't report bytes
 * without a whole record. The amount in transit is therefore estimated from the decoded records, and should stay at a
 * few MiB, however well the archive is compressed. A wrong estimate costs a millisecond or some memory, never a record.
 */
type ReadThrottle = {
  readonly pieceBytes: () => number;
  /** Reports the position in state.bin that decoding has reached. */
  readonly onDecoded: (stateBytes: number) => void;
  /** To be awaited after a piece was written. */
  readonly onWritten: (bytes: number) => Promise<void> | undefined;
};

const recordBytesInTransit = 4 * 1024 * 1024;
const archiveBytesInTransit = { min: 32 * 1024, max: 1024 * 1024 };
const piecesInTransit = 4;
/** The estimate until the first record. Go's default compression is rarely better. */
const ratioAtFirst = 16;
/** A record can be longer than the data in transit, so waiting for a record must end. */
const waitMs = 1;

function createReadThrottle(): ReadThrottle {
  let writtenBytes = 0;
  let stateBytes = 0;
  let unseenBytes = 0;
  let resume: (() => void) | null = null;

  const getBytesInTransitMax = (): number => {
    const ratio = stateBytes === 0 ? ratioAtFirst : Math.max(1, stateBytes / writtenBytes);
    const { min, max } = archiveBytesInTransit;
    return Math.min(max, Math.max(min, Math.floor(recordBytesInTransit / ratio)));
  };

  return {
    pieceBytes: () => Math.ceil(getBytesInTransitMax() / piecesInTransit),
    onDecoded: (bytes) => {
      stateBytes = bytes;
      unseenBytes = 0;
      resume?.();
      resume = null;
    },
    onWritten: (bytes) => {
      writtenBytes += bytes;
      unseenBytes += bytes;
      if (unseenBytes < getBytesInTransitMax()) {
        return undefined;
      }
      unseenBytes = 0;
      return new Promise((resolve) => {
        const timer = setTimeout(resolve, waitMs);
        resume = () => {
          clearTimeout(timer);
          resolve();
        };
      });
    },
  };
}
