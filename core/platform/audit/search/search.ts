import { setImmediate as nextTurn } from "node:timers/promises";
import { findDownloadName } from "#core/kernel/text/download-name.ts";
import { countMax } from "../contract.ts";
import {
  type AuditPageDirection,
  type AuditQueryFilter,
  type AuditSql,
  auditSql,
  joinSql,
  parseSearchTerms,
} from "../reading/filter-sql.ts";
import {
  type AuditEntryRange,
  type AuditQueryPlan,
  buildEntryRangeSql,
  buildFilterEntriesSql,
  buildWhereClauses,
} from "../reading/page-sql.ts";
import type { AuditStore } from "../store.ts";
import { resolveFileNameTerm } from "./file-term.ts";
import {
  type AuditSearchTerm,
  type SearchableNames,
  toActionSearchKey,
  toAuditSearchTerms,
  toClusterSearchKey,
} from "./terms.ts";

type Store = Pick<AuditStore, "queryJson" | "dialect" | "onDatabase">;
type SearchResult = {
  entries: number[];
  more: boolean;
  total: number;
  totalIsExact: boolean;
  offset: number;
};
type Search = { plan: AuditQueryPlan; range: AuditEntryRange; terms: AuditSearchTerm[] };
type Page = { bound: number | null; direction: AuditPageDirection; limit: number };
/** The latest entries that match the text, newest first, and those that also match the other conditions. */
type CachedSearch = {
  phrase: string;
  matching: number[];
  left: number[];
  looked: number;
  /** Whether `matching` contains all matches of the text. */
  whole: boolean;
};

/** The number of rows for which the other conditions are checked before counting stops. */
const checkedRowsMax = 1_000;
/** The number of entries fetched for checking. A page rarely needs more. */
const matchMax = 3_000;

/**
 * A page of search results, sorted by entry, because the search table knows no other order. This differs from the order
 * by time only if the clock was set back. The text is searched once, because finding a frequent word takes some ms for
 * any number of results.
 * @param rare whether the plan's driver has at most `countMax` rows
 */
export async function searchAuditLog(
  store: AuditStore,
  filter: AuditQueryFilter,
  { plan, rare, names, ...page }: Page & { plan: AuditQueryPlan; rare: boolean; names: SearchableNames },
): Promise<SearchResult> {
  const [low, high] = await store.queryJson<[number | null, number | null]>(
    buildEntryRangeSql(store.dialect, filter),
  );
  const terms = combineSearchTerms(filter, plan, await resolveTypedTerms(store, filter, names));
  if (low === null || high === null || terms === null)
    return { entries: [], more: false, total: 0, totalIsExact: true, offset: 0 };
  const query = { plan, terms, range: { low, high } };
  const cachedSearch = await loadSearchMatches(store, filter, query, rare);
  const entries = await readMatchPage(store, query, cachedSearch, page);
  const pageEntries = entries.slice(0, page.limit);
  if (page.direction === "newer") pageEntries.reverse();
  const first = pageEntries[0];
  return {
    entries: pageEntries,
    more: entries.length > page.limit,
    total: Math.min(cachedSearch.left.length, countMax),
    totalIsExact:
      cachedSearch.looked === cachedSearch.matching.length && cachedSearch.left.length <= countMax,
    offset:
      first === undefined ? 0 : Math.min(cachedSearch.left.filter((entry) => entry > first).length, countMax),
  };
}

/** The parts of the text that no entry has, whatever the other filters are. They explain an empty result. */
export async function findUnmatchedTerms(
  store: AuditStore,
  { q = "" }: AuditQueryFilter,
  names: SearchableNames,
): Promise<string[]> {
  const [low, high] = await store.queryJson<[number | null, number | null]>(
    buildEntryRangeSql(store.dialect, {}),
  );
  if (low === null || high === null) return [];
  const terms = await resolveTypedTerms(store, { q }, names);
  const isUnmatched = async (term: AuditSearchTerm, isOpen: boolean): Promise<boolean> => {
    const phrase = store.onDatabase.buildFullTextQuery([term], {}, isOpen);
    const matches = await store.onDatabase.findMatches(store.queryJson, phrase, { low, high }, "older", 1);
    return matches.length === 0;
  };
  const unmatchedWords: string[] = [];
  for (const term of terms) {
    if (!(await isUnmatched(term, term === terms.at(-1) && parseSearchTerms(q).isOpen))) continue;
    // In a phrase such as `flags today`, entries may have the first word.
    const [first = "", ...rest] = term.text.split(" ");
    const keepsFirst = rest.length > 0 && !(await isUnmatched({ text: first, keys: [] }, false));
    unmatchedWords.push((keepsFirst ? rest.join(" ") : term.text).replace(/[?!.,]+$/, ""));
  }
  return unmatchedWords;
}

/** Only the search table knows the cluster of every entry. */
export const needsSearch = ({ q = "", clusterId = "" }: AuditQueryFilter): boolean =>
  q !== "" || clusterId !== "";

async function resolveTypedTerms(
  store: AuditStore,
  { q = "" }: AuditQueryFilter,
  names: SearchableNames,
): Promise<AuditSearchTerm[]> {
  const file = findDownloadName(q);
  return file === null
    ? toAuditSearchTerms(q, names)
    : [await resolveFileNameTerm(store, file), ...toAuditSearchTerms(file.otherText, names)];
}

/** The filter's cluster, its actions and then its text. null: no entry can match. */
function combineSearchTerms(
  { q = "", clusterId = "" }: AuditQueryFilter,
  plan: AuditQueryPlan,
  typedTerms: AuditSearchTerm[],
): AuditSearchTerm[] | null {
  const chosenActions = [plan.driver, ...plan.residual].find(
    (condition) => condition?.column === "action",
  )?.values;
  if ((q !== "" && typedTerms.length === 0) || chosenActions?.length === 0) return null;
  return [
    ...(clusterId === "" ? [] : [{ text: "", keys: [toClusterSearchKey(clusterId)] }]),
    ...(chosenActions === undefined ? [] : [{ text: "", keys: chosenActions.map(toActionSearchKey) }]),
    ...typedTerms,
  ];
}

async function loadSearchMatches(
  { queryJson, dialect, onDatabase }: Store,
  filter: AuditQueryFilter,
  { plan, range, terms }: Search,
  rare: boolean,
): Promise<CachedSearch> {
  const isAll = plan.driver === null && plan.residual.length + plan.time.length === 0;
  // If a rare condition could be used instead, find out whether the text has more matches than that.
  const matchesMax = isAll || rare ? countMax : matchMax;
  const findNewestMatches = (phrase: string) =>
    onDatabase.findMatches(queryJson, phrase, range, "older", matchesMax + 1);
  let phrase = onDatabase.buildFullTextQuery(terms, filter, false);
  let matching = await findNewestMatches(phrase);
  // Treats a very frequent word as complete, because reading all words with this beginning would take long.
  if (parseSearchTerms(filter.q ?? "").isOpen && matching.length <= matchesMax) {
    phrase = onDatabase.buildFullTextQuery(terms, filter, true);
    matching = await findNewestMatches(phrase);
  }
  const isWhole = matching.length <= matchesMax;
  if (isAll) return { phrase, matching, left: matching, looked: matching.length, whole: isWhole };
  if (rare && matching.length > countMax) {
    const left = await queryJson<number[]>(buildRareMatchesSql({ dialect, onDatabase }, phrase, plan));
    return { phrase, matching: left, left, looked: left.length, whole: true };
  }
  const left = await queryJson<number[]>(
    buildFilterEntriesSql(dialect, plan, matching.slice(0, checkedRowsMax), "older"),
  );
  return { phrase, matching, left, looked: Math.min(matching.length, checkedRowsMax), whole: isWhole };
}

/** One entry more than the page needs, if there is one, in the direction's order. */
async function readMatchPage(
  store: Store,
  query: Search,
  cachedSearch: CachedSearch,
  page: Page,
): Promise<number[]> {
  const { matching, left, looked, whole } = cachedSearch;
  const lowest = matching[looked - 1] ?? 0;
  const bound = page.bound ?? Number.MAX_SAFE_INTEGER;
  if (page.direction === "newer") {
    if ((whole && looked === matching.length) || bound >= lowest)
      return left
        .filter((entry) => entry > bound)
        .reverse()
        .slice(0, page.limit + 1);
    return readFurtherMatches(store, query, cachedSearch.phrase, bound, page);
  }
  const matchingEntries = left.filter((entry) => entry < bound);
  for (
    let from = looked;
    matchingEntries.length <= page.limit && from < matching.length;
    from += checkedRowsMax
  ) {
    const next = matching.slice(from, from + checkedRowsMax).filter((entry) => entry < bound);
    if (next.length > 0)
      matchingEntries.push(
        ...(await store.queryJson<number[]>(buildFilterEntriesSql(store.dialect, query.plan, next, "older"))),
      );
    await nextTurn();
  }
  const end = matching.at(-1);
  if (whole || end === undefined || matchingEntries.length > page.limit)
    return matchingEntries.slice(0, page.limit + 1);
  return [
    ...matchingEntries,
    ...(await readFurtherMatches(store, query, cachedSearch.phrase, Math.min(end, bound), page)),
  ].slice(0, page.limit + 1);
}

/** Reads the matches of the text from an entry on until the page is full. */
async function readFurtherMatches(
  { queryJson, dialect, onDatabase }: Store,
  { plan, range }: Search,
  phrase: string,
  from: number,
  { direction, limit }: Page,
): Promise<number[]> {
  const matchingEntries: number[] = [];
  const left = { ...range };
  for (let at = from; ;) {
    if (direction === "older") left.high = Math.min(left.high, at - 1);
    else left.low = Math.max(left.low, at + 1);
    const matching = await onDatabase.findMatches(queryJson, phrase, left, direction, countMax);
    matchingEntries.push(
      ...(await queryJson<number[]>(buildFilterEntriesSql(dialect, plan, matching, direction))),
    );
    const last = matching.at(-1);
    if (last === undefined || matching.length < countMax || matchingEntries.length > limit)
      return matchingEntries;
    at = last;
    await nextTurn();
  }
}

/** The entries of a plan with a rare driver that match a phrase, newest first. */
function buildRareMatchesSql(
  { dialect, onDatabase }: Omit<Store, "queryJson">,
  phrase: string,
  plan: AuditQueryPlan,
): AuditSql {
  const wanted = joinSql(
    buildWhereClauses(dialect, plan, []).map((where) =>
      auditSql(`SELECT "entry" FROM "AuditEntry" WHERE ${where.text}`, where.params),
    ),
  );
  if (wanted.text === "") return auditSql(`SELECT '[]' AS "json"`);
  return auditSql(onDatabase.buildMatchesAmongSql(wanted.text), [...wanted.params, phrase]);
}
