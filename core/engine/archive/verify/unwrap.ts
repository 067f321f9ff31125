import type { Transform } from "node:stream";
import { pipeline } from "node:stream/promises";
import { createGunzip, createGzip } from "node:zlib";
import { decodeTarHeader, tarBlockBytes } from "../container/tar-header.ts";
import { ArchiveFormatError } from "../format-error.ts";
import {
  detectFileKind,
  type FileKind,
  isGzip,
  isSnapshotTar,
  startBytes,
  wrappersMax,
} from "./file-kind.ts";
import { isTar } from "./recognize.ts";

/** A file without its wrappers. `name` is its path within tar files, and empty without one. */
type Unwrapped = { name: string; found: FileKind; content: AsyncIterable<Buffer> };

/**
 * Yields the files inside of gzip and tar files, without opening snapshots. A snapshot that has lost its compression
 * gets it back. Read a file's content before asking for the next one, or not at all.
 * @throws ArchiveFormatError, or an error of zlib, if a wrapper is damaged.
 */
export async function* unwrapArchives(
  source: AsyncIterable<Buffer>,
  name = "",
  wrappers = wrappersMax,
): AsyncGenerator<Unwrapped> {
  const reader = createReader(source);
  const start = await reader.peek(startBytes);
  const fileKind = detectFileKind(start);
  const content = reader.take(Number.POSITIVE_INFINITY);
  if (isTar(start) && isSnapshotTar(start))
    yield { name, found: { kind: "archive" }, content: pipeThrough(createGzip, content) };
  else if (wrappers === 0 || !mayContainArchive(fileKind)) yield { name, found: fileKind, content };
  else if (!isGzip(start)) yield* unwrapTarMembers(reader, name, wrappers - 1);
  else {
    const inner = createReader(pipeThrough(createGunzip, content));
    yield* unwrapArchives(inner.take(Number.POSITIVE_INFINITY), name, wrappers - 1);
    await inner.skip(Number.POSITIVE_INFINITY);
  }
}

/** Whether `unwrapArchives` looks inside. The snapshot in a tar file can come long after its first bytes. */
export const mayContainArchive = (fileKind: FileKind): boolean =>
  fileKind.kind === "wrapped" || (fileKind.kind === "other" && fileKind.inside === "tar");

async function* unwrapTarMembers(reader: Reader, outer: string, wrappers: number): AsyncGenerator<Unwrapped> {
  for (;;) {
    const offset = reader.offset();
    const block = await reader.peek(tarBlockBytes);
    if (block.length < tarBlockBytes)
      throw new ArchiveFormatError("TAR_TRUNCATED", "The tar file is incomplete.", { offset });
    if (block.every((byte) => byte === 0)) return;
    const { name, bytes, kind } = decodeTarHeader(block, offset);
    await reader.skip(tarBlockBytes);
    if (kind === "file")
      yield* unwrapArchives(reader.take(bytes), outer === "" ? name : `${outer}/${name}`, wrappers);
    await reader.skip(offset + tarBlockBytes * (1 + Math.ceil(bytes / tarBlockBytes)) - reader.offset());
  }
}

async function* pipeThrough(create: () => Transform, source: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  const transform = create();
  // A failure also destroys the transform, so its reader gets the error.
  const written = pipeline(source, transform).catch(() => {});
  yield* transform;
  await written;
}

type Reader = ReturnType<typeof createReader>;

function createReader(source: AsyncIterable<Buffer>) {
  const chunks = source[Symbol.asyncIterator]();
  let ahead: Buffer = Buffer.alloc(0);
  let offset = 0;

  /** Returns fewer bytes only at the end. */
  async function peek(bytes: number): Promise<Buffer> {
    while (ahead.length < bytes) {
      const next = await chunks.next();
      if (next.done === true) break;
      ahead = ahead.length === 0 ? next.value : Buffer.concat([ahead, next.value]);
    }
    return ahead.subarray(0, bytes);
  }

  async function* take(bytes: number): AsyncGenerator<Buffer> {
    for (let remainingBytes = bytes; remainingBytes > 0 && (await peek(1)).length > 0;) {
      const piece = ahead.subarray(0, Math.min(remainingBytes, ahead.length));
      ahead = ahead.subarray(piece.length);
      remainingBytes -= piece.length;
      offset += piece.length;
      yield piece;
    }
  }

  async function skip(bytes: number): Promise<void> {
    for await (const _ of take(bytes));
  }

  return { peek, take, skip, offset: () => offset };
}
