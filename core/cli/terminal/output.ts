import type { Writable } from "node:stream";
import { toErrorMessage } from "#core/kernel/errors.ts";
import { OutputFailed, PipeClosed } from "../exit.ts";

/** The only way to stdout and stderr. */
export type Output = {
  /**
   * Accepts text or bytes. If the call returns a promise, wait for it, because the reader is slower.
   *
   * @throws PipeClosed if the reader is gone; OutputFailed
   */
  readonly write: (piece: string | Uint8Array) => Promise<void> | undefined;
  /** Resolves after everything was passed to the system. */
  readonly flush: () => Promise<void>;
};

/** Small pieces are joined, because a system call per line would be slow. */
const batchChars = 64 * 1024;

/** @param beforeWrite called before each output, so that the progress bar can be removed */
export function createOutput(stream: Writable, beforeWrite: () => void = () => undefined): Output {
  let text = "";
  let failure: Error | null = null;
  const recordFailure = (error: unknown): Error => {
    const reason = toErrorMessage(error);
    failure ??= isPipeClosedError(error)
      ? new PipeClosed()
      : new OutputFailed(`Can't write the output: ${reason}.`);
    return failure;
  };
  // Without a listener, the error would end the process with a stack trace.
  stream.on("error", recordFailure);

  const send = async (bytes: string | Uint8Array): Promise<void> => {
    if (failure !== null) throw failure;
    beforeWrite();
    await new Promise<void>((resolve, reject) => {
      stream.write(bytes, (error) => (error ? reject(recordFailure(error)) : resolve()));
    });
  };
  const flush = async (): Promise<void> => {
    const piece = text;
    text = "";
    if (piece !== "") await send(piece);
    if (failure !== null) throw failure;
  };
  return {
    write: (piece) => {
      if (typeof piece !== "string") return flush().then(() => send(piece));
      text += piece;
      return text.length < batchChars ? undefined : flush();
    },
    flush,
  };
}

function isPipeClosedError(error: unknown): boolean {
  const code = error instanceof Error && "code" in error ? error.code : null;
  return code === "EPIPE" || code === "ERR_STREAM_DESTROYED" || code === "ERR_STREAM_WRITE_AFTER_END";
}
