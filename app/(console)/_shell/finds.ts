import { datacenterLabel } from "#app/_client/datacenter-label.ts";
import { timelineHref } from "#app/_client/datacenter-url.ts";
import { withQuery } from "#app/_client/with-query.ts";
import { plainText } from "#app/_ui/table/arrange.ts";
import { formatNumber } from "#app/_ui/text/format.ts";
import type { Times } from "#app/_ui/text/times.ts";
import { createTimes } from "#app/_ui/text/times.ts";
import { keyWords } from "#app/_ui/values/key-name.tsx";
import type { FoundKey } from "#core/inspect/changes/contract.ts";
import { keyOf } from "#core/kernel/permission.ts";
import { countOf } from "#core/kernel/words.ts";
import type { DatacenterHealth } from "#core/platform/clusters/contract.ts";
import { datacenterHref } from "#core/platform/clusters/names.ts";
import { areas, settings } from "./areas.ts";

/** A search result: a page to open, or an action to start. */
export type Find = {
  id: string;
  label: string;
  /** A grey description of the result. */
  hint: string;
  href: string;
  /** The datacenter of the snapshot to take. */
  take?: Pick<DatacenterHealth, "clusterId" | "datacenter">;
  /** It is offered for any text. */
  isFallback?: true;
};

const perKind = 4;

/** IDs start with a letter for their type. */
const byId: readonly (readonly [RegExp, string, (id: string) => string])[] = [
  [/^s-[a-z0-9]{12}$/, "snapshot", (id) => `/snapshots/${id}`],
  [/^r-[a-z0-9]{12}$/, "restore", (id) => `/restores/${id}`],
  [/^l-[a-z0-9]{12}$/, "drill", (id) => `/drills/${id}`],
  [/^v-[a-z0-9]{12}$/, "partial restore", (id) => `/recoveries/${id}`],
  [/^req-[a-z0-9]+$/, "request ID in the audit log", (id) => `/audit?q=${id}`],
  [/^x-[a-z0-9]+$/, "correlation ID in the audit log", (id) => `/audit?correlation=${id}`],
];

const pages = [
  ...[...areas, ...settings].map(({ name, href }) => ({ name, href })),
  { name: "Drills", href: "/drills" },
  { name: "Partial restores", href: "/restores" },
  { name: "Your account", href: "/account" },
  { name: "API reference", href: "/api-reference" },
];

/** The server's results. */
type ServerMatches = { keys: readonly FoundKey[]; snapshots: readonly Find[] };

/** The most likely result comes first, because Enter opens it. */
export function findsOf(
  typed: string,
  datacenters: readonly DatacenterHealth[],
  { keys, snapshots }: ServerMatches = { keys: [], snapshots: [] },
  times = createTimes("UTC", 0),
): Find[] {
  const words = typed.trim();
  if (words === "") return [];
  const lower = plainText(words);
  const ids = byId.flatMap(([pattern, hint, href]) =>
    pattern.test(lower) ? [{ id: `id ${lower}`, label: lower, hint, href: href(lower) }] : [],
  );
  if (ids.length > 0) return ids;
  const near = nearOf(lower, datacenters);
  const acts = "take snapshot".includes(lower) ? datacenters : near;
  const held = [...keys.map((key) => keyFind(key, times)), ...snapshots];
  const named = [
    ...pages
      .filter(({ name }) => name.toLowerCase().includes(lower))
      .slice(0, perKind)
      .map(({ name, href }) => ({ id: `page ${name}`, label: name, hint: "page", href })),
    ...near.slice(0, perKind).map((one) => ({
      id: `datacenter ${keyOf(one)}`,
      label: datacenterLabel(one),
      hint: "datacenter",
      href: datacenterHref(one),
    })),
    ...(near.length > perKind ? [allNear(words, near.length)] : []),
  ];
  return [
    ...(/[/*]/.test(words) ? [...held, ...named] : [...named, ...held]),
    ...acts.slice(0, perKind).map((one) => ({
      id: `take ${keyOf(one)}`,
      label: `Take snapshot of ${datacenterLabel(one)}…`,
      hint: "action",
      href: "/snapshots",
      take: { clusterId: one.clusterId, datacenter: one.datacenter },
    })),
    ...historyFinds(keySearchOf(words, datacenters)),
    {
      id: "history",
      label: `Snapshots matching ${words}`,
      hint: "note, index or user",
      href: `/snapshots?${new URLSearchParams({ q: words })}`,
    },
  ];
}

/** By name, or by the name of the cluster. An exact name comes first, then one that starts with the text. */
function nearOf(lower: string, datacenters: readonly DatacenterHealth[]): DatacenterHealth[] {
  const rankOf = ({ datacenter, clusterName }: DatacenterHealth): number => {
    const name = plainText(datacenter);
    const full = `${plainText(clusterName)}/${name}`;
    const hasWords = lower.split(/\s+/).every((word) => full.includes(word));
    // A text that ends with a slash is a folder of keys, even if a cluster has the same name.
    return [
      name === lower || full === lower,
      name.startsWith(lower),
      hasWords && !lower.endsWith("/"),
    ].indexOf(true);
  };
  return datacenters
    .map((one) => ({ one, rank: rankOf(one) }))
    .filter(({ rank }) => rank >= 0)
    .sort((a, b) => a.rank - b.rank)
    .map(({ one }) => one);
}

const allNear = (words: string, count: number): Find => ({
  id: "datacenters",
  label: `All ${countOf(count, "datacenter")} matching ${words}`,
  hint: "overview",
  href: withQuery("/", { filter: words }),
});

type KeySearch = { q: string; among: readonly DatacenterHealth[]; isNarrowed: boolean };

/** `eu-west payments/` searches only `eu-west`. */
export function keySearchOf(words: string, datacenters: readonly DatacenterHealth[]): KeySearch {
  const lower = words.toLowerCase().replace(/\s/g, " ");
  const namesOf = (one: DatacenterHealth) => [one.datacenter, `${one.clusterName}/${one.datacenter}`];
  const leads = (name: string) => lower.startsWith(`${name.toLowerCase()} `);
  const among = datacenters.filter((one) => namesOf(one).some(leads));
  const name = among.flatMap(namesOf).find(leads);
  if (name === undefined) return { q: words, among: datacenters, isNarrowed: false };
  return { q: words.slice(name.length).trim(), among, isNarrowed: true };
}

function historyFinds({ q, among }: KeySearch): Find[] {
  if (among.length > perKind)
    return [
      {
        id: "key",
        label: `History of ${q} in…`,
        hint: "choose a datacenter",
        isFallback: true,
        href: withQuery("/", { key: q }),
      },
    ];
  return among.map((one) => ({
    id: `key ${keyOf(one)}`,
    label: `History of ${q} in ${datacenterLabel(one)}`,
    hint: "key, in all snapshots",
    isFallback: true,
    href: timelineHref(one, { key: q }),
  }));
}

/** A result wraps, because the typed word can be anywhere in its name. */
const keyCharsMax = 512;

function keyFind(key: FoundKey, times: Times): Find {
  const { clusterId, datacenter, text, isFolder } = key;
  return {
    id: `found ${keyOf({ clusterId, datacenter })}/${key.keyId}`,
    label: `${keyWords(text, keyCharsMax)} in ${datacenterLabel({ clusterId, datacenter })}`,
    hint: missingHint(key, times) ?? (isFolder ? "folder" : "key"),
    href: timelineHref(key, { key: text }),
  };
}

/** `8 of 24 keys are gone, last seen 18:55` */
function missingHint({ isFolder, missing, isMissingWhole }: FoundKey, times: Times): string | null {
  if (missing === null) return isMissingWhole ? null : "not fully checked for deletions";
  const gone = `gone, last seen ${times.short(missing.last.takenAt)}`;
  if (!isFolder) return gone;
  const { keys, of } = missing;
  return `${isMissingWhole || keys === of ? "" : "at least "}${formatNumber(keys)} of ${countOf(of, "key")} ${keys === 1 ? "is" : "are"} ${gone}`;
}
