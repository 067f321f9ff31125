import { describeDifferenceFolder, describeDifferenceRow } from "./difference-text.ts";
import type { DifferenceListEntry } from "./entries.ts";
import { findLineTag, formatLineName, type LineName } from "./line-text.ts";

/** Every line has room for this many letters. Its summary is cut instead. */
const columnsMin = 14;

import { type NameToFit, shortenNames } from "./shorten-names.ts";

/** `owner` is what the name stands for. Names with the same `context` must not look alike. */
type NamedLine = NameToFit & { id: string; owner: string; context: string };

/** The sizes of `panel.module.css`. `frame` has the padding, the checkbox, the icon and the gaps. */
const sizesPx = { frame: 100, indent: 20, nameLetter: 7.1, summaryLetter: 6.2 };

function toNamedLine(entry: DifferenceListEntry, widthPx: number): NamedLine | null {
  if (entry.type !== "row" && (entry.type !== "folder" || entry.folder.path === "")) return null;
  const { id, level, parentPath } = entry;
  const isRow = entry.type === "row";
  const summary = isRow
    ? describeDifferenceRow(entry.row, entry.folder)
    : describeDifferenceFolder(entry.folder);
  const tag = isRow ? findLineTag(entry) : null;
  const summaryPx = (summary.length + (tag === null ? 0 : tag.length + 3)) * sizesPx.summaryLetter;
  const namePx = widthPx - sizesPx.frame - (level - 2) * sizesPx.indent - summaryPx;
  return {
    id,
    text: formatLineName(entry),
    columns: Math.max(columnsMin, Math.floor(namePx / sizesPx.nameLetter)),
    owner: isRow ? entry.row.id : entry.folder.path,
    context: `${isRow ? entry.row.kind : "folder"} ${parentPath}`,
  };
}

/** The names of the lines by their IDs, without the folders that stand above them, for a list of this width. */
export function fitLineNames(
  entries: readonly DifferenceListEntry[],
  widthPx: number,
): Map<string, LineName> {
  const names = new Map<string, LineName>();
  const lines = entries.map((entry) => toNamedLine(entry, widthPx)).filter((line) => line !== null);
  for (const siblings of Map.groupBy(lines, ({ context }) => context).values()) {
    const texts = shortenNames(siblings);
    const numbersByText = new Map<string, Map<string, number>>();
    for (const [position, { id, owner }] of siblings.entries()) {
      const text = texts[position] ?? "";
      const numbers = numbersByText.get(text) ?? new Map<string, number>();
      const number = numbers.get(owner) ?? numbers.size + 1;
      numbersByText.set(text, numbers.set(owner, number));
      names.set(id, { text, number: number === 1 ? null : number });
    }
  }
  return names;
}
