import { changeTypes } from "#core/engine/archive/changes/index.ts";
import { formatKindTitle } from "#core/engine/archive/names.ts";
import { formatLossCounts, lossKinds } from "#core/inspect/changes/contract.ts";
import type { CountedChange } from "#core/inspect/changes/index.ts";
import { sumField } from "#core/kernel/collections/sum.ts";
import { findCommonFolder, getDeepestFolder } from "#core/kernel/consul/key-folders.ts";
import { formatCount, formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type { Phrase } from "../contract.ts";
import { buildPhrase, joinPhraseList, toNamePhrase } from "../phrase.ts";
import { type BackgroundTotal, sortLargestFirst } from "./change-digests.ts";

const namedMax = 2;
const verbs = { changed: "changed", added: "added", removed: "deleted" } as const;

/** A key, a folder or a record type. */
export function toSubjectPhrase({ kind, name }: Pick<CountedChange, "kind" | "name">): Phrase {
  if (kind !== "kv") return buildPhrase(formatKindTitle({ kind, typeName: "" }));
  return name === "" ? buildPhrase("Other keys") : toNamePhrase(Buffer.from(name, "latin1").toString("utf8"));
}

/** `7 changed, 1 added`. With a noun: `7 keys changed, 1 added`. */
export const formatChangeCounts = (changes: readonly CountedChange[], noun?: string): string =>
  changeTypes
    .map((type) => ({
      type,
      count: sumField(
        changes.filter(({ change }) => change === type),
        "count",
      ),
    }))
    .filter(({ count }) => count > 0)
    .map(
      ({ type, count }, at) =>
        `${noun && at === 0 ? formatCountWithNoun(count, noun) : formatCount(count)} ${verbs[type]}`,
    )
    .join(", ");

/** The changes of each deepest folder and record type, the largest first. A key without a folder stands for itself. */
export const groupByDeepestFolder = (changes: readonly CountedChange[]) =>
  sortLargestFirst(
    [...Map.groupBy(changes, ({ kind, name }) => `${kind} ${getDeepestFolder(name) || name}`).values()].map(
      (group) => ({ group, folder: getDeepestFolder(group[0]?.name ?? ""), count: sumField(group, "count") }),
    ),
  );

type Place = ReturnType<typeof groupByDeepestFolder>[number];

/** The deepest folder that has more than half of the keys. Empty if there is none. */
function findMainFolder(places: readonly Place[]): string {
  const counts = new Map<string, number>();
  for (const { folder, count } of places)
    for (let parent = folder; parent !== ""; parent = getDeepestFolder(parent.slice(0, -1)))
      counts.set(parent, (counts.get(parent) ?? 0) + count);
  const half = sumField(places, "count") / 2;
  const mainFolders = [...counts].filter(([, count]) => count > half).map(([folder]) => folder);
  return mainFolders.sort((a, b) => b.length - a.length)[0] ?? "";
}

/** Two small subfolders would say little about a deploy that has written many, so their common folder replaces them. */
function mergeScatteredPlaces(places: readonly Place[]): readonly Place[] {
  if (sumField(places.slice(0, namedMax), "count") * 2 >= sumField(places, "count")) return places;
  const folder = findMainFolder(places);
  const others = places.filter((place) => !place.folder.startsWith(folder));
  if (others.length === 0) return places;
  const group = places.filter((place) => place.folder.startsWith(folder)).flatMap((place) => place.group);
  return [{ group, folder, count: sumField(group, "count") }, ...others];
}

/** `3 keys changed in config/prod/shop/, 1 in config/prod/billing/`. A third part has all other folders. */
function describeKeyChanges(changes: readonly CountedChange[]): Phrase {
  const [first] = changes;
  if (first === undefined) return [];
  if (changes.length === 1 && first.scope === "key")
    return buildPhrase(toSubjectPhrase(first), ` ${verbs[first.change]}`);
  const places = mergeScatteredPlaces(groupByDeepestFolder(changes));
  const namedFolders = places.filter(({ folder }) => folder !== "").slice(0, namedMax);
  if (namedFolders.length === 0) {
    const keys = changes.every(({ scope }) => scope === "key") ? changes.map(toSubjectPhrase) : [];
    return buildPhrase(
      formatChangeCounts(changes, "key"),
      keys.length > 0 ? ": " : "",
      joinPhraseList(keys, namedMax),
    );
  }
  const others = places.filter((place) => !namedFolders.includes(place));
  const rest = {
    group: others.flatMap(({ group }) => group),
    folder: others.reduce((common, { folder }) => findCommonFolder(common, folder), others[0]?.folder ?? ""),
  };
  const hasOneType = changes.every(({ change }) => change === first.change);
  return [...namedFolders, ...(others.length > 0 ? [rest] : [])].flatMap(({ group, folder }, at) => {
    const counts =
      at > 0 && hasOneType
        ? formatCount(sumField(group, "count"))
        : formatChangeCounts(group, at === 0 ? "key" : undefined);
    const preposition = group.every(({ change }) => change === "removed") ? "from" : "in";
    const place =
      folder === ""
        ? " elsewhere"
        : buildPhrase(
            at === namedMax && others.length > 1 ? " elsewhere in " : ` ${preposition} `,
            toSubjectPhrase({ kind: "kv", name: folder }),
          );
    return buildPhrase(at === 0 ? "" : ", ", counts, place);
  });
}

/** `2 keys changed in search/, 1 config entry changed` */
export function describeChanges(changes: readonly CountedChange[]): Phrase {
  const records = changeTypes.map((type) => {
    const counts = formatLossCounts(
      lossKinds
        .filter((kind) => kind !== "kv")
        .map((kind) => ({
          kind,
          count: sumField(
            changes.filter((counted) => counted.kind === kind && counted.change === type),
            "count",
          ),
        })),
    );
    return buildPhrase(counts === "" ? "" : `${counts} ${verbs[type]}`);
  });
  return [describeKeyChanges(changes.filter(({ kind }) => kind === "kv")), ...records]
    .filter((phrase) => phrase.length > 0)
    .flatMap((phrase, at) => buildPhrase(at === 0 ? "" : ", ", phrase));
}

/** `heartbeats/, cursors/ and 3 more` */
export const describeBackground = (totals: readonly BackgroundTotal[]): Phrase =>
  joinPhraseList(totals.map(toSubjectPhrase), namedMax);
