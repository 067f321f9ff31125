import { createHash } from "node:crypto";
import { createReadStream } from "node:fs";
import { open, rm } from "node:fs/promises";
import { pipeline } from "node:stream/promises";
import { createGzip } from "node:zlib";
import { pack } from "tar-stream";
import { inheritFolderOwner } from "#core/kernel/files/owner.ts";

const readBytes = 1024 * 1024;

export type TarFile = Awaited<ReturnType<typeof createTarFile>>;

/** Writes a tar that only its owner can read, and calculates the SHA-256 of each file in it. */
export async function createTarFile(
  file: string,
  onBytes: (bytes: number) => void,
  { isCompressed = false } = {},
) {
  // An existing file would keep its permissions.
  await rm(file, { force: true });
  const handle = await open(file, "wx", 0o600);
  const tar = pack();
  const sums = new Map<string, string>();
  let isBroken = false;
  const writeChunk = async (chunk: Buffer): Promise<void> => {
    for (let done = 0; done < chunk.length;) done += (await handle.write(chunk, done)).bytesWritten;
    onBytes(chunk.length);
  };
  const write = async (chunks: AsyncIterable<Buffer>): Promise<void> => {
    for await (const chunk of chunks) {
      await writeChunk(chunk).catch((error: unknown) => {
        isBroken = true;
        throw error;
      });
    }
  };
  const written = (async () => {
    inheritFolderOwner(file);
    // Level 1 makes a database a fifth as large; more costs several times the time for a tenth less.
    await (isCompressed
      ? pipeline(tar, createGzip({ level: 1 }), write)
      : write(tar as AsyncIterable<Buffer>));
    await handle.sync();
  })();
  // On a full disk, a caller that waits for the tar would wait forever.
  const failed = written.then(() => new Promise<never>(() => undefined));
  failed.catch(() => tar.destroy());

  async function add(name: string, bytes: number, source: AsyncIterable<Buffer> | Iterable<Buffer>) {
    const hash = createHash("sha256");
    const header = { name, size: bytes, mode: 0o600, mtime: new Date() };
    const { promise: ended, resolve: endEntry, reject: failEntry } = Promise.withResolvers<void>();
    ended.catch(() => undefined);
    const writeEntry = async () => {
      const sink = tar.entry(header, (error) => (error ? failEntry(error) : endEntry()));
      for await (const chunk of source) {
        hash.update(chunk);
        if (!sink.write(chunk)) await new Promise<void>((resolve) => sink.once("drain", resolve));
      }
      sink.end(undefined);
      await ended;
    };
    // A failed write destroys the tar, whose own error would hide the cause.
    const withCause = writeEntry().catch((error: unknown) => (isBroken ? failed : Promise.reject(error)));
    await Promise.race([withCause, failed]);
    sums.set(name, hash.digest("hex"));
  }

  return {
    sums,
    add,
    addBytes: (name: string, content: Buffer) => add(name, content.length, [content]),

    /**
     * Adds a file with its current length, ignoring data added in the meantime. The file may be removed. @returns
     * whether it existed
     */
    async addFile(name: string, from: string): Promise<boolean> {
      await using source = await open(from, "r").catch((error: NodeJS.ErrnoException) => {
        if (error.code === "ENOENT") return null;
        throw error;
      });
      if (source === null) return false;
      const { size } = await source.stat();
      const bytes = { fd: source.fd, autoClose: false, highWaterMark: readBytes, start: 0, end: size - 1 };
      await add(name, size, size === 0 ? [] : createReadStream("", bytes));
      return true;
    },

    /** Resolves when every byte is on the disk. */
    async finish(): Promise<void> {
      tar.finalize();
      await written;
      await handle.close();
    },
    async abort(): Promise<void> {
      tar.destroy();
      await written.catch(() => undefined);
      await handle.close().catch(() => undefined);
    },
  };
}
