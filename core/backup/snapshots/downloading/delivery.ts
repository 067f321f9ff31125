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

export type Delivery = ReturnType<typeof createClientDelivery>;

/**
 * Sends an archive to the client that requested it while it is being stored. The client's data comes from the file, so
 * a slow or lost client doesn't affect the snapshot. Data that can't be stored goes directly to the client, which then
 * determines the speed.
 */
export function createClientDelivery() {
  let headers: HeaderPair[] = [];
  let file: FileHandle | null = null;
  let fileBytes = 0;
  let allBytes = 0;
  let isVerified = false;
  let failure: AppError | null = null;
  let isReceived = false;
  let isClosed = false;
  const unwritten: Buffer[] = [];
  let unwrittenBytes = 0;
  let waiters: (() => void)[] = [];

  const waitForChange = () => new Promise<void>((resolve) => waiters.push(resolve));
  function wakeWaiters(): void {
    const woken = waiters;
    waiters = [];
    for (const resolve of woken) resolve();
  }

  async function readFile(at: number, end: number): Promise<Buffer> {
    if (file === null) throw new Error("There is no file to read.");
    const length = Math.min(pieceBytes, end - at);
    const { bytesRead, buffer } = await file.read(Buffer.allocUnsafeSlow(length), 0, length, at);
    if (bytesRead === 0) throw new Error("The file has fewer bytes than were written.");
    return bytesRead === length ? buffer : buffer.subarray(0, bytesRead);
  }

  function takeUnwritten(bytesMax: number): Buffer {
    const [first = Buffer.alloc(0)] = unwritten;
    const piece = first.subarray(0, bytesMax);
    if (piece.length === first.length) unwritten.shift();
    else unwritten[0] = first.subarray(bytesMax);
    unwrittenBytes -= piece.length;
    wakeWaiters();
    return piece;
  }

  return {
    /** Consul's response headers. They are available once `readPieces` has yielded for the first time. */
    getHeaders: (): readonly HeaderPair[] => headers,

    /** All bytes in order, for the client. @throws AppError before the last bytes if the snapshot failed. */
    async *readPieces(): AsyncGenerator<Buffer> {
      for (let at = 0; ;) {
        if (failure !== null) throw failure;
        if (isClosed) throw createClientGoneError();
        const end = isVerified ? allBytes : allBytes - heldBackBytes;
        if (at < end) {
          const piece =
            at < fileBytes ? await readFile(at, Math.min(end, fileBytes)) : takeUnwritten(end - at);
          at += piece.length;
          yield piece;
        } else if (isVerified) {
          isReceived = true;
          wakeWaiters();
          return;
        } else await waitForChange();
      }
    },
    isClosed: () => isClosed,
    /** The client has received everything or is gone. */
    async endDelivery(): Promise<void> {
      isClosed = true;
      wakeWaiters();
      await file?.close();
      file = null;
    },

    setHeaders(sent: HeaderPair[]): void {
      headers = sent;
    },
    /** Opens the growing file. Call it before the commit renames the file: the handle stays valid afterwards. */
    async openGrowingFile(path: string): Promise<void> {
      const opened = await open(path, "r");
      if (isClosed) await opened.close();
      else file = opened;
    },
    setFileBytes(bytes: number): void {
      fileBytes = bytes;
      allBytes = bytes;
      wakeWaiters();
    },
    /** Reads the part of the archive that is in the file. */
    async *readStored(): AsyncGenerator<Buffer> {
      for (let at = 0; at < fileBytes;) {
        const piece = await readFile(at, fileBytes);
        at += piece.length;
        yield piece;
      }
    },
    /**
     * Queues data that isn't in the file, and waits while more than `waitingBytesMax` is queued.
     * @throws AppError `cancelled` if the client is gone.
     */
    async sendUnstored(chunk: Buffer): Promise<void> {
      unwritten.push(chunk);
      unwrittenBytes += chunk.length;
      allBytes += chunk.length;
      wakeWaiters();
      while (!isClosed && unwrittenBytes > waitingBytesMax) await waitForChange();
      if (isClosed) throw createClientGoneError();
    },
    /** Releases the last bytes, because the archive is verified. A later failure to store it doesn't affect the client. */
    releaseFinalBytes(): void {
      isVerified = failure === null;
      wakeWaiters();
    },
    /** Resolves when the client has received everything. @throws AppError `cancelled` if it left earlier. */
    async waitUntilReceived(): Promise<void> {
      while (!isClosed && !isReceived) await waitForChange();
      if (!isReceived) throw createClientGoneError();
    },
    fail(reason: AppError): void {
      if (!isVerified) failure ??= reason;
      wakeWaiters();
    },
  };
}

const createClientGoneError = () => new AppError("cancelled", "The client closed the connection.");
