import { createHash } from "node:crypto";
import type { ArchiveStore, ArchiveWriter, RemovableStore } from "#core/engine/storage/index.ts";
import { AppError } from "#core/kernel/errors.ts";
import type { OnOutline } from "../storing/store-archive.ts";
import { type FetchDeps, type FetchedSnapshot, fetchSnapshot } from "./fetch.ts";

export type TemporaryOptions = {
  id: string;
  clusterId: string;
  datacenter: string;
  /** Replaces the cluster's token for this request. */
  token?: string;
  /** Not the store of the history, where every archive counts as a snapshot. */
  store: ArchiveStore;
  signal: AbortSignal;
  onBytes: (bytes: number) => void;
  onOutline?: OnOutline;
};

export type TemporarySnapshot = Omit<FetchedSnapshot, "writer"> & {
  takenAtMs: number;
  /** By the monotonic clock. */
  startedMs: number;
  durationMs: number;
};

/**
 * Takes a temporary snapshot from the leader, without an entry in the history. It has no index until one is needed.
 * @throws AppError in Consul's words, or why it is invalid. Nothing is stored then.
 */
export async function takeTemporary(deps: FetchDeps, options: TemporaryOptions): Promise<TemporarySnapshot> {
  const takenAtMs = deps.clock.nowMs();
  const startedMs = deps.clock.monotonicMs();
  const { writer, ...fetched } = await fetchSnapshot(deps, {
    ...options,
    token: options.token,
    onOutline: (outline) => options.onOutline?.(outline),
    stale: false,
    address: undefined,
  });
  await writer.commit().catch(async (error: unknown) => {
    // The partial would make every further attempt with this ID fail.
    await writer.abort();
    throw error;
  });
  return { ...fetched, takenAtMs, startedMs, durationMs: Math.round(deps.clock.monotonicMs() - startedMs) };
}

/** A temporary snapshot that gets an entry in the history after all. */
export type TemporaryToKeep = TemporarySnapshot & {
  id: string;
  store: RemovableStore;
  /** The AccessorID of the token that took the snapshot, if that was one of the cluster's earlier tokens. */
  previousAccessorId: string | null;
};

/**
 * Puts a temporary snapshot into another store, without decoding it again. On the same disk, the archive
 * only gets a second name. It becomes visible with `commit`.
 * @throws AppError if it can't be stored. Nothing is left then.
 */
export async function linkOrCopyTemporarySnapshot(
  from: TemporaryToKeep,
  into: ArchiveStore,
  id: string,
  signal: AbortSignal,
): Promise<ArchiveWriter> {
  const linked = await into.link(id, from.store.getArchivePath(from.id));
  const writer = linked ?? (await into.create(id));
  try {
    if (linked === null) await copyArchive(from, writer, signal);
    return writer;
  } catch (error) {
    await writer.abort();
    throw error;
  }
}

async function copyArchive(
  { store, id, report }: TemporaryToKeep,
  writer: ArchiveWriter,
  signal: AbortSignal,
) {
  const hash = createHash("sha256");
  for await (const chunk of await store.open(id)) {
    signal.throwIfAborted();
    hash.update(chunk);
    await writer.write(chunk);
  }
  if (hash.digest("hex") !== report.digests.archiveSha256)
    throw new AppError("archive_invalid", "The archive has changed since it was verified.");
}
