import { changeTypes } from "#core/engine/archive/changes/index.ts";
import { formatKindTitle } from "#core/engine/archive/names.ts";
import { formatLossCounts, lossKinds } from "#core/inspect/changes/contract.ts";
import type { CountedChange } from "#core/inspect/changes/index.ts";
import { groupBy } from "#core/kernel/collections/group-by.ts";
import { formatCount, formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type { Phrase } from "../contract.ts";
import { buildPhrase, joinPhraseList, toNamePhrase } from "../phrase.ts";
import { type BackgroundTotal, sortLargestFirst, toFirstLevel } from "./change-digests.ts";

const namedMax = 2;
const verbs = { changed: "changed", added: "added", removed: "deleted" } as const;

export const sumCounts = (changes: readonly { count: number }[]): number =>
  changes.reduce((sum, { count }) => sum + count, 0);

/** A key, a folder or a record type. */
export function toSubjectPhrase({ kind, name }: Pick<CountedChange, "kind" | "name">): Phrase {
  if (kind !== "kv") return buildPhrase(formatKindTitle({ kind, typeName: "" }));
  return name === "" ? buildPhrase("Other keys") : toNamePhrase(Buffer.from(name, "latin1").toString("utf8"));
}

/** `7 changed, 1 added`. With a noun: `7 keys changed, 1 added`. */
export const formatChangeCounts = (changes: readonly CountedChange[], noun?: string): string =>
  changeTypes
    .map((type) => ({ type, count: sumCounts(changes.filter(({ change }) => change === type)) }))
    .filter(({ count }) => count > 0)
    .map(
      ({ type, count }, at) =>
        `${noun && at === 0 ? formatCountWithNoun(count, noun) : formatCount(count)} ${verbs[type]}`,
    )
    .join(", ");

/** The innermost folder that contains all these names, or else the first name. */
function findFolderOrFirstName(names: readonly string[]): string {
  const [first = ""] = names;
  const levels = first.match(/[^/]*\//g) ?? [];
  const folders = levels.map((_, at) => levels.slice(0, at + 1).join(""));
  return folders.findLast((folder) => names.every((name) => name.startsWith(folder))) ?? first;
}

function describeKeyChanges(changes: readonly CountedChange[]): Phrase {
  const [first] = changes;
  if (first === undefined) return [];
  if (changes.length === 1 && first.scope === "key")
    return buildPhrase(toSubjectPhrase(first), ` ${verbs[first.change]}`);
  const counts = formatChangeCounts(changes, "key");
  const namedChanges = changes.filter(({ name }) => name !== "");
  if (namedChanges.length === 0) return buildPhrase(counts);
  const folders = sortLargestFirst(
    [...groupBy(namedChanges, ({ name }) => toFirstLevel(name)).values()].map((group) => ({
      name: findFolderOrFirstName(group.map(({ name }) => name)),
      count: sumCounts(group),
    })),
  );
  const names = folders.map(({ name }) => toSubjectPhrase({ kind: "kv", name }));
  const preposition = changes.every(({ change }) => change === "removed") ? " from " : " in ";
  return buildPhrase(
    counts,
    folders.some(({ name }) => name.endsWith("/")) ? preposition : ": ",
    joinPhraseList(
      namedChanges.length < changes.length ? [...names, buildPhrase("other folders")] : names,
      namedMax,
    ),
  );
}

/** `2 keys changed in search/, 1 config entry changed` */
export function describeChanges(changes: readonly CountedChange[]): Phrase {
  const records = changeTypes.map((type) => {
    const counts = formatLossCounts(
      lossKinds
        .filter((kind) => kind !== "kv")
        .map((kind) => ({
          kind,
          count: sumCounts(changes.filter((counted) => counted.kind === kind && counted.change === type)),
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
