import { addAbortSignal, Readable } from "node:stream";
import type { VerifyReport } from "../contract.ts";
import { type ArchiveVerifierOptions, createArchiveVerifier } from "./verifier.ts";

type VerifyArchiveOptions = ArchiveVerifierOptions & { readonly signal?: AbortSignal };

/**
 * Verifies an archive from its beginning. Problems of the archive are in the report. Rejects if the source fails (with
 * the source's error), if the visitor throws (with its error) or if `signal` aborts (with its reason). A stream is
 * always destroyed. For other iterables, the signal is checked between chunks.
 */
export async function verifySnapshotArchive(
  source: Readable | AsyncIterable<Uint8Array>,
  { signal, ...options }: VerifyArchiveOptions = {},
): Promise<VerifyReport> {
  // A visitor can keep the bytes.
  const verifier = createArchiveVerifier({ freesOutput: options.visitor === undefined, ...options });
  if (signal !== undefined && source instanceof Readable) {
    addAbortSignal(signal, source);
  }
  try {
    for await (const chunk of source) {
      signal?.throwIfAborted();
      await verifier.write(chunk);
      if (verifier.isBroken()) {
        break;
      }
    }
    signal?.throwIfAborted();
    return await verifier.end();
  } catch (error) {
    verifier.abort();
    signal?.throwIfAborted();
    throw error;
  }
}
