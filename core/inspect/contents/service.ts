import type { z } from "zod";
import type { SnapshotService, StoredArchive } from "#core/backup/snapshots/index.ts";
import {
  type ContentsIndex,
  ContentsQueryError,
  decodeKvKeyId,
  getLongKeyStart,
  type IndexedKvEntry,
  ignoreDamagedIndex,
  isLongKey,
  isSameNamespace,
  type KvChild,
  parseKeyId,
  shortenLongKey,
  toKeyName,
} from "#core/engine/archive/contents-index/index.ts";
import {
  type KvRecord,
  type RecordFields,
  type RecordKind,
  toPlainFields,
} from "#core/engine/archive/index.ts";
import { redactFreeTexts, redactTextsWithSecrets } from "#core/engine/archive/redaction/index.ts";
import { createFingerprinter } from "#core/engine/archive/thread/index.ts";
import { AppError, createConflictError } from "#core/kernel/errors.ts";
import type { Logger } from "#core/kernel/logger.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import {
  openOrCreateContentsIndex,
  openStoredContentsIndex,
  readArchivedRecord,
  readArchivedValue,
} from "./archive-contents.ts";
import type {
  ChildrenPage,
  ContentsRecordsPage,
  ContentsSummary,
  childrenInput,
  historyInput,
  KeyHistory,
  KeyValue,
  RevealedRecord,
  RevealedValue,
  recordsInput,
  SearchPage,
  searchInput,
} from "./contract.ts";
import type { Disclosure, HiddenTexts } from "./disclosure.ts";
import { createDueIndexBuilder } from "./due-indexes.ts";
import { createFolderExport } from "./folder-export.ts";
import { historySnapshotsMax, readKeyHistory } from "./key-history.ts";
import { formatNamespace } from "./names.ts";
import { createOpenIndexCache } from "./open-indexes.ts";
import {
  toContentsRecordRow,
  toContentsSummary,
  toKeyChild,
  toKeyEntry,
  toKeyValue,
  toRevealedValue,
} from "./rows.ts";

/** A search pauses after this time, so that its caller can show the first results. */
const searchBudgetMs = 200;
/** A key's history reads two blocks of each index, and only once. */
const historyCacheBytes = 256 * 1024;

export type ContentsService = ReturnType<typeof createContentsService>;

/** Reads the contents of archives: those of the history by ID, and any other archive that is passed in. */
export function createContentsService(deps: {
  snapshots: SnapshotService;
  fingerprintKey: string;
  clock: Clock;
  log: Logger;
}) {
  const { snapshots, fingerprintKey, clock, log } = deps;
  function redactTexts(fields: RecordFields, hiddenTexts: HiddenTexts): RecordFields {
    if (hiddenTexts === "none") return fields;
    const redact = hiddenTexts === "secrets" ? redactTextsWithSecrets : redactFreeTexts;
    return redact(fields, createFingerprinter(fingerprintKey));
  }
  const indexes = createOpenIndexCache(openOrCreate);
  const dueIndexes = createDueIndexBuilder({ snapshots, clock, log, create: openOrCreate });

  function openOrCreate(archive: StoredArchive, signal?: AbortSignal): Promise<ContentsIndex> {
    return openOrCreateContentsIndex(archive, fingerprintKey, signal && { signal });
  }

  async function open(id: string): Promise<{ archive: StoredArchive; index: ContentsIndex }> {
    const archive = await snapshots.findStoredArchive(id);
    return { archive, index: await indexes.open(archive) };
  }

  /** The index of an earlier version lists long keys in full. It is created again when a query meets one. */
  async function queryIndexRebuildingIfOutdated<
    Page extends { items: readonly (IndexedKvEntry | KvChild)[] },
  >(archive: StoredArchive, query: (index: ContentsIndex) => Promise<Page>): Promise<Page> {
    const index = await indexes.open(archive);
    const page = await translateQueryErrors(() => query(index));
    const names = page.items.map((item) => ("path" in item ? item.path : item));
    if (!names.some(({ keyId }) => isLongKey(parseKeyId(keyId).key.length))) return page;
    const renewed = await openOrCreateContentsIndex(archive, fingerprintKey, { isOutdated: true });
    indexes.forget(archive.id);
    return translateQueryErrors(() => query(renewed));
  }

  async function findKeyEntry(
    archive: StoredArchive,
    keyId: string,
    whatToDo: string,
  ): Promise<IndexedKvEntry | null> {
    const prefix = await translateQueryErrors(async () => getLongKeyStart(parseKeyId(keyId).key));
    if (prefix !== null)
      await queryIndexRebuildingIfOutdated(archive, ({ kv }) => kv.search({ prefix, limit: 1_000 }));
    const index = await indexes.open(archive);
    return translateQueryErrors(() => findKey(index, keyId, whatToDo));
  }

  async function requireKeyEntry(archive: StoredArchive, keyId: string): Promise<IndexedKvEntry> {
    const entry = await findKeyEntry(archive, keyId, "Select the key in the key list.");
    if (entry !== null) return entry;
    throw new AppError("not_found", "This snapshot doesn't contain this key.");
  }

  /**
   * null: the archive has no such key.
   * @throws AppError `conflict` if several partitions or namespaces have the key.
   */
  async function readKeyValue(
    archive: StoredArchive,
    keyId: string,
    disclosure: Disclosure,
  ): Promise<KeyValue | null> {
    const entry = await findKeyEntry(archive, keyId, "Its values can't be compared.");
    if (entry === null) return null;
    return toKeyValue(toKeyEntry(entry), await readArchivedValue(archive, entry), fingerprintKey, disclosure);
  }

  /** null if the index is missing or damaged. Only creates one that is due, because that reads the whole archive. */
  async function openIndexOrCreateIfDue(
    archive: StoredArchive,
    cacheBytes?: number,
  ): Promise<ContentsIndex | null> {
    const openIndex = () => openStoredContentsIndex(archive, cacheBytes).catch(ignoreDamagedIndex);
    return (await openIndex()) ?? ((await dueIndexes.createIfDue(archive)) ? openIndex() : null);
  }

  /** The same, but also null after an error of the disk. Callers must report null as "not searched", never as "not found". */
  const openExisting = (archive: StoredArchive, cacheBytes?: number): Promise<ContentsIndex | null> =>
    openIndexOrCreateIfDue(archive, cacheBytes).catch(() => null);

  return {
    async readSummary(id: string): Promise<ContentsSummary> {
      return toContentsSummary(id, (await open(id)).index);
    },

    async listChildren(input: z.output<typeof childrenInput>): Promise<ChildrenPage> {
      const page = await queryIndexRebuildingIfOutdated(
        await snapshots.findStoredArchive(input.id),
        ({ kv }) =>
          kv.listChildren(input.path ?? decodeKvKeyId(input.prefix), {
            limit: input.limit,
            after: input.cursor,
          }),
      );
      return { rows: page.items.map(toKeyChild), totals: page.totals, nextCursor: page.next };
    },

    /** The history of a key or folder in all good snapshots of a datacenter. */
    async readKeyHistory({
      clusterId,
      datacenter,
      name,
    }: z.output<typeof historyInput>): Promise<KeyHistory> {
      const goodSnapshots = await snapshots.listGoodSnapshots(clusterId, datacenter, historySnapshotsMax + 1);
      return readKeyHistory(
        name,
        goodSnapshots.map(({ archive, takenAt }) => ({
          id: archive.id,
          takenAt,
          open: () => openExisting(archive, historyCacheBytes),
        })),
      );
    },

    async search(input: z.output<typeof searchInput>): Promise<SearchPage> {
      const { pattern, limit, cursor: after } = input;
      const page = await queryIndexRebuildingIfOutdated(
        await snapshots.findStoredArchive(input.id),
        ({ kv }) => kv.search({ pattern, limit, after, budgetMs: searchBudgetMs }),
      );
      const { next: nextCursor, ended, scanned } = page;
      return { rows: page.items.map(toKeyEntry), nextCursor, ended, scanned };
    },

    async listRecords(
      input: z.output<typeof recordsInput>,
      hiddenTexts: HiddenTexts,
    ): Promise<ContentsRecordsPage> {
      const { index } = await open(input.id);
      const { kind, limit, cursor: after, text: filter } = input;
      const page = await translateQueryErrors(() =>
        index.records(kind, {
          limit,
          after,
          filter: filter === "" ? undefined : filter,
          redact: (fields) => redactTexts(fields, hiddenTexts),
          budgetMs: searchBudgetMs,
        }),
      );
      return { rows: page.items.map(toContentsRecordRow), nextCursor: page.next, ended: page.ended };
    },

    async readValue(id: string, keyId: string, disclosure: Disclosure): Promise<KeyValue> {
      const archive = await snapshots.findStoredArchive(id);
      const entry = await requireKeyEntry(archive, keyId);
      return toKeyValue(
        toKeyEntry(entry),
        await readArchivedValue(archive, entry),
        fingerprintKey,
        disclosure,
      );
    },

    async revealValue(id: string, keyId: string): Promise<RevealedValue> {
      const archive = await snapshots.findStoredArchive(id);
      const value = await readArchivedValue(archive, await requireKeyEntry(archive, keyId));
      return toRevealedValue(value);
    },

    async revealRecord(id: string, kind: RecordKind, identity: string): Promise<RevealedRecord> {
      const { archive, index } = await open(id);
      const entry = await requireIndexedRecord(index, kind, identity);
      const record = await readArchivedRecord(archive, entry);
      return { fields: toPlainFields(record.fields) };
    },

    ...createFolderExport(snapshots, async (id) => (await open(id)).index),

    /**
     * Opens an index for a single pass, with little memory.
     * @param creationSignal aborts the creation of a missing or damaged index; null: only create one that is due
     */
    async openForSinglePass(id: string, creationSignal: AbortSignal | null): Promise<ContentsIndex | null> {
      const archive = await snapshots.findStoredArchiveUnchecked(id);
      const index = await openIndexOrCreateIfDue(archive, 0);
      return (
        index ??
        (creationSignal === null
          ? null
          : openOrCreateContentsIndex(archive, fingerprintKey, { signal: creationSignal }))
      );
    },
    /** Also for a single pass. null if the index is missing or damaged, even if it is due. */
    async openWithoutCreating(id: string): Promise<ContentsIndex | null> {
      const archive = await snapshots.findStoredArchiveUnchecked(id);
      return openStoredContentsIndex(archive, 0).catch(ignoreDamagedIndex);
    },
    openExisting,
    /** Also for archives outside of the history. */
    readKeyValue,
    /** The same answer as `readKeyValue`, for a key that has been read from its archive. */
    discloseKey(record: KvRecord, disclosure: Disclosure): KeyValue {
      const entry = toKeyEntry({ ...record, ...toKeyName(shortenLongKey(record.key)) });
      return toKeyValue(entry, record.value, fingerprintKey, disclosure);
    },
    redactTexts,
    loadIndex: (archive: StoredArchive): Promise<ContentsIndex> => indexes.open(archive),
    /** Drops all cached data of an archive. */
    forget: (id: string): void => indexes.forget(id),
    /** Aborts the creation of due indexes. The next start creates them. */
    stop: dueIndexes.stop,
  };
}

/** Finds a record by its identity. @throws AppError `not_found`. */
export async function requireIndexedRecord(index: ContentsIndex, kind: RecordKind, identity: string) {
  let after: string | undefined;
  do {
    const page = await translateQueryErrors(() =>
      index.records(kind, { limit: 500, after, filter: identity }),
    );
    const record = page.items.find((item) => item.identity === identity);
    if (record !== undefined) return record;
    after = page.next ?? undefined;
  } while (after !== undefined);
  throw new AppError("not_found", "This snapshot doesn't contain this record.");
}

/** Reports an invalid cursor, pattern or limit as `invalid_input`. */
async function translateQueryErrors<T>(work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    if (!(error instanceof ContentsQueryError)) throw error;
    const field = error.field === "after" ? "cursor" : error.field;
    throw new AppError("invalid_input", error.message, { field, cause: error });
  }
}

const namespacesMax = 5;

/**
 * Finds the key with this ID, or returns null.
 * @param whatToDo the end of the error message if several partitions or namespaces have the key and the ID doesn't
 * select one.
 * @throws AppError `conflict`
 */
async function findKey(
  index: ContentsIndex,
  keyId: string,
  whatToDo: string,
): Promise<IndexedKvEntry | null> {
  const { key, ns } = parseKeyId(keyId);
  const entries = await index.kv.findAll(shortenLongKey(key));
  if (ns !== null) return entries.find((entry) => isSameNamespace(entry, ns)) ?? null;
  const [only = null, ...others] = entries;
  if (others.length === 0) return only;
  const names = entries.slice(0, namespacesMax).map(formatNamespace);
  const more = entries.length > namespacesMax ? ` and ${entries.length - namespacesMax} more` : "";
  throw createConflictError(
    `This key exists ${entries.length} times: ${names.join("; ")}${more}. ${whatToDo}`,
  );
}
