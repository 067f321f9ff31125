import { type FileHandle, open } from "node:fs/promises";
import type { HeaderPair } from "#core/engine/consul/index.ts";
import { AppError } from "#core/kernel/errors.ts";

/**
 * These last bytes are only sent after the verification, so that a client never mistakes a bad archive for a complete
 * one.
 */
const heldBackBytes = 64 * 1024;
const pieceBytes = 1024 * 1024;
/** The memory limit for data that waits for the client if there is no file. */
const waitingBytesMax = 2 * 1024 * 1024;

export type Delivery = ReturnType<typeof createDelivery>;

/**
 * Sends an archive to the client that requested it while it is being stored. The client's data comes from the file, so
 * a slow or lost client doesn't affect the snapshot. Data that can't be stored goes directly to the client, which then
 * determines the speed.
 */
export function createDelivery() {
  let headers: HeaderPair[] = [];
  let file: FileHandle | null = null;
  let fileBytes = 0;
  let allBytes = 0;
  let isWhole = false;
  let failure: AppError | null = null;
  let isTaken = false;
  let isClosed = false;
  const unwritten: Buffer[] = [];
  let unwrittenBytes = 0;
  let waiting: (() => void)[] = [];

  const change = () => new Promise<void>((resolve) => waiting.push(resolve));
  function tell(): void {
    const woken = waiting;
    waiting = [];
    for (const resolve of woken) resolve();
  }

  async function readFile(at: number, end: number): Promise<Buffer> {
    if (file === null) throw new Error("There is no file to read.");
    const wanted = Math.min(pieceBytes, end - at);
    const { bytesRead, buffer } = await file.read(Buffer.allocUnsafeSlow(wanted), 0, wanted, at);
    if (bytesRead === 0) throw new Error("The file has fewer bytes than were written.");
    return bytesRead === wanted ? buffer : buffer.subarray(0, bytesRead);
  }

  function takeUnwritten(most: number): Buffer {
    const [first = Buffer.alloc(0)] = unwritten;
    const piece = first.subarray(0, most);
    if (piece.length === first.length) unwritten.shift();
    else unwritten[0] = first.subarray(most);
    unwrittenBytes -= piece.length;
    tell();
    return piece;
  }

  return {
    /** As Consul sent them. Available with the first piece. */
    headers: (): readonly HeaderPair[] => headers,

    /** All bytes in order, for the client. @throws AppError before the last bytes if the snapshot failed. */
    async *pieces(): AsyncGenerator<Buffer> {
      for (let at = 0; ; ) {
        if (failure !== null) throw failure;
        if (isClosed) throw clientGone();
        const end = isWhole ? allBytes : allBytes - heldBackBytes;
        if (at < end) {
          const piece =
            at < fileBytes ? await readFile(at, Math.min(end, fileBytes)) : takeUnwritten(end - at);
          at += piece.length;
          yield piece;
        } else if (isWhole) {
          isTaken = true;
          tell();
          return;
        } else await change();
      }
    },
    isClosed: () => isClosed,
    /** The client has received everything or is gone. */
    async close(): Promise<void> {
      isClosed = true;
      tell();
      await file?.close();
      file = null;
    },

    answered(sent: HeaderPair[]): void {
      headers = sent;
    },
    /** Before the file gets its final name. */
    async follow(path: string): Promise<void> {
      const opened = await open(path, "r");
      if (isClosed) await opened.close();
      else file = opened;
    },
    grown(bytes: number): void {
      fileBytes = bytes;
      allBytes = bytes;
      tell();
    },
    /** The data in the file. */
    async *written(): AsyncGenerator<Buffer> {
      for (let at = 0; at < fileBytes; ) {
        const piece = await readFile(at, fileBytes);
        at += piece.length;
        yield piece;
      }
    },
    /** Resolves when the client has received enough. @throws AppError `cancelled` if it is gone. */
    async give(chunk: Buffer): Promise<void> {
      unwritten.push(chunk);
      unwrittenBytes += chunk.length;
      allBytes += chunk.length;
      tell();
      while (!isClosed && unwrittenBytes > waitingBytesMax) await change();
      if (isClosed) throw clientGone();
    },
    /** The archive is verified. A later failure to store it doesn't affect the client. */
    release(): void {
      isWhole = failure === null;
      tell();
    },
    /** Resolves when the client has received everything. @throws AppError `cancelled` if it left earlier. */
    async taken(): Promise<void> {
      while (!isClosed && !isTaken) await change();
      if (!isTaken) throw clientGone();
    },
    fail(reason: AppError): void {
      if (!isWhole) failure ??= reason;
      tell();
    },
  };
}

const clientGone = () =>
  new AppError({ code: "cancelled", userMessage: "The client closed the connection." });
