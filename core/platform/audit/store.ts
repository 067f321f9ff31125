import {
  type ColumnTypes,
  type Database,
  readSetting,
  type SqlDialect,
  type Tx,
  writeSetting,
} from "#core/engine/db/index.ts";
import { parseTransientJson } from "#core/kernel/stored-json.ts";
import type { DownloadName } from "#core/kernel/text/download-name.ts";
import {
  type AuditColumns,
  type ChainLink,
  computeChainHash,
  hashedColumns,
  type Seals,
  type StoredRow,
  toCanonicalFields,
  toCanonicalText,
  toStorableText,
} from "./chain/canonical.ts";
import { type AuditSegment, firstPreviousHash } from "./contract.ts";
import type { AuditDialect, ChainedAuditRow } from "./dialects/dialect.ts";
import { postgresqlAuditDialect } from "./dialects/postgresql.ts";
import { sqliteAuditDialect } from "./dialects/sqlite.ts";
import { type AuditSql, auditSql, entryParameterSql } from "./reading/filter-sql.ts";
import { buildChainLineSql, buildInsertSql, buildStoredRowJsonSql } from "./reading/row-sql.ts";
import { parseStoredRow, parseStoredRows } from "./reading/rows.ts";

/** The data of a new entry. The store adds the entry number, the hash and the seal. */
export type NewAuditEntry = Omit<AuditColumns, "entry"> & ColumnTypes["AuditEntry"];
/** The number and hash of the latest entry, with their signature. */
export type ChainHead = ChainLink & { seal: string };
/** A segment's row in the database, with times as stored. */
export type SegmentRow = AuditSegment & { previousHash: string; seal: string };
/** `first` and `last` are the entry numbers in the database, without archived entries. */
export type AuditBounds = {
  head: ChainHead | null;
  first: number | null;
  last: number | null;
  segments: SegmentRow[];
};
export type AuditStore = ReturnType<typeof createAuditStore>;

const insertSql = buildInsertSql("AuditEntry", [...hashedColumns, "hash", "seal"]);
const putHeadSql = `INSERT INTO "AuditHead" ("id", "entry", "hash", "seal") VALUES (1, ?, ?, ?)
  ON CONFLICT ("id") DO UPDATE SET "entry" = excluded."entry", "hash" = excluded."hash", "seal" = excluded."seal"`;
const segmentColumns = [
  "firstEntry",
  "lastEntry",
  "firstAt",
  "lastAt",
  "previousHash",
  "lastHash",
  "seal",
  "file",
  "fileSha256",
  "fileBytes",
  "archivedAt",
] as const;
const putSegmentSql = `${buildInsertSql("AuditSegment", segmentColumns)}
  ON CONFLICT ("firstEntry") DO UPDATE SET ${segmentColumns.map((name) => `"${name}" = excluded."${name}"`).join(", ")}`;

/** SQL that reads heads and segments. */
function createBoundsSql({ json, jsonText, jsonArray, jsonObject, jsonList }: SqlDialect) {
  const head = jsonObject({ entry: `"entry"`, hash: `"hash"`, seal: `"seal"` });
  const segment = jsonObject(Object.fromEntries(segmentColumns.map((name) => [name, `"${name}"`])));
  // SQLite treats the result of a subquery as text unless `json` is used.
  const segments = json(
    `(SELECT ${jsonList(segment)} FROM (SELECT * FROM "AuditSegment" ORDER BY "firstEntry") AS "segments")`,
  );
  const bounds = jsonObject({
    head: json(`(SELECT ${head} FROM "AuditHead" WHERE "id" = 1)`),
    first: `(SELECT min("entry") FROM "AuditEntry")`,
    last: `(SELECT max("entry") FROM "AuditEntry")`,
    segments,
  });
  return {
    // Changes nothing, but locks the head before it is read, so that no other process can add a row to the same head.
    lockHead: auditSql(`UPDATE "AuditHead" SET "id" = "id" WHERE "id" = 1
      RETURNING ${jsonText(jsonArray(head, `(SELECT max("entry") FROM "AuditEntry")`))} AS "json"`),
    segments: auditSql(`SELECT ${jsonText(segments)} AS "json"`),
    bounds: auditSql(`SELECT ${jsonText(bounds)} AS "json"`),
  };
}

/**
 * The rows of the log. The database returns them as JSON texts, because Prisma's own rows take ten times as long, and
 * the hash needs the exact stored values.
 * @param assertKey throws if a rotation has replaced the key of `seals`
 */
export function createAuditStore(db: Database, seals: Seals, assertKey?: () => Promise<void>) {
  const { dialect } = db;
  const onDatabase: AuditDialect =
    dialect.database === "sqlite" ? sqliteAuditDialect : postgresqlAuditDialect;
  const boundsSql = createBoundsSql(dialect);
  const queryTexts = async (query: AuditSql, tx: Tx = db.prisma) => {
    const rows = await tx.$queryRawUnsafe<{ json: string }[]>(query.text, ...query.params);
    return rows.map((row) => row.json);
  };
  const queryJson = async <T>(query: AuditSql, tx?: Tx): Promise<T> => {
    const [text = "null"] = await queryTexts(query, tx);
    return parseTransientJson<T>(text);
  };

  /**
   * The last head written by this process. A rollback or another process may have moved it, and then the row is
   * rejected.
   */
  let knownHead: ChainLink | null = null;

  async function appendInTransaction(tx: Tx, newEntry: NewAuditEntry): Promise<number> {
    if (knownHead !== null) {
      const { hash: previousHash, entry: last } = knownHead;
      const entry = await appendAfterHead(tx, newEntry, { entry: last + 1, previousHash });
      if (entry !== null) return entry;
    }
    const position = await lockNextPosition(tx);
    const appended = position.followsHead ? await appendAfterHead(tx, newEntry, position) : null;
    if (appended !== null) return appended;
    // The head is missing, forged or behind the last row, so the row and a new head are written separately.
    const { fields, hash, seal, headSeal } = toChainedRow(newEntry, position);
    const { entry } = position;
    await tx.$executeRawUnsafe(insertSql, ...fields.slice(1), hash, seal);
    await tx.$executeRawUnsafe(putHeadSql, entry, hash, headSeal);
    await onDatabase.fillSearch(tx);
    knownHead = { entry, hash };
    return entry;
  }

  type ChainPosition = { entry: number; previousHash: string };

  /** @returns null if the head has moved or the position is taken. Nothing is written then. */
  async function appendAfterHead(
    tx: Tx,
    newEntry: NewAuditEntry,
    position: ChainPosition,
  ): Promise<number | null> {
    const row = toChainedRow(newEntry, position);
    if (!(await onDatabase.append(tx, row))) return null;
    knownHead = { entry: position.entry, hash: row.hash };
    return position.entry;
  }

  function toChainedRow(newEntry: NewAuditEntry, { entry, previousHash }: ChainPosition): ChainedAuditRow {
    const fields = toCanonicalFields({ ...toStorableRow(newEntry), entry });
    const hash = computeChainHash(previousHash, toCanonicalText(fields));
    return { fields, hash, seal: seals.row(entry, hash), previousHash, headSeal: seals.head(entry, hash) };
  }

  /**
   * The position of the next row. A missing or forged head isn't repaired from the last row, because that would hide a
   * truncated log. Instead, the row starts a new chain, and verifying always finds the break.
   */
  async function lockNextPosition(tx: Tx): Promise<ChainPosition & { followsHead: boolean }> {
    const [locked] = await queryTexts(boundsSql.lockHead, tx);
    if (locked !== undefined) {
      const [head, last] = parseTransientJson<[ChainHead, number | null]>(locked);
      if (head.seal === seals.head(head.entry, head.hash)) {
        const entry = Math.max(head.entry, last ?? 0) + 1;
        return { entry, previousHash: head.hash, followsHead: entry === head.entry + 1 };
      }
    }
    // To a process with a replaced key, the head only looks forged. Its row would break the chain forever.
    await assertKey?.();
    const { last, segments } = await queryJson<AuditBounds>(boundsSql.bounds, tx);
    return {
      entry: Math.max(last ?? 0, segments.at(-1)?.lastEntry ?? 0) + 1,
      previousHash: firstPreviousHash,
      followsHead: false,
    };
  }

  return {
    queryJson,
    dialect,
    onDatabase,

    /** The number of the latest entry that records a restore of the database, up to `entry`; null if there is none. */
    async findDatabaseRestoreEntry(entry: number): Promise<number | null> {
      const latest = dialect.jsonText(dialect.jsonArray(`max("entry")`));
      const query = `SELECT ${latest} AS "json" FROM "AuditEntry" WHERE "action" = 'records.restore' AND "entry" <= ${entryParameterSql}`;
      const [restoreEntry] = await queryJson<[number | null]>(auditSql(query, [entry]));
      return restoreEntry;
    },

    /** The IDs of the stored snapshots with this file name. */
    async listSnapshotIdsByFileName({ fileName, takenIn: [gte, lt] }: DownloadName): Promise<string[]> {
      const where = { fileName, takenAt: { gte, lt } };
      return (await db.prisma.snapshot.findMany({ where, select: { id: true } })).map(({ id }) => id);
    },

    /** The uploaded and imported ones of these snapshots, with their labels. */
    listUploadsAmong: (ids: string[], tx: Tx = db.prisma) =>
      tx.snapshot.findMany({
        where: { id: { in: ids }, mode: "file" },
        select: { id: true, clusterId: true, datacenter: true },
      }),

    /** The snapshots, restores and partial restores with these IDs. */
    async findMentionedObjects(ids: string[]) {
      const where = { id: { in: ids } };
      const select = { id: true, clusterId: true } as const;
      return {
        snapshots: await db.prisma.snapshot.findMany({ where, select: { id: true, takenAt: true } }),
        restores: await db.prisma.restore.findMany({ where, select: { ...select, snapshotTakenAt: true } }),
        partialRestores: await db.prisma.recovery.findMany({ where, select }),
      };
    },

    /** Adds a row. With `tx`, it is committed or rolled back together with the change it describes. */
    async append(entry: NewAuditEntry, tx?: Tx): Promise<number> {
      if (tx !== undefined && tx !== db.prisma) return appendInTransaction(tx, entry);
      return db.transaction((ownTx) => appendInTransaction(ownTx, entry));
    },

    queryRows: async (query: AuditSql): Promise<StoredRow[]> => (await queryTexts(query)).map(parseStoredRow),
    /** Entries from `first` to `through` in order; at most `limit`. */
    async readChainRows(first: number, through: number, limit: number, tx?: Tx): Promise<StoredRow[]> {
      const query = auditSql(
        `SELECT ${dialect.jsonText(dialect.jsonList(buildStoredRowJsonSql(dialect)))} AS "json" FROM ${buildEntryRangeSubquery(limit)}`,
        [first, through],
      );
      const [text = "[]"] = await queryTexts(query, tx);
      return parseStoredRows(text);
    },
    /** The same rows as lines, for the regular check, which rarely finds anything. Rows without a hash have no line. */
    async readChainLines(first: number, through: number, limit: number): Promise<string> {
      const query = auditSql(
        `SELECT coalesce(string_agg(${buildChainLineSql(dialect)}, '\n'), '') AS "json" FROM ${buildEntryRangeSubquery(limit)}`,
        [first, through],
      );
      return (await queryTexts(query))[0] ?? "";
    },
    /** The hash of an entry; null if it doesn't exist. */
    async readEntryHash(entry: number): Promise<string | null> {
      const query = auditSql(
        `SELECT coalesce("hash", '') AS "json" FROM "AuditEntry" WHERE "entry" = ${entryParameterSql}`,
        [entry],
      );
      return (await queryTexts(query))[0] ?? null;
    },
    /** Reads both ends of the log in one statement, so that they are consistent. */
    readBounds: (tx?: Tx): Promise<AuditBounds> => queryJson(boundsSql.bounds, tx),
    /** Whether there are rows but none has a hash, as before the first start after the upgrade. */
    isUnchained: (): Promise<boolean> =>
      queryJson(
        auditSql(`SELECT CASE WHEN EXISTS (SELECT 1 FROM "AuditEntry")
        AND NOT EXISTS (SELECT 1 FROM "AuditEntry" WHERE "hash" IS NOT NULL)
        AND NOT EXISTS (SELECT 1 FROM "AuditSegment") AND NOT EXISTS (SELECT 1 FROM "AuditHead")
        THEN 'true' ELSE 'false' END AS "json"`),
      ),

    /** Call it after adding entries in another way, for example by copying them from another database. */
    fillSearch: (): Promise<number> => onDatabase.fillSearch(db.prisma),

    /** Runs `work` in a transaction with enough time for the whole log. */
    runLongTransaction: <T>(work: (tx: Tx) => Promise<T>): Promise<T> =>
      db.prisma.$transaction(work, { maxWait: 60_000, timeout: 3_600_000 }),
    async putHashes(links: readonly ChainHead[], tx: Tx): Promise<void> {
      await tx.$executeRawUnsafe(
        `UPDATE "AuditEntry" SET "hash" = "link"."value" ->> 'hash', "seal" = "link"."value" ->> 'seal'
          FROM ${dialect.elements("?", "link")} WHERE "AuditEntry"."entry" = CAST("link"."value" ->> 'entry' AS BIGINT)`,
        JSON.stringify(links),
      );
    },
    async putHead({ entry, hash }: ChainLink, tx: Tx): Promise<void> {
      await tx.$executeRawUnsafe(putHeadSql, entry, hash, seals.head(entry, hash));
    },

    listSegments: (): Promise<SegmentRow[]> => queryJson(boundsSql.segments),
    putSegment: (row: SegmentRow): Promise<void> =>
      db.transaction(async (tx) => {
        await assertKey?.();
        await tx.$executeRawUnsafe(putSegmentSql, ...segmentColumns.map((name) => row[name]));
      }),
    /** Signs the head and the records of segments with another key. Forged ones stay as they are. */
    async resignHeadAndSegments(next: Seals, tx: Tx): Promise<void> {
      const { head, segments } = await queryJson<AuditBounds>(boundsSql.bounds, tx);
      if (head !== null && head.seal === seals.head(head.entry, head.hash))
        await tx.$executeRawUnsafe(putHeadSql, head.entry, head.hash, next.head(head.entry, head.hash));
      for (const validSegment of segments.filter((segment) => segment.seal === seals.segment(segment)))
        await tx.auditSegment.updateMany({
          where: { firstEntry: validSegment.firstEntry },
          data: { seal: next.segment(validSegment) },
        });
    },
    /** @returns the number of deleted rows. */
    removeEntries: (first: number, last: number): Promise<number> =>
      db.prisma.$executeRawUnsafe(`DELETE FROM "AuditEntry" WHERE "entry" BETWEEN ? AND ?`, first, last),

    readSetting: (key: string) => readSetting(db.prisma, key),
    putSetting: (key: string, value: string) => writeSetting(db.prisma, key, value),
    /** Appends `suffix` to the key of each setting that starts with `prefix`. */
    renameSettings: (prefix: string, suffix: string): Promise<number> =>
      db.prisma.$executeRawUnsafe(
        `UPDATE "Setting" SET "key" = "key" || ? WHERE substr("key", 1, ${prefix.length}) = ?`,
        suffix,
        prefix,
      ),
  };
}

/** Rows of a range of entries, in order. */
const buildEntryRangeSubquery = (limit: number): string =>
  `(SELECT * FROM "AuditEntry" WHERE "entry" BETWEEN ${entryParameterSql} AND ${entryParameterSql} ORDER BY "entry" LIMIT ${limit}) AS "entries"`;

function toStorableRow(row: NewAuditEntry): NewAuditEntry {
  const entries = Object.entries(row).map(([name, value]) => [
    name,
    value === null ? null : toStorableText(value),
  ]);
  return Object.fromEntries(entries) as NewAuditEntry;
}
