import { setImmediate as nextTurn } from "node:timers/promises";
import type { z } from "zod";
import { AppError, createFieldError } from "#core/kernel/errors.ts";
import { getAuditColumn, type StoredRow } from "../chain/canonical.ts";
import {
  type AuditCluster,
  type AuditEntry,
  type AuditEntryDetail,
  type AuditFacets,
  type AuditPage,
  type auditListInput,
  countMax,
  firstPreviousHash,
} from "../contract.ts";
import { findUnmatchedTerms, needsSearch, searchAuditLog } from "../search/search.ts";
import type { AuditStore } from "../store.ts";
import { listAuditClusters, loadEntryClusterLookup } from "./clusters.ts";
import {
  type AuditCursor,
  type AuditQueryFilter,
  parseAuditCursor,
  toConditions,
  toCursorText,
} from "./filter-sql.ts";
import {
  buildActivitySql,
  buildCorrelatedEntriesSql,
  buildDistinctValuesSql,
  buildLogSizeSql,
  buildOutcomeEntriesSql,
  buildSingleEntrySql,
} from "./lookups-sql.ts";
import {
  type AuditQueryPlan,
  buildBatchEndCursorSql,
  buildEntryPageSql,
  buildMatchCountsSql,
  buildMatchTotalSql,
  buildRowsByEntrySql,
  toAuditQueryPlan,
} from "./page-sql.ts";
import { toAuditEntry } from "./rows.ts";
import { listAuditTokens } from "./tokens.ts";

const facetValuesMax = 200;
export const activityMax = 100;
const correlatedMax = 100;

/** Operations add the words, which other readers don't need. */
type Row = AuditEntry & { endedBy: number | null; cluster: AuditCluster | null };
type Detail = Omit<
  AuditEntryDetail,
  | "reallyOf"
  | "sentence"
  | "edits"
  | "mentions"
  | "token"
  | "deletedSnapshot"
  | "correlated"
  | "approval"
  | "linked"
> & {
  correlated: AuditEntry[];
};
/** Starts a cursor that leads to newer entries. base64url has no dot. */
const newerMark = "newer.";

type PageRequest = { cursor: AuditCursor | null; direction: "older" | "newer"; limit: number };
type RowPage = Pick<AuditPage, "total" | "totalIsExact" | "offset" | "unmatchedWords"> & {
  rows: StoredRow[];
  more: boolean;
};

export type AuditReads = ReturnType<typeof createAuditReads>;

/** All queries that read the log. */
export function createAuditReads(store: AuditStore) {
  const { queryJson, dialect } = store;

  async function buildQueryPlan(
    filter: AuditQueryFilter,
  ): Promise<{ plan: AuditQueryPlan; rare: boolean; actions: string[] }> {
    const usesSearch = needsSearch(filter);
    const actions =
      usesSearch || /\.\s*(,|$)/.test(filter.action ?? "")
        ? await queryJson<string[]>(buildDistinctValuesSql(dialect, "action", 1_000))
        : [];
    const conditions = toConditions(filter, actions);
    const needsCounts = conditions.length > 1 || (conditions.length === 1 && usesSearch);
    const sizes = needsCounts
      ? await queryJson<number[]>(buildMatchCountsSql(dialect, conditions, filter))
      : [];
    return {
      actions,
      plan: toAuditQueryPlan(conditions, sizes, filter),
      rare: needsCounts && Math.min(...sizes) <= countMax,
    };
  }

  /**
   * The rows next to a cursor. If two frequent conditions have few rows in common, all of them are checked, in groups
   * with pauses for other work.
   */
  async function readRowsBeyondCursor(
    plan: AuditQueryPlan,
    { cursor, direction, limit }: PageRequest,
  ): Promise<StoredRow[]> {
    const matchingRows: StoredRow[] = [];
    for (let from = cursor; ;) {
      const through =
        plan.residual.length === 0
          ? null
          : await queryJson<AuditCursor | null>(buildBatchEndCursorSql(dialect, plan, from, direction));
      matchingRows.push(
        ...(await store.queryRows(
          buildEntryPageSql(dialect, plan, { from, through }, direction, limit - matchingRows.length),
        )),
      );
      if (through === null || matchingRows.length >= limit) return matchingRows;
      from = through;
      await nextTurn();
    }
  }

  async function readIndexedPage(
    plan: AuditQueryPlan,
    { cursor, direction, limit }: PageRequest,
  ): Promise<RowPage> {
    const fetchedRows = await readRowsBeyondCursor(plan, { cursor, direction, limit: limit + 1 });
    const rows = fetchedRows.slice(0, limit);
    if (direction === "newer") rows.reverse();
    const [matching, checkedCount] = await queryJson<[number, number]>(
      buildMatchTotalSql(dialect, plan, null),
    );
    const first = rows[0];
    const [before] =
      cursor === null || first === undefined
        ? [0]
        : await queryJson<[number, number]>(buildMatchTotalSql(dialect, plan, toAuditCursor(first)));
    return {
      rows,
      more: fetchedRows.length > limit,
      total: Math.min(matching, countMax),
      totalIsExact: checkedCount <= countMax,
      offset: Math.min(before, countMax),
      unmatchedWords: [],
    };
  }

  async function readPage(
    filter: AuditQueryFilter,
    pageRequest: PageRequest,
    clusters: readonly AuditCluster[],
  ): Promise<RowPage> {
    const { plan, rare, actions } = await buildQueryPlan(filter);
    if (!needsSearch(filter)) return readIndexedPage(plan, pageRequest);
    const bound = pageRequest.cursor?.entry ?? null;
    const names = { actions, clusters, tokens: await listAuditTokens(store) };
    const { entries, ...pageFacts } = await searchAuditLog(store, filter, {
      plan,
      rare,
      names,
      bound,
      ...pageRequest,
    });
    const unmatchedWords = pageFacts.total === 0 ? await findUnmatchedTerms(store, filter, names) : [];
    return {
      ...pageFacts,
      unmatchedWords,
      rows: await store.queryRows(buildRowsByEntrySql(dialect, entries)),
    };
  }

  async function loadClustersAndOutcomes(
    entries: readonly AuditEntry[],
    clusters: readonly AuditCluster[],
  ): Promise<Row[]> {
    const getCluster = await loadEntryClusterLookup(store, entries, clusters);
    const intents = entries.filter(({ outcome }) => outcome === "intent");
    const ends =
      intents.length === 0
        ? []
        : await queryJson<[string, string, number][]>(buildOutcomeEntriesSql(dialect, intents));
    const outcomeEntries = new Map(
      ends.map(([correlationId, action, entry]) => [`${correlationId} ${action}`, entry]),
    );
    return entries.map((entry) => ({
      ...entry,
      cluster: getCluster(entry),
      endedBy:
        entry.outcome === "intent"
          ? (outcomeEntries.get(`${entry.correlationId} ${entry.action}`) ?? null)
          : null,
    }));
  }

  return {
    async list(input: z.output<typeof auditListInput>): Promise<Omit<AuditPage, "rows"> & { rows: Row[] }> {
      const { cursor: cursorText, limit, ...filter } = input;
      const backwards = cursorText?.startsWith(newerMark) === true;
      const cursor = parseCursorOrThrow(backwards ? cursorText.slice(newerMark.length) : cursorText);
      const clusters = await listAuditClusters(store);
      const { rows, more, ...counts } = await readPage(
        filter,
        { cursor, direction: backwards ? "newer" : "older", limit },
        clusters,
      );
      const first = rows[0];
      const last = rows.at(-1);
      const hasOlder = backwards || more;
      const hasNewer = backwards ? more : cursor !== null;
      const [logSize] = await queryJson<[number]>(buildLogSizeSql(dialect));
      return {
        rows: await loadClustersAndOutcomes(rows.map(toAuditEntry), clusters),
        ...counts,
        all: logSize,
        nextCursor: last !== undefined && hasOlder ? toCursorText(toAuditCursor(last)) : null,
        previousCursor:
          first !== undefined && hasNewer ? newerMark + toCursorText(toAuditCursor(first)) : null,
      };
    },

    /** The matches next to a cursor, for reading all of them. */
    async readBatch(
      filter: AuditQueryFilter,
      cursor: AuditCursor | null,
      limit: number,
    ): Promise<StoredRow[]> {
      const pageRequest = { cursor, direction: "older", limit } as const;
      return needsSearch(filter)
        ? (await readPage(filter, pageRequest, await listAuditClusters(store))).rows
        : readRowsBeyondCursor((await buildQueryPlan(filter)).plan, pageRequest);
    },

    loadClusterLookup: async (entries: readonly AuditEntry[]) =>
      loadEntryClusterLookup(store, entries, await listAuditClusters(store)),

    /** @throws AppError `not_found` */
    async get(entry: number): Promise<Detail> {
      const [row] = await store.queryRows(buildSingleEntrySql(dialect, entry));
      if (row === undefined) throw new AppError("not_found", "Audit log entry not found.");
      const [[before], [after], segments] = await Promise.all([
        store.queryRows(buildSingleEntrySql(dialect, entry - 1)),
        store.queryRows(buildSingleEntrySql(dialect, entry + 1)),
        store.listSegments(),
      ]);
      const auditEntry = toAuditEntry(row);
      const getCluster = await loadEntryClusterLookup(store, [auditEntry], await listAuditClusters(store));
      const archived = segments.find((segment) => segment.lastEntry === entry - 1)?.lastHash ?? null;
      return {
        ...auditEntry,
        cluster: getCluster(auditEntry),
        previousHash: entry === 1 ? firstPreviousHash : (before?.[1] ?? archived),
        nextHash: after?.[1] ?? null,
        neighbours: {
          previous: before === undefined ? null : entry - 1,
          next: after === undefined ? null : entry + 1,
        },
        correlated: (
          await store.queryRows(buildCorrelatedEntriesSql(dialect, auditEntry.correlationId, correlatedMax))
        ).map(toAuditEntry),
      };
    },

    async readFacets(): Promise<Pick<AuditFacets, "actors" | "actions">> {
      const actors = await queryJson<string[]>(buildDistinctValuesSql(dialect, "actorName", facetValuesMax));
      return {
        actors,
        actions: await queryJson<string[]>(buildDistinctValuesSql(dialect, "action", facetValuesMax)),
      };
    },

    /** When Snapkeep was first used: the time of the first entry, even if it is archived. null: it is unknown. */
    async readFirstEntryTime(): Promise<string | null> {
      const { first, segments } = await store.readBounds();
      const [row] = first === null ? [] : await store.queryRows(buildSingleEntrySql(dialect, first));
      const at = new Date(segments[0]?.firstAt ?? (row === undefined ? "" : toAuditEntry(row).at));
      return Number.isNaN(at.getTime()) ? null : at.toISOString();
    },

    /** All entries of these actions, oldest first. */
    async listCorrelated(correlationIds: readonly string[]): Promise<AuditEntry[]> {
      const rowGroups = await Promise.all(
        correlationIds.map((id) => store.queryRows(buildCorrelatedEntriesSql(dialect, id, correlatedMax))),
      );
      return rowGroups.flat().map(toAuditEntry);
    },

    async readActivity(snapshotId: string): Promise<{ events: AuditEntry[]; more: boolean }> {
      const rows = await store.queryRows(buildActivitySql(dialect, snapshotId, activityMax + 1));
      return { events: rows.slice(0, activityMax).map(toAuditEntry), more: rows.length > activityMax };
    },

    /** The entry of a snapshot's latest deletion. null: there is none among its activity, for example after archiving. */
    async findSnapshotDeletion(snapshotId: string): Promise<AuditEntry | null> {
      const events = (await store.queryRows(buildActivitySql(dialect, snapshotId, activityMax))).map(
        toAuditEntry,
      );
      return events.find(({ action, outcome }) => action === "snapshot.delete" && outcome === "ok") ?? null;
    },
  };
}

export const toAuditCursor = ([fields]: StoredRow): AuditCursor => ({
  at: String(getAuditColumn(fields, "at")),
  entry: Number(getAuditColumn(fields, "entry")),
});

function parseCursorOrThrow(text: string | undefined): AuditCursor | null {
  if (text === undefined) return null;
  const cursor = parseAuditCursor(text);
  if (cursor !== null) return cursor;
  throw createFieldError("cursor", "This page doesn't exist. Go back to the first page.");
}
