import { addAbortSignal, Readable } from "node:stream";
import type { VerifyReport } from "../contract.ts";
import type { RecordVisitor } from "../records/visitor.ts";
import { createFlow } from "./flow.ts";
import { createPace } from "./pace.ts";

/** The part of an archive verifier that a comparison uses. */
export type PushVerifier = {
  readonly write: (chunk: Uint8Array) => Promise<void> | undefined;
  readonly end: () => Promise<VerifyReport>;
  readonly abort: () => void;
};

/** Makes a verifier that calls the visitor for each record, the values of keys included. */
export type StartVerifier = (visitor: RecordVisitor) => PushVerifier;

/** Receives the records of one archive. */
export type RecordSink = Required<RecordVisitor> & {
  /** Whether reading should pause. */
  readonly full: () => boolean;
  /** Drops all waiting and later records. The archive is then only verified. */
  readonly discard: () => void;
};

/** An archive that is being read. */
export type Side = {
  /** Resolves with the report at the end of the archive. Rejects with the source's error or the signal's reason. */
  readonly done: Promise<VerifyReport>;
  /** The report, or null while reading. */
  readonly report: () => VerifyReport | null;
  /** Call it after removing records from the sink. */
  readonly taken: () => void;
  readonly discard: () => void;
};

/** Reads and verifies a whole archive, no faster than its sink can accept the records. */
export function readSide(
  source: AsyncIterable<Uint8Array>,
  sink: RecordSink,
  start: StartVerifier,
  signal: AbortSignal,
): Side {
  const flow = createFlow();
  const pace = createPace();
  let report: VerifyReport | null = null;
  const verifier = start({
    kv: (record) => {
      pace.seen(record.offset + record.bytes);
      sink.kv(record);
    },
    other: (record, raw) => {
      pace.seen(record.offset + record.bytes);
      sink.other(record, raw);
    },
    recognizes: (raw, offset) => {
      pace.seen(offset + raw.length);
      return sink.recognizes(raw, offset);
    },
  });
  const stop = (): void => {
    verifier.abort();
    sink.discard();
    flow.wake();
  };
  signal.addEventListener("abort", stop, { once: true });
  if (source instanceof Readable) {
    addAbortSignal(signal, source);
  }

  const run = async (): Promise<VerifyReport> => {
    for await (const chunk of source) {
      for (let at = 0; at < chunk.length; ) {
        await flow.until(() => !sink.full());
        signal.throwIfAborted();
        const piece = chunk.subarray(at, at + pace.pieceBytes());
        at += piece.length;
        await verifier.write(piece);
        await pace.written(piece.length);
      }
      signal.throwIfAborted();
    }
    report = await verifier.end();
    signal.removeEventListener("abort", stop);
    return report;
  };

  return {
    done: run(),
    report: () => report,
    taken: flow.wake,
    discard: () => {
      sink.discard();
      flow.wake();
    },
  };
}
