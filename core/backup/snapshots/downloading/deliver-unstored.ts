import type { VerifyReport } from "#core/engine/archive/index.ts";
import { openArchiveThread } from "#core/engine/archive/thread/index.ts";
import { AppError, isAppError } from "#core/kernel/errors.ts";
import { createBadArchiveError } from "../storing/bad-archive.ts";
import type { Delivery } from "./delivery.ts";

export const isStoreFault = (error: unknown): error is AppError =>
  isAppError(error) && (error.code === "storage_full" || error.code === "storage_failed");

/**
 * Sends an archive that can't be stored only to the client: first the part in the file, then the rest from Consul. It
 * is verified again, and the last bytes wait for the result.
 * @returns an error that says that there is no copy here, and that the client has the archive.
 * @throws errors of the source, AppError `consul_broken_stream`, or the abort reason.
 */
export async function deliverUnstored(options: {
  failure: AppError;
  /** Data that was read but not written. */
  unwritten: readonly Buffer[];
  source: AsyncIterable<Buffer>;
  delivery: Delivery;
  signal: AbortSignal;
  onBytes: (bytes: number) => void;
  assertWanted: (report: VerifyReport) => Promise<void>;
}): Promise<AppError> {
  const { failure, delivery, signal } = options;
  const thread = openArchiveThread({ kind: "verify" });
  const [verifier] = thread.sources;
  const forwardChunk = (chunk: Buffer) => Promise.all([verifier.write(chunk), delivery.sendUnstored(chunk)]);
  try {
    for await (const piece of delivery.readStored()) await verifier.write(piece);
    for (const chunk of options.unwritten) await forwardChunk(chunk);
    for await (const chunk of options.source) {
      signal.throwIfAborted();
      options.onBytes(chunk.length);
      await forwardChunk(chunk);
    }
    verifier.end();
    const { report } = await thread.result;
    if (!report.ok) throw createBadArchiveError(report, "consul");
    await options.assertWanted(report);
    delivery.releaseFinalBytes();
    await delivery.waitUntilReceived();
  } catch (error) {
    thread.abort();
    // Without a client, only the reason why nothing was stored matters.
    if (delivery.isClosed()) return failure;
    throw error;
  }
  return new AppError(
    failure.code,
    `No copy was kept, but the client received the archive. ${failure.userMessage}`,
    { cause: failure },
  );
}
