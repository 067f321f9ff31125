import { isInFolders } from "#core/kernel/consul/key-folders.ts";
import { createPublicError } from "#core/kernel/errors.ts";
import type { SelectedSnapshotData, SnapshotKeyToRestore } from "../planning/plan-archive.ts";
import type { LiveKeys } from "../planning/plan-live.ts";
import { formatQuotedNames } from "../planning/plan-notes.ts";
import { formatLatin1KeyLabel, type RevertChoice, textToLatin1 } from "../selection/selection.ts";

type FolderSides = {
  wanted: SelectedSnapshotData;
  live: LiveKeys;
  /** The folder in the snapshot of `change`, or null. */
  later: SelectedSnapshotData["keys"] | null;
};
/** The keys of a revert, by what it does with them. Each list is sorted. */
export type RevertScope = {
  /** They get their state from the snapshot, which can be that they don't exist. */
  reverted: string[];
  /** They differ from the snapshot, but a session holds them. */
  held: string[];
  /** They are neither written nor compared. */
  locks: string[];
  /** They belong to the change, but were changed again after it. */
  rewritten: string[];
};

type KeyVersion = Pick<SnapshotKeyToRestore, "digest" | "flags"> | undefined;

const isSameVersion = (a: KeyVersion, b: KeyVersion): boolean =>
  a?.digest === b?.digest && a?.flags === b?.flags;

/**
 * A misspelled name would match, because it is absent on both sides.
 * @throws AppError `not_found`
 */
function requireNamedKeys(
  only: readonly string[],
  isRepeated: boolean,
  { wanted, live }: FolderSides,
): string[] {
  const names = only.map(textToLatin1);
  const unknownNames = names.filter((name) => !wanted.keys.has(name) && !live.additions.has(name));
  if (unknownNames.length === 0 || isRepeated) return names;
  throw createPublicError(
    "not_found",
    `Neither the snapshot nor the live folder has ${formatQuotedNames(unknownNames.map(formatLatin1KeyLabel))}. Check the names.`,
  );
}

/**
 * The snapshot decides whether one of its keys is a lock, because a deploy can write a setting under a lock.
 * @returns null if the key isn't part of the change.
 */
function classifyKey(name: string, { wanted, live, later }: FolderSides): keyof RevertScope | null {
  const snapshotKey = wanted.keys.get(name);
  const match = live.matches.get(name);
  const addition = live.additions.get(name);
  const laterKey = later?.get(name);
  if (later !== null && isSameVersion(snapshotKey, laterKey)) return null;
  if ((snapshotKey ?? addition ?? laterKey)?.isLock === true) return "locks";
  const isMatching = snapshotKey === undefined ? addition === undefined : match?.before === null;
  if (isMatching) return "reverted";
  if (later !== null && !isSameVersion(match ?? addition, laterKey)) return "rewritten";
  return match?.isHeld === true ? "held" : "reverted";
}

/** @throws AppError `not_found` if `only` names a key that neither side has. */
export function findRevertScope(
  { only, folders, repeatedFolders }: RevertChoice,
  sides: FolderSides,
): RevertScope {
  const { wanted, live, later } = sides;
  const names =
    only === undefined
      ? [...wanted.keys.keys(), ...(later ?? live.additions).keys()]
      : requireNamedKeys(only, repeatedFolders.length > 0, sides);
  const prefixes = folders.map(textToLatin1);
  const scope: RevertScope = { reverted: [], held: [], locks: [], rewritten: [] };
  for (const name of [...new Set(names)].sort()) {
    const group = classifyKey(name, sides);
    if (group !== null && isInFolders(name, prefixes)) scope[group].push(name);
  }
  return scope;
}
