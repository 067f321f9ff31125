import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import { buildTimelineHref } from "#app/_client/url/datacenter-url.ts";
import { withQuery } from "#app/_client/url/with-query.ts";
import { normalizeForSearch } from "#app/_ui/table/arrange.ts";
import { formatNumber } from "#app/_ui/text/format.ts";
import type { ManualSection } from "#app/_ui/text/manual-sections.ts";
import { formatUrlTimeRange, type TimeRange } from "#app/_ui/text/time-range.ts";
import { createTimeFormatters, type Times } from "#app/_ui/text/times.ts";
import { parseTypedTime } from "#app/_ui/text/typed-time.ts";
import { formatKeyName } from "#app/_ui/values/key-name.tsx";
import type { FoundKey } from "#core/inspect/changes/contract.ts";
import type { Permission } from "#core/kernel/operations/permission.ts";
import { toScopeKey } from "#core/kernel/operations/scope.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type { DatacenterHealth } from "#core/platform/clusters/contract.ts";
import { buildDatacenterHref } from "#core/platform/clusters/names.ts";
import { findPagesAndActions, type ViewerPermissionCheck } from "./page-results.ts";
import type { GlobalSearchActions, GlobalSearchResult } from "./search-result.ts";

const perKind = 4;

/** "take staging", "take a snapshot of staging", "back up staging" */
const takeCommand = /^(?:take(?: a)?(?: snapshot)?|snapshot|back ?up)(?: of)?(?: |$)/;

/** "restore staging" and "add a user" lead to the page that has the button. */
const leadingVerb = /^(?:restore|add|create|new)(?: an?)? /;

/** IDs start with a letter for their type. */
const byId: readonly (readonly [RegExp, string, (id: string) => string, Permission?])[] = [
  [/^s-[a-z0-9]{12}$/, "snapshot", (id) => `/snapshots/${id}`],
  [/^r-[a-z0-9]{12}$/, "restore", (id) => `/restores/${id}`],
  [/^l-[a-z0-9]{12}$/, "drill", (id) => `/drills/${id}`],
  [/^v-[a-z0-9]{12}$/, "partial restore", (id) => `/recoveries/${id}`],
  [/^req-[a-z0-9]+$/, "request ID in the audit log", (id) => `/audit?q=${id}`, "audit.read"],
  [/^x-[a-z0-9]+$/, "correlation ID in the audit log", (id) => `/audit?correlation=${id}`, "audit.read"],
];

type Sources = {
  may: ViewerPermissionCheck;
  actions: GlobalSearchActions;
  /** The server's results for the text. */
  keys?: readonly FoundKey[];
  snapshots?: readonly GlobalSearchResult[];
  sections?: readonly ManualSection[];
  /** All that the viewer can see. */
  usernames?: readonly string[];
};

/** The most likely result comes first, because Enter opens it. */
export function buildSearchResults(
  typed: string,
  datacenters: readonly DatacenterHealth[],
  { may, actions, keys = [], snapshots = [], usernames = [], sections = [] }: Sources,
  times = createTimeFormatters("UTC", 0),
): GlobalSearchResult[] {
  const words = typed.trim();
  if (words === "") return [];
  const lower = normalizeForSearch(words).trim().replace(/\s+/g, " ");
  const ids = byId
    .filter(
      ([pattern, , , permission]) => pattern.test(lower) && (permission === undefined || may(permission)),
    )
    .map(([, hint, href]) => ({ id: `id ${lower}`, label: lower, hint, href: href(lower) }));
  if (ids.length > 0) return ids;
  const subject = lower.replace(leadingVerb, "");
  const near = findMatchingDatacenters(subject, datacenters);
  const { likely, others } = findPagesAndActions(subject, may, usernames, actions);
  const takeTarget =
    "take snapshot".startsWith(lower) || "snapshot".startsWith(lower) ? "" : lower.replace(takeCommand, "");
  const takes = findMatchingDatacenters(takeTarget, datacenters)
    .filter((dc) => may("snapshot.take", dc))
    .slice(0, perKind)
    .map((dc) => createTakeSnapshotResult(dc, actions));
  const keyResults = keys.map((key) => toKeyResult(key, times));
  const contentResults = [
    // A folder and a key can have the same name, and so can keys in several namespaces. They share one history.
    ...keyResults.filter(
      ({ href }, index) => keyResults.findIndex((result) => result.href === href) === index,
    ),
    ...snapshots,
    ...(snapshots.length > 0 ? [createAllSnapshotsResult(words, parseSearchedDay(words, times))] : []),
  ];
  const nameResults = [
    ...likely.slice(0, perKind),
    ...near.slice(0, perKind).map((datacenter) => ({
      id: `datacenter ${toScopeKey(datacenter)}`,
      label: formatDatacenterLabel(datacenter),
      hint: "datacenter",
      href: buildDatacenterHref(datacenter),
    })),
    ...(near.length > perKind
      ? [createAllDatacentersResult(subject === lower ? words : subject, near.length)]
      : []),
  ];
  // The manual's examples have folders, too.
  const docs = /\/$|\*/.test(words) ? [] : sections.slice(0, perKind).map(toDocsResult);
  const search = parseKeySearch(words, datacenters);
  const history = isCoveredByKeyResults(keys, search.q) ? [] : [toKeyHistoryResult(search)];
  const guesses = [...others.slice(0, perKind), ...docs, ...history];
  return [
    ...(/[/*]/.test(words) ? [...contentResults, ...nameResults] : [...nameResults, ...contentResults]),
    ...takes,
    ...guesses.map((result): GlobalSearchResult => ({ ...result, isFallback: true })),
  ];
}

/** `5 Jan` or `2027-01-05`. A word such as `sun` is more likely the start of a name. */
export function parseSearchedDay(words: string, times: Times): TimeRange | null {
  const time = /\d/.test(words) ? parseTypedTime(words, times, "past") : null;
  return time?.kind === "day" ? { fromMs: time.atMs, toMs: time.endMs } : null;
}

const createAllSnapshotsResult = (words: string, day: TimeRange | null): GlobalSearchResult => ({
  id: "snapshots",
  label: `All snapshots matching ${words}`,
  hint: day === null ? "note, index or user" : "day",
  href: withQuery("/snapshots", day === null ? { q: words } : { taken: formatUrlTimeRange(day) }),
});

const createTakeSnapshotResult = (
  dc: DatacenterHealth,
  { openTakeDialog }: GlobalSearchActions,
): GlobalSearchResult => ({
  id: `take ${toScopeKey(dc)}`,
  label: `Take snapshot of ${formatDatacenterLabel(dc)}…`,
  hint: "action",
  href: "/snapshots",
  act: () => openTakeDialog({ clusterId: dc.clusterId, datacenter: dc.datacenter }),
});

const toDocsResult = ({ href, heading, page, line }: ManualSection): GlobalSearchResult => ({
  id: href,
  label: heading === page ? page : `${heading} · ${page}`,
  hint: "docs",
  ...(line !== undefined && { line }),
  href,
});

/** By name, or by the name of the cluster. An exact name comes first, then one that starts with the text. */
function findMatchingDatacenters(
  lower: string,
  datacenters: readonly DatacenterHealth[],
): DatacenterHealth[] {
  const rankMatch = ({ datacenter, clusterName }: DatacenterHealth): number => {
    const name = normalizeForSearch(datacenter);
    const full = `${normalizeForSearch(clusterName)}/${name}`;
    const hasWords = lower.split(/\s+/).every((word) => full.includes(word));
    // A text that ends with a slash is a folder of keys, even if a cluster has the same name.
    return [
      name === lower || full === lower,
      name.startsWith(lower),
      hasWords && !lower.endsWith("/"),
    ].indexOf(true);
  };
  return datacenters
    .map((datacenter) => ({ one: datacenter, rank: rankMatch(datacenter) }))
    .filter(({ rank }) => rank >= 0)
    .sort((a, b) => a.rank - b.rank)
    .map(({ one }) => one);
}

const createAllDatacentersResult = (words: string, count: number): GlobalSearchResult => ({
  id: "datacenters",
  label: `All ${formatCountWithNoun(count, "datacenter")} matching ${words}`,
  hint: "overview",
  href: withQuery("/", { filter: words }),
});

type KeySearch = { q: string; among: readonly DatacenterHealth[]; isNarrowed: boolean };

/** `eu-west payments/` searches only `eu-west`. */
export function parseKeySearch(words: string, datacenters: readonly DatacenterHealth[]): KeySearch {
  const lower = words.toLowerCase().replace(/\s/g, " ");
  const listDatacenterSpellings = (dc: DatacenterHealth) => [
    dc.datacenter,
    `${dc.clusterName}/${dc.datacenter}`,
  ];
  const isFirstWord = (name: string) => lower.startsWith(`${name.toLowerCase()} `);
  const among = datacenters.filter((dc) => listDatacenterSpellings(dc).some(isFirstWord));
  const name = among.flatMap(listDatacenterSpellings).find(isFirstWord);
  if (name === undefined) return { q: words, among: datacenters, isNarrowed: false };
  return { q: words.slice(name.length).trim(), among, isNarrowed: true };
}

/**
 * Whether the history of the typed text would repeat a result: the text is a result's name, or only one name contains
 * it. The results can still be those of an earlier text.
 */
function isCoveredByKeyResults(keys: readonly FoundKey[], typedName: string): boolean {
  const names = new Set(keys.map(({ text }) => text));
  if (names.has(typedName) || names.has(`${typedName}/`)) return true;
  return names.size === 1 && keys.every(({ text }) => text.includes(typedName));
}

/** With several datacenters, the overview asks which one is meant. */
function toKeyHistoryResult({ q, among: [only, second] }: KeySearch): GlobalSearchResult {
  if (only === undefined || second !== undefined)
    return {
      id: "key",
      label: `History of ${q} in…`,
      hint: "choose a datacenter",
      href: withQuery("/", { key: q }),
    };
  return {
    id: "key",
    label: `History of ${q} in ${formatDatacenterLabel(only)}`,
    hint: "key, in all snapshots",
    href: buildTimelineHref(only, { key: q }),
  };
}

/** A result wraps, because the typed word can be anywhere in its name. */
const keyCharsMax = 512;

function toKeyResult(key: FoundKey, times: Times): GlobalSearchResult {
  const { clusterId, datacenter, text, isFolder } = key;
  return {
    id: `found ${toScopeKey({ clusterId, datacenter })}/${key.keyId}`,
    label: `${formatKeyName(text, keyCharsMax)} in ${formatDatacenterLabel({ clusterId, datacenter })}`,
    hint: describeMissingKeys(key, times) ?? (isFolder ? "folder" : "key"),
    href: buildTimelineHref(key, { key: text }),
  };
}

/** `8 of 24 keys are gone, last seen 18:55` */
function describeMissingKeys({ isFolder, missing, isMissingWhole }: FoundKey, times: Times): string | null {
  if (missing === null) return isMissingWhole ? null : "not fully checked for deletions";
  const goneText = `gone, last seen ${times.short(missing.last.takenAt)}`;
  if (!isFolder) return goneText;
  const { keys, of } = missing;
  return `${isMissingWhole || keys === of ? "" : "at least "}${formatNumber(keys)} of ${formatCountWithNoun(of, "key")} ${keys === 1 ? "is" : "are"} ${goneText}`;
}
