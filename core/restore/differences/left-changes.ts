import type { DifferenceLine } from "#core/engine/archive/thread/index.ts";
import { getDeepestFolder } from "#core/kernel/consul/key-folders.ts";
import { toShortPrintableLine } from "#core/kernel/text/clean-text.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { formatQuotedNames, quotedNamesMax } from "#core/restore/partial/index.ts";
import type { DifferenceGroup } from "./contract.ts";
import { decodeDifferenceKey } from "./left-out.ts";
import { differenceLabelCharsMax, type SortedDifference } from "./list.ts";

const stay = (count: number): string => (count === 1 ? "stays" : "stay");

/** Keys that were written again have their own note, so that heartbeats don't push out the names of the others. */
const noteTexts = {
  notRestored: (count: number) =>
    `In the selected folders, ${formatCountWithNoun(count, "key")} that the change overwrote or deleted won't be restored`,
  addedKeys: (count: number) =>
    `${formatCountWithNoun(count, "key")} that the change added ${stay(count)} in Consul`,
  addedEntries: (count: number) =>
    `${formatCountWithNoun(count, "config entry", "config entries")} that the change added ${stay(count)} in Consul`,
  rewritten: (count: number) =>
    `In the selected folders, ${formatCountWithNoun(count, "key")} that ${count === 1 ? "was" : "were"} written again since the change won't be restored`,
};
type NoteName = keyof typeof noteTexts;

export const isPartOfChange = ({ relation }: Pick<DifferenceGroup, "relation">): boolean =>
  relation === "own" || relation === "background";

/** Keys without a folder only count as each other's neighbours. */
function isInFolders(key: string, folders: ReadonlySet<string>): boolean {
  let folder = getDeepestFolder(key);
  while (!folders.has(folder)) {
    folder = getDeepestFolder(folder.slice(0, -1));
    if (folder === "") return false;
  }
  return true;
}

function chooseNote(
  { line, group }: Extract<SortedDifference, { id: number }>,
  selectedFolders: ReadonlySet<string>,
): NoteName | null {
  if (!isPartOfChange(group)) return null;
  const isAdded = line.change === "added";
  if (isAdded && group.relation === "own") return line.kind === "kv" ? "addedKeys" : "addedEntries";
  if (line.kind !== "kv" || !isInFolders(decodeDifferenceKey(line), selectedFolders)) return null;
  if (isAdded) return "addedKeys";
  return group.fate === "rewritten" ? "rewritten" : "notRestored";
}

/**
 * An undo of a part of a change must not look complete. Its plan names the additions that stay, and all keys of the change
 * that it leaves in or below a folder with a selected key.
 */
export async function describeLeftChanges(
  sorted: AsyncIterable<SortedDifference>,
  isSelected: (groupId: number, itemId: number) => boolean,
  selectedFolders: ReadonlySet<string>,
): Promise<string[]> {
  const notes = Object.entries(noteTexts).map(([name, describe]) => ({
    name,
    describe,
    count: 0,
    named: [] as { line: DifferenceLine; rank: number }[],
  }));
  for await (const difference of sorted) {
    if ("reason" in difference || isSelected(difference.group.id, difference.id)) continue;
    const noteName = chooseNote(difference, selectedFolders);
    const note = notes.find(({ name }) => name === noteName);
    if (note === undefined) continue;
    note.count += 1;
    const { line, group } = difference;
    // Heartbeats must not push out the name of a hotfix. They are the keys that were written just before the change, too.
    const rank = group.relation === "background" ? Number.MAX_SAFE_INTEGER : (line.before?.modifyIndex ?? 0);
    if (note.named.push({ line, rank }) > quotedNamesMax) note.named.sort((a, b) => a.rank - b.rank).pop();
  }
  const toLabel = ({ line }: { line: DifferenceLine }): string =>
    toShortPrintableLine(line.kind === "kv" ? decodeDifferenceKey(line) : line.id, differenceLabelCharsMax);
  return notes
    .filter(({ count }) => count > 0)
    .map(
      ({ describe, count, named }) => `${describe(count)}: ${formatQuotedNames(named.map(toLabel), count)}.`,
    );
}
