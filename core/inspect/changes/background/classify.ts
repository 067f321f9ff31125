import { sumField } from "#core/kernel/collections/sum.ts";
import { addUnnamedKeys, type CountedChange, type SummaryChanges } from "./counted-changes.ts";

export type ClassifiedChanges = { id: string; foreground: CountedChange[]; background: CountedChange[] };

/** Whether a count includes a key, or all of a folder. */
function isCovering({ scope, name }: CountedChange, path: string): boolean {
  if (scope === "key") return path === name;
  if (scope === "folder") return path.startsWith(name) && !path.includes("/", name.length);
  return scope === "prefix" && path.startsWith(name);
}

const isOverlapping = (a: CountedChange, b: CountedChange): boolean =>
  isCovering(a, b.name) || isCovering(b, a.name);
const isKeyDeletion = ({ kind, change }: CountedChange): boolean => kind === "kv" && change === "removed";

/**
 * A deletion is better named by what is gone, such as `config/prod/shop/` and `config/prod/mail/`, than by its groups. So
 * such a path replaces its groups, unless it has background writes, too.
 */
function nameDeletedPaths(
  { foreground, background }: ClassifiedChanges,
  deletedPaths: readonly CountedChange[],
): CountedChange[] {
  const deletions = foreground.filter(isKeyDeletion);
  if (deletions.length === 0) return foreground;
  const usualDeletions = background.filter(isKeyDeletion);
  const paths = deletedPaths.filter((path) => !usualDeletions.some((usual) => isOverlapping(path, usual)));
  const otherFolders = deletions.filter(
    (folder) => folder.scope !== "unnamed" && !paths.some((path) => isOverlapping(path, folder)),
  );
  const totalKeys = sumField(deletions, "count");
  const namedDeletions = addUnnamedKeys([...paths, ...otherFolders], "removed", totalKeys);
  return foreground.toSpliced(foreground.findIndex(isKeyDeletion), deletions.length, ...namedDeletions);
}

/** Divides the changes of a summary by the verdict of `createBackgroundJudge`. */
export function classifySummary(
  { id, changes, deletedPaths }: SummaryChanges,
  foregroundPositions: readonly number[],
): ClassifiedChanges {
  const positions = new Set(foregroundPositions);
  const foreground = changes.filter((_, position) => positions.has(position));
  const background = changes.filter((_, position) => !positions.has(position));
  return { id, foreground: nameDeletedPaths({ id, foreground, background }, deletedPaths), background };
}
