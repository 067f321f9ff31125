import { type FileHandle, open } from "node:fs/promises";
import {
  type ContentsIndex,
  ContentsIndexError,
  type IndexSource,
  openContentsIndex,
} from "#core/engine/archive/contents-index/index.ts";
import {
  createArchiveVerifier,
  type VerifyReport,
  verifySnapshotArchive,
} from "#core/engine/archive/index.ts";
import { createIndexing } from "#core/engine/archive/thread/index.ts";
import type { ArchiveFile } from "../sources/archive-file.ts";
import { runFingerprintKey } from "./fingerprinter.ts";

type OpenedIndex =
  | ({ readonly index: ContentsIndex; readonly report: null } & AsyncDisposable)
  /** The archive is invalid, so its contents can't be read. */
  | ({ readonly index: null; readonly report: VerifyReport } & AsyncDisposable);

/**
 * Opens the index of an archive's contents: the stored one next to it, or otherwise a new one in memory from the whole
 * archive, which is verified in the same pass. A million keys need a few dozen MB without their values.
 */
export async function openOrBuildIndex(archive: ArchiveFile): Promise<OpenedIndex> {
  return (await openStoredIndex(archive)) ?? (await buildIndexInMemory(archive));
}

/** Opens the index file next to the archive. Returns null if it is missing or unusable: it can be rebuilt. */
export async function openStoredIndex(
  archive: ArchiveFile,
): Promise<Extract<OpenedIndex, { report: null }> | null> {
  if (archive.file?.endsWith(".snap") !== true) return null;
  const handle = await open(archive.file.replace(/\.snap$/, ".contents"), "r").catch(() => null);
  if (handle === null) return null;
  try {
    const index = await openContentsIndex(await createIndexSource(handle));
    if (await isIndexForArchive(index, archive))
      return { index, report: null, [Symbol.asyncDispose]: () => handle.close() };
  } catch (error) {
    await handle.close();
    if (error instanceof ContentsIndexError) return null;
    throw error;
  }
  await handle.close();
  return null;
}

async function createIndexSource(handle: FileHandle): Promise<IndexSource> {
  const { size } = await handle.stat();
  return {
    bytes: size,
    read: async (offset, length) => {
      const bytes = Buffer.alloc(length);
      let filled = 0;
      while (filled < length) {
        const { bytesRead } = await handle.read(bytes, filled, length - filled, offset + filled);
        if (bytesRead === 0) break;
        filled += bytesRead;
      }
      return bytes.subarray(0, filled);
    },
  };
}

/** meta.json and the header of state.bin are at the start. */
const frontBytes = 256 * 1024;

/**
 * Whether an index belongs to the archive, checked with the start of the archive: another snapshot with the same file
 * name has another raft index or length. This doesn't detect manipulation.
 */
async function isIndexForArchive(index: ContentsIndex, archive: ArchiveFile): Promise<boolean> {
  const verifier = createArchiveVerifier();
  let remainingBytes = frontBytes;
  for await (const chunk of archive.open()) {
    await verifier.write(chunk.subarray(0, remainingBytes));
    remainingBytes -= chunk.length;
    if (remainingBytes <= 0) break;
  }
  const { meta, lastIndex } = await verifier.end();
  const { facts } = index;
  const stateBytes = facts.stateBytes ?? meta?.sizeBytes;
  return meta !== null && lastIndex === facts.lastIndex && meta.sizeBytes === stateBytes;
}

/** Secrets in this index are fingerprinted with `runFingerprintKey`, so they can only be compared within this run. */
export async function buildIndexInMemory(archive: Pick<ArchiveFile, "open">): Promise<OpenedIndex> {
  const chunks: Uint8Array[] = [];
  const order = { fingerprintKey: runFingerprintKey, omitsValueFingerprints: true };
  const indexing = createIndexing(order, {
    put: (chunk) => chunks.push(chunk),
    flush: () => undefined,
  });
  const report = await verifySnapshotArchive(archive.open(), { visitor: indexing.visitor });
  const nothingToClose = { [Symbol.asyncDispose]: async () => undefined };
  if (!report.ok) return { index: null, report, ...nothingToClose };
  const { indexFault } = indexing.finish(report);
  if (indexFault !== null) throw new Error(indexFault);
  const bytes = Buffer.concat(chunks);
  const read = async (offset: number, length: number) => bytes.subarray(offset, offset + length);
  return { index: await openContentsIndex({ bytes: bytes.length, read }), report: null, ...nothingToClose };
}
