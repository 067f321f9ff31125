import { setImmediate as nextTurn } from "node:timers/promises";
import { findDownloadName } from "#core/kernel/download-name.ts";
import { countMax } from "./contract.ts";
import { toFileTerm } from "./file-term.ts";
import { type Direction, type Filter, toWords } from "./filter-sql.ts";
import { leftOfSql, type Plan, type Range, rangeSql } from "./page-sql.ts";
import type { AuditStore } from "./store.ts";
import { actionKey, clusterKey, type Names, type Term, toTerms } from "./terms.ts";

type Store = Pick<AuditStore, "queryJson" | "dialect" | "onDatabase">;
export type SearchResult = {
  entries: number[];
  more: boolean;
  total: number;
  totalIsExact: boolean;
  offset: number;
};
type Search = { plan: Plan; range: Range; terms: Term[] };
type Page = { bound: number | null; direction: Direction; limit: number };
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
const lookMax = 1_000;
/** The number of entries fetched for checking. A page rarely needs more. */
const matchMax = 3_000;

/**
 * A page of search results, sorted by entry, because the search table knows no other order. This differs from the order
 * by time only if the clock was set back. The text is searched once, because finding a frequent word takes some ms for
 * any number of results.
 * @param rare whether the plan's driver has at most `countMax` rows
 */
export async function search(
  store: AuditStore,
  filter: Filter,
  { plan, rare, names, ...page }: Page & { plan: Plan; rare: boolean; names: Names },
): Promise<SearchResult> {
  const [low, high] = await store.queryJson<[number | null, number | null]>(rangeSql(store.dialect, filter));
  const terms = termsOf(filter, plan, await typedTerms(store, filter, names));
  if (low === null || high === null || terms === null)
    return { entries: [], more: false, total: 0, totalIsExact: true, offset: 0 };
  const asked = { plan, terms, range: { low, high } };
  const known = await knownOf(store, filter, asked, rare);
  const entries = await pageOf(store, asked, known, page);
  const shown = entries.slice(0, page.limit);
  if (page.direction === "newer") shown.reverse();
  const first = shown[0];
  return {
    entries: shown,
    more: entries.length > page.limit,
    total: Math.min(known.left.length, countMax),
    totalIsExact: known.looked === known.matching.length && known.left.length <= countMax,
    offset: first === undefined ? 0 : Math.min(known.left.filter((one) => one > first).length, countMax),
  };
}

/** Only the search table knows the cluster of every entry. */
export const needsSearch = ({ q = "", clusterId = "" }: Filter): boolean => q !== "" || clusterId !== "";

async function typedTerms(store: AuditStore, { q = "" }: Filter, names: Names): Promise<Term[]> {
  const file = findDownloadName(q);
  return file === null
    ? toTerms(q, names)
    : [await toFileTerm(store, file), ...toTerms(file.otherText, names)];
}

/** The filter's cluster, its actions and then its text. null: no entry can match. */
function termsOf({ q = "", clusterId = "" }: Filter, plan: Plan, typed: Term[]): Term[] | null {
  const chosen = [plan.driver, ...plan.residual].find((condition) => condition?.column === "action")?.values;
  if ((q !== "" && typed.length === 0) || chosen?.length === 0) return null;
  return [
    ...(clusterId === "" ? [] : [{ text: "", keys: [clusterKey(clusterId)] }]),
    ...(chosen === undefined ? [] : [{ text: "", keys: chosen.map(actionKey) }]),
    ...typed,
  ];
}

async function knownOf(
  { queryJson, dialect, onDatabase }: Store,
  filter: Filter,
  { plan, range, terms }: Search,
  rare: boolean,
): Promise<CachedSearch> {
  const isAll = plan.driver === null && plan.residual.length + plan.time.length === 0;
  // If a rare condition could be used instead, find out whether the text has more matches than that.
  const most = isAll || rare ? countMax : matchMax;
  const newest = (phrase: string) => onDatabase.matches(queryJson, phrase, range, "older", most + 1);
  let phrase = onDatabase.phraseOf(terms, filter, false);
  let matching = await newest(phrase);
  // Treats a very frequent word as complete, because reading all words with this beginning would take long.
  if (toWords(filter.q ?? "").isOpen && matching.length <= most) {
    phrase = onDatabase.phraseOf(terms, filter, true);
    matching = await newest(phrase);
  }
  const isWhole = matching.length <= most;
  if (isAll) return { phrase, matching, left: matching, looked: matching.length, whole: isWhole };
  if (rare && matching.length > countMax) {
    const left = await queryJson<number[]>(onDatabase.rareMatchesSql(phrase, plan));
    return { phrase, matching: left, left, looked: left.length, whole: true };
  }
  const left = await queryJson<number[]>(leftOfSql(dialect, plan, matching.slice(0, lookMax), "older"));
  return { phrase, matching, left, looked: Math.min(matching.length, lookMax), whole: isWhole };
}

/** One entry more than the page needs, if there is one, in the direction's order. */
async function pageOf(store: Store, asked: Search, known: CachedSearch, page: Page): Promise<number[]> {
  const { matching, left, looked, whole } = known;
  const lowest = matching[looked - 1] ?? 0;
  const bound = page.bound ?? Number.MAX_SAFE_INTEGER;
  if (page.direction === "newer") {
    if ((whole && looked === matching.length) || bound >= lowest)
      return left
        .filter((entry) => entry > bound)
        .reverse()
        .slice(0, page.limit + 1);
    return walk(store, asked, known.phrase, bound, page);
  }
  const found = left.filter((entry) => entry < bound);
  for (let from = looked; found.length <= page.limit && from < matching.length; from += lookMax) {
    const next = matching.slice(from, from + lookMax).filter((entry) => entry < bound);
    if (next.length > 0)
      found.push(...(await store.queryJson<number[]>(leftOfSql(store.dialect, asked.plan, next, "older"))));
    await nextTurn();
  }
  const end = matching.at(-1);
  if (whole || end === undefined || found.length > page.limit) return found.slice(0, page.limit + 1);
  return [...found, ...(await walk(store, asked, known.phrase, Math.min(end, bound), page))].slice(
    0,
    page.limit + 1,
  );
}

/** Reads the matches of the text from an entry on until the page is full. */
async function walk(
  { queryJson, dialect, onDatabase }: Store,
  { plan, range }: Search,
  phrase: string,
  from: number,
  { direction, limit }: Page,
): Promise<number[]> {
  const found: number[] = [];
  const left = { ...range };
  for (let at = from; ; ) {
    if (direction === "older") left.high = Math.min(left.high, at - 1);
    else left.low = Math.max(left.low, at + 1);
    const matching = await onDatabase.matches(queryJson, phrase, left, direction, countMax);
    found.push(...(await queryJson<number[]>(leftOfSql(dialect, plan, matching, direction))));
    const last = matching.at(-1);
    if (last === undefined || matching.length < countMax || found.length > limit) return found;
    at = last;
    await nextTurn();
  }
}
