import type { DeletionService } from "#core/backup/deletion/index.ts";
import type { ArchiveOutline } from "#core/engine/archive/changes/index.ts";
import type { Inspection, VerifyReport } from "#core/engine/archive/index.ts";
import { type ArchiveThread, openArchiveThread } from "#core/engine/archive/thread/index.ts";
import type { ArchiveStore, ArchiveWriter, GrowingFile } from "#core/engine/storage/index.ts";
import { deferAsync } from "#core/kernel/disposal.ts";
import { freeBuffer } from "#core/kernel/files/free-buffer.ts";
import { deliverUnstored, isStoreFault } from "../downloading/deliver-unstored.ts";
import type { Delivery } from "../downloading/delivery.ts";

/**
 * Receives the outline of a verified archive. Passing it skips the contents index, which takes longer to build. It is
 * for snapshots that someone waits for.
 */
export type OnOutline = (outline: ArchiveOutline) => void;

export type StoreResult = {
  report: VerifyReport;
  /** Null when the archive is not good. */
  inspection: Inspection | null;
  /** Holds every byte, not yet visible: the caller commits or aborts. */
  writer: ArchiveWriter;
};

/** Can refuse a verified archive by throwing, before a client gets its end. */
export type AssertWanted = (verified: Omit<StoreResult, "writer">) => Promise<void>;

/**
 * Reads an archive once, and stores and verifies it in the same pass with constant memory. Also writes the index of its
 * contents, or makes an outline instead. The archive only becomes visible with `writer.commit()`, which the caller must
 * only call after a good report. After any failure, nothing is stored. If only the store failed, a waiting client still
 * gets the archive.
 * @throws errors of the source, AppError `storage_full`/`storage_failed`, or the abort reason.
 */
export async function storeArchive(options: {
  id: string;
  source: AsyncIterable<Buffer>;
  store: ArchiveStore;
  /** Makes the fingerprints of secrets in the index. */
  fingerprintKey: string;
  signal: AbortSignal;
  onBytes: (bytes: number) => void;
  /** All bytes have arrived, but the verifier can still be working on the last ones. */
  onAllRead?: () => void;
  onOutline?: OnOutline;
  assertWanted?: AssertWanted;
  /** For the client that requested it. */
  delivery?: Delivery;
}): Promise<StoreResult> {
  const { id, store, signal, onBytes, fingerprintKey, delivery } = options;
  const source = options.source[Symbol.asyncIterator]();
  /** @returns why the archive could not be stored. */
  const deliverIfPossible = async (failure: unknown, unwritten: Buffer[]): Promise<unknown> => {
    await using _source = deferAsync(() => source.return?.());
    if (delivery === undefined || !isStoreFault(failure)) return failure;
    return await deliverUnstored({
      failure,
      unwritten,
      source: withoutClosing(source),
      delivery,
      signal,
      onBytes,
      assertWanted: async (report) => options.assertWanted?.({ report, inspection: null }),
    });
  };
  const archive = await store.create(id).catch(async (error: unknown) => {
    throw await deliverIfPossible(error, []);
  });
  const contents = createBestEffortIndexWriter(store, id);
  const thread = openArchiveThread(
    options.onOutline === undefined
      ? { kind: "verify", index: { fingerprintKey } }
      : { kind: "verify", outline: { fingerprintKey } },
    { onOutput: (bytes) => contents.write(bytes) },
  );
  const verifierFeed = createVerifierFeed(thread, archive.growing, delivery);
  try {
    if (archive.growing !== undefined) await delivery?.openGrowingFile(archive.growing.path);
    for await (const chunk of withoutClosing(source)) {
      signal.throwIfAborted();
      onBytes(chunk.length);
      await Promise.all([archive.write(chunk), verifierFeed.write(chunk)]);
    }
    signal.throwIfAborted();
    options.onAllRead?.();
    const [{ report, inspection, isIndexed, outline }] = await Promise.all([
      thread.result,
      verifierFeed.end(),
    ]);
    if (report.ok) {
      await options.assertWanted?.({ report, inspection });
      delivery?.releaseFinalBytes();
    }
    if (outline !== undefined) options.onOutline?.(outline);
    if (!isIndexed) await contents.giveUp();
    return { report, inspection, writer: combineArchiveAndIndexWriters(archive, contents) };
  } catch (error) {
    thread.abort();
    await contents.giveUp();
    await archive.abort();
    const failure: unknown = signal.aborted && signal.reason instanceof Error ? signal.reason : error;
    throw await deliverIfPossible(failure, verifierFeed.getUnwritten());
  }
}

/** Continues a source without closing it at the end, so that the next reader can continue, too. */
const withoutClosing = (source: AsyncIterator<Buffer>): AsyncIterable<Buffer> => ({
  [Symbol.asyncIterator]: () => ({ next: () => source.next() }),
});

/**
 * Passes the written data to a thread. If the data goes into a file, the thread reads it from there. Consul then only
 * waits for the disk, and the data is on the disk when the verification ends. Written buffers are freed, so no other
 * code may keep them.
 */
function createVerifierFeed(
  { sources: [bytes], follow, result }: ArchiveThread<unknown>,
  growing: GrowingFile | undefined,
  delivery: Delivery | undefined,
) {
  if (growing === undefined)
    return {
      write: (chunk: Buffer) => bytes.write(chunk),
      end: async () => bytes.end(),
      getUnwritten: (): Buffer[] => [],
    };
  let failure: { reason: unknown } | null = null;
  result.catch((reason: unknown) => {
    failure = { reason };
  });
  let receivedBytes = 0;
  let writtenBytes = 0;
  let isLast = false;
  const unwritten: { chunk: Buffer; end: number }[] = [];
  const reportWritten = () => follow(growing.path, writtenBytes, isLast && writtenBytes === receivedBytes);
  growing.onGrown((now) => {
    writtenBytes = now;
    // Frees the chunks that are on the disk. Left to the garbage collector, those of a fast sender would fill the memory.
    const done = unwritten.findIndex(({ end }) => end > now);
    for (const { chunk } of unwritten.splice(0, done === -1 ? unwritten.length : done)) freeBuffer(chunk);
    reportWritten();
    delivery?.setFileBytes(now);
  });
  return {
    async write(chunk: Buffer): Promise<void> {
      if (failure !== null) throw failure.reason;
      receivedBytes += chunk.length;
      unwritten.push({ chunk, end: receivedBytes });
    },
    async end(): Promise<void> {
      isLast = true;
      if (writtenBytes === receivedBytes) reportWritten();
      await growing.finish();
    },
    /** Data that isn't in the file yet. */
    getUnwritten: () => unwritten.map(({ chunk }) => chunk),
  };
}

/** Commits the index first, so that a visible archive has one, unless the index could not be written. */
function combineArchiveAndIndexWriters(
  archive: ArchiveWriter,
  contents: ReturnType<typeof createBestEffortIndexWriter>,
): ArchiveWriter {
  return {
    write: (chunk) => archive.write(chunk),
    async commit() {
      await contents.commit();
      await archive.commit();
    },
    async abort() {
      await contents.giveUp();
      await archive.abort();
    },
  };
}

/** Makes an archive visible. If that fails, removes it, because its row will say that nothing was stored. */
export async function commitOrRemove(
  { removeUnlistedArchive }: Pick<DeletionService, "removeUnlistedArchive">,
  id: string,
  writer: ArchiveWriter,
): Promise<void> {
  try {
    await writer.commit();
  } catch (error) {
    await writer.abort();
    await removeUnlistedArchive(id);
    throw error;
  }
}

/**
 * Writes the index of an archive's contents. The index can always be created again, so a failure here doesn't fail the
 * archive. The index is then created on its first use.
 */
function createBestEffortIndexWriter(store: ArchiveStore, id: string) {
  let writer: ArchiveWriter | null = null;
  let isGivenUp = false;

  const giveUp = async (): Promise<void> => {
    isGivenUp = true;
    // A partial index that can't be removed now is removed at the next start.
    await writer?.abort().catch(() => undefined);
  };
  const runUnlessGivenUp = async (work: () => Promise<unknown>): Promise<void> => {
    if (isGivenUp) return;
    await work().catch(giveUp);
  };

  return {
    write: (bytes: Buffer): Promise<void> =>
      runUnlessGivenUp(async () => {
        writer ??= await store.create(id, "contents");
        await writer.write(bytes);
      }),
    commit: (): Promise<void> => runUnlessGivenUp(async () => writer?.commit()),
    giveUp,
  };
}
