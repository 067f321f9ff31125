// The API's `focus` and `within` for a change. They are guesses, which the console doesn't use: other teams write, too.
import type { CountedChange } from "#core/inspect/changes/index.ts";
import { formatWithinPart } from "#core/restore/differences/index.ts";
import { type ChangeDigest, toFirstLevel } from "./change-digests.ts";
import { sumCounts } from "./change-text.ts";

/** More would make an address too long. */
const partsMax = 50;

/** The warning for a change between two snapshots, or null if no restore is a part of it. */
export function describeIncludedRestore(
  restoreTimes: readonly Date[],
  from: Date,
  until: Date,
): string | null {
  return restoreTimes.some((time) => time >= from && time < until)
    ? "A restore ran between these snapshots. Undoing the change can revert it."
    : null;
}

/** The value of `within` that selects exactly these changes, as far as they have a name. */
export const formatWithinChanges = (changes: readonly CountedChange[]): string =>
  [
    ...new Set(
      changes.map(({ scope, kind, name, change }) =>
        scope === "unnamed"
          ? ""
          : formatWithinPart(
              scope,
              scope === "kind" ? kind : Buffer.from(name, "latin1").toString("base64url"),
              change,
            ),
      ),
    ),
  ]
    .filter((part) => part !== "")
    .join(",");

/** All changes outside the background, if they share one first-level folder or record type. Otherwise, none. */
export function preselectForUndo({ foreground, background }: ChangeDigest): string {
  const [first] = foreground;
  if (first === undefined || first.scope === "unnamed") return "";
  const firstLevel = toFirstLevel(first.name);
  const isShared = ({ kind, name }: Pick<CountedChange, "kind" | "name">) =>
    kind === first.kind && toFirstLevel(name) === firstLevel;
  if (!foreground.every(isShared)) return "";
  if (foreground.length <= partsMax) return formatWithinChanges(foreground);
  return background.some(isShared)
    ? ""
    : formatWithinChanges(foreground.map((counted) => ({ ...counted, scope: "prefix", name: firstLevel })));
}

/**
 * The `focus` of the API's rows, on which scripts rely for a change in several places, too. It has the record types, and
 * the three largest folders if they have most of the written keys. A few keys beside them may be another team's.
 */
export function preselectForPrograms(digest: ChangeDigest): string {
  const shared = preselectForUndo(digest);
  if (shared !== "") return shared;
  const keys = digest.foreground.filter(({ kind }) => kind === "kv");
  const largest = keys.slice(0, 3);
  const isRemoval = keys.every(({ change }) => change === "removed");
  const isWide = !isRemoval && sumCounts(largest) < 0.8 * sumCounts(keys);
  const folders = largest.filter(({ scope, count }) => scope !== "key" && (isRemoval || count > 4));
  return formatWithinChanges([
    ...(isWide ? [] : folders.length === 0 && isRemoval ? largest : folders),
    ...digest.foreground.filter(({ scope }) => scope === "kind"),
  ]);
}
