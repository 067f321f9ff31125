import type { z } from "zod";
import type { SnapshotService, StoredArchive } from "#core/backup/snapshots/index.ts";
import {
  type ContentsIndex,
  ContentsQueryError,
  isLongKey,
  type KvChild,
  type KvEntry,
  keyBytesOfId,
  longKeyStart,
  nullIfDamaged,
  parseKeyId,
} from "#core/engine/archive/contents-index/index.ts";
import { type RecordKind, toPlainFields } from "#core/engine/archive/index.ts";
import { AppError, isAppError } from "#core/kernel/errors.ts";
import { openContents, openStored, readOther, readValue } from "./archive-contents.ts";
import type {
  ChildrenPage,
  ContentsSummary,
  childrenInput,
  historyInput,
  KeyHistory,
  KeyValue,
  RecordsPage,
  RevealedRecord,
  RevealedValue,
  recordsInput,
  SearchPage,
  searchInput,
} from "./contract.ts";
import { findKey } from "./find-key.ts";
import { historyOf } from "./key-history.ts";
import { createOpenIndexes } from "./open-indexes.ts";
import { toKeyChild, toKeyEntry, toKeyValue, toRecordRow, toRevealed, toSummary } from "./rows.ts";

/** A search pauses after this time, so that its caller can show the first results. */
const searchBudgetMs = 200;
/** The latest snapshots of a datacenter: five years with one per day. */
const historySnapshotsMax = 2_000;
/** Two blocks are looked at in each, once. */
const historyCacheBytes = 256 * 1024;

export type ContentsService = ReturnType<typeof createContentsService>;

/** Reads the contents of archives: those of the history by ID, and any other archive that is passed in. */
export function createContentsService(deps: { snapshots: SnapshotService; fingerprintKey: string }) {
  const { snapshots, fingerprintKey } = deps;
  const indexes = createOpenIndexes((archive) =>
    openContents(archive, fingerprintKey).catch(async (error: unknown) => {
      if (isAppError(error) && error.code === "archive_invalid") await snapshots.recheckArchive(archive.id);
      throw error;
    }),
  );

  /** The snapshots that a restore has stored without an index. */
  const postponed = new Set<string>();

  async function open(id: string): Promise<{ archive: StoredArchive; index: ContentsIndex }> {
    const archive = await snapshots.stored(id);
    return { archive, index: await indexes.open(archive) };
  }

  /** The index of an earlier version lists long keys in full. It is created again when a query meets one. */
  async function ask<Page extends { items: readonly (KvEntry | KvChild)[] }>(
    archive: StoredArchive,
    query: (index: ContentsIndex) => Promise<Page>,
  ): Promise<Page> {
    const index = await indexes.open(archive);
    const page = await asked(() => query(index));
    const names = page.items.map((item) => ("path" in item ? item.path : item));
    if (!names.some(({ keyId }) => isLongKey(parseKeyId(keyId).key.length))) return page;
    const renewed = await openContents(archive, fingerprintKey, { isOutdated: true });
    indexes.forget(archive.id);
    return asked(() => query(renewed));
  }

  async function keyIn(archive: StoredArchive, keyId: string, whatToDo: string): Promise<KvEntry | null> {
    const prefix = await asked(async () => longKeyStart(parseKeyId(keyId).key));
    if (prefix !== null) await ask(archive, ({ kv }) => kv.search({ prefix, limit: 1_000 }));
    const index = await indexes.open(archive);
    return asked(() => findKey(index, keyId, whatToDo));
  }

  async function entryOf(archive: StoredArchive, keyId: string): Promise<KvEntry> {
    const entry = await keyIn(archive, keyId, "Select the key in the key list.");
    if (entry !== null) return entry;
    throw new AppError({ code: "not_found", userMessage: "This snapshot doesn't contain this key." });
  }

  /**
   * null: the archive has no such key.
   * @throws AppError `conflict` if several partitions or namespaces have the key.
   */
  async function valueIn(
    archive: StoredArchive,
    keyId: string,
    isRevealed = false,
  ): Promise<KeyValue | null> {
    const entry = await keyIn(archive, keyId, "Its values can't be compared.");
    if (entry === null) return null;
    return toKeyValue(toKeyEntry(entry), await readValue(archive, entry), fingerprintKey, isRevealed);
  }

  /** On a full disk, the next reader tries again. After other failures, the index counts as missing like any other. */
  async function createPostponed(archive: StoredArchive, signal: AbortSignal | null): Promise<void> {
    if (!postponed.has(archive.id)) return;
    try {
      await openContents(archive, fingerprintKey, signal === null ? {} : { signal });
    } catch (error) {
      if (isAppError(error) && error.code === "storage_full") return;
    }
    postponed.delete(archive.id);
  }

  /** null if the index can't be read. Only creates a postponed one, because that takes as long as reading the archive. */
  async function openExisting(archive: StoredArchive, cacheBytes?: number): Promise<ContentsIndex | null> {
    await createPostponed(archive, null);
    return openStored(archive, cacheBytes).catch(() => null);
  }

  return {
    async summary(id: string): Promise<ContentsSummary> {
      return toSummary(id, (await open(id)).index);
    },

    async children(input: z.output<typeof childrenInput>): Promise<ChildrenPage> {
      const page = await ask(await snapshots.stored(input.id), ({ kv }) =>
        kv.children(input.path ?? keyBytesOfId(input.prefix), {
          limit: input.limit,
          after: input.cursor,
        }),
      );
      return { rows: page.items.map(toKeyChild), totals: page.totals, nextCursor: page.next };
    },

    /** The history of a key or folder in all good snapshots of a datacenter. */
    async history({ clusterId, datacenter, name }: z.output<typeof historyInput>): Promise<KeyHistory> {
      const kept = await snapshots.goodOf(clusterId, datacenter, historySnapshotsMax);
      return historyOf(
        name,
        kept.map(({ archive, takenAt }) => ({
          id: archive.id,
          takenAt,
          open: () => openExisting(archive, historyCacheBytes),
        })),
      );
    },

    async search(input: z.output<typeof searchInput>): Promise<SearchPage> {
      const { pattern, limit, cursor: after } = input;
      const page = await ask(await snapshots.stored(input.id), ({ kv }) =>
        kv.search({ pattern, limit, after, budgetMs: searchBudgetMs }),
      );
      const { next: nextCursor, ended, scanned } = page;
      return { rows: page.items.map(toKeyEntry), nextCursor, ended, scanned };
    },

    async records(input: z.output<typeof recordsInput>): Promise<RecordsPage> {
      const { index } = await open(input.id);
      const { kind, limit, cursor: after, text: filter } = input;
      const page = await asked(() =>
        index.records(kind, {
          limit,
          after,
          filter: filter === "" ? undefined : filter,
          budgetMs: searchBudgetMs,
        }),
      );
      return { rows: page.items.map(toRecordRow), nextCursor: page.next, ended: page.ended };
    },

    async value(id: string, keyId: string): Promise<KeyValue> {
      const archive = await snapshots.stored(id);
      const entry = await entryOf(archive, keyId);
      return toKeyValue(toKeyEntry(entry), await readValue(archive, entry), fingerprintKey);
    },

    async revealValue(id: string, keyId: string): Promise<RevealedValue> {
      const archive = await snapshots.stored(id);
      const value = await readValue(archive, await entryOf(archive, keyId));
      return toRevealed(value);
    },

    async revealRecord(id: string, kind: RecordKind, identity: string): Promise<RevealedRecord> {
      const { archive, index } = await open(id);
      const entry = await findRecord(index, kind, identity);
      const record = await readOther(archive, entry);
      return { fields: toPlainFields(record.fields) };
    },

    /**
     * Opens an index for a single pass, with little memory.
     * @param making aborts the creation of a missing or damaged index; null: only create a postponed one
     */
    async openWhole(id: string, making: AbortSignal | null): Promise<ContentsIndex | null> {
      const archive = await snapshots.storedUnchecked(id);
      await createPostponed(archive, making);
      const found = await openStored(archive, 0).catch(nullIfDamaged);
      return found ?? (making === null ? null : openContents(archive, fingerprintKey, { signal: making }));
    },
    /** This snapshot is stored without an index. Its first reader creates it, usually to compare it with the one before. */
    postponeIndex: (id: string): void => void postponed.add(id),
    isIndexPostponed: (id: string): boolean => postponed.has(id),
    openExisting,
    /** Also for archives outside of the history. */
    valueIn,
    indexOf: (archive: StoredArchive): Promise<ContentsIndex> => indexes.open(archive),
    /** Drops all cached data of an archive. */
    forget: (id: string): void => indexes.forget(id),
  };
}

/** Finds a record by its identity. @throws AppError `not_found`. */
export async function findRecord(index: ContentsIndex, kind: RecordKind, identity: string) {
  let after: string | undefined;
  do {
    const page = await asked(() => index.records(kind, { limit: 500, after, filter: identity }));
    const found = page.items.find((item) => item.identity === identity);
    if (found !== undefined) return found;
    after = page.next ?? undefined;
  } while (after !== undefined);
  throw new AppError({ code: "not_found", userMessage: "This snapshot doesn't contain this record." });
}

/** A wrong cursor, pattern or limit is the asker's. */
async function asked<T>(work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    if (!(error instanceof ContentsQueryError)) throw error;
    const field = error.field === "after" ? "cursor" : error.field;
    throw new AppError({ code: "invalid_input", userMessage: error.message, field, cause: error });
  }
}
