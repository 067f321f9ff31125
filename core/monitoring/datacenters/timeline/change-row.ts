import { formatLossCounts, type PathChange } from "#core/inspect/changes/contract.ts";
import type { UnusualChanges } from "#core/inspect/changes/index.ts";
import { formatWithinParameter } from "#core/restore/differences/index.ts";
import type { Phrase, TimelineRow } from "../contract.ts";
import { buildPhrase, toNamePhrase } from "../phrase.ts";
import { createTimelineRow } from "./timeline-rows.ts";

/** The snapshot that first shows a change, and the one before it. */
type SnapshotPair = { id: string; takenAt: string; beforeId: string | null; href: string | null };
/** A phrase that says where keys have changed, and the folders and keys that it names. */
type ChangeLocation = { phrase: Phrase; keyPaths: readonly PathChange[] };

const namedMax = 3;

/** The innermost folder that contains all these names, or an empty text. */
function findDeepestCommonFolder(names: readonly string[]): string {
  const levels = names[0]?.match(/[^/]*\//g) ?? [];
  const folders = levels.map((_, at) => levels.slice(0, at + 1).join(""));
  return folders.findLast((folder) => names.every((name) => name.startsWith(folder))) ?? "";
}

function describeChangeLocation(preposition: string, keyPaths: readonly PathChange[]): ChangeLocation {
  // A summary lists the keys of a small folder one by one.
  const folder = keyPaths.length > 2 ? findDeepestCommonFolder(keyPaths.map(({ text }) => text)) : "";
  if (folder !== "") return { phrase: buildPhrase(` ${preposition} `, toNamePhrase(folder)), keyPaths };
  if (keyPaths.length === 0 || keyPaths.some(({ text }) => text === "")) return { phrase: [], keyPaths: [] };
  const shownPaths = keyPaths.slice(0, namedMax);
  const names = shownPaths.flatMap(({ text }, at) =>
    at === 0 ? toNamePhrase(text) : buildPhrase(", ", toNamePhrase(text)),
  );
  const more = keyPaths.length > namedMax ? ` and ${keyPaths.length - namedMax} more` : "";
  const joint = keyPaths.every(({ isFolder }) => isFolder) ? ` ${preposition} ` : ": ";
  return { phrase: buildPhrase(joint, names, more), keyPaths: shownPaths };
}

/**
 * Picking a row preselects only what the row names, because other teams write in the same hour. For that reason, a single
 * key beside whole folders isn't preselected either.
 */
function toPreselection({ keyPaths }: ChangeLocation, { kinds }: UnusualChanges): string {
  const folders = keyPaths.filter(({ isFolder }) => isFolder);
  return formatWithinParameter(
    folders.length > 0 ? folders : keyPaths,
    kinds.map(({ kind }) => kind),
  );
}

/** What happened between two snapshots and isn't routine. */
export function buildChangeRow(
  kind: "removed" | "added" | "changed",
  change: UnusualChanges,
  between: SnapshotPair,
  verb: string = kind === "removed" ? "deleted" : kind,
): TimelineRow {
  const keys = change.kinds.filter((counts) => counts.kind === "kv");
  const others = formatLossCounts(change.kinds.filter((counts) => counts.kind !== "kv"));
  const location = describeChangeLocation(kind === "removed" ? "from" : "in", change.keyPaths);
  return createTimelineRow({
    id: `${kind}:${between.id}`,
    kind,
    at: between.takenAt,
    hasTime: false,
    snapshotId: between.beforeId,
    href: between.href,
    title:
      keys.length === 0
        ? buildPhrase(`${others} ${verb}`)
        : buildPhrase(`${formatLossCounts(keys)} ${verb}`, location.phrase),
    detail: keys.length === 0 || others === "" ? "" : `and ${others}`,
    focus: { changedIn: between.id, within: toPreselection(location, change) },
  });
}
