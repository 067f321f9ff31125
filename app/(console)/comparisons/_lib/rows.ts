import { formatBytes } from "#app/_ui/text/format.ts";
import type { DifferenceRow } from "#core/inspect/comparisons/contract.ts";
import type { Kind } from "./kinds.ts";

/** The difference shown on the right. `row` is null if it is known only from the link. */
export type Chosen = {
  kind: Kind;
  typeName: string;
  id: string;
  row: DifferenceRow | null;
};

export type Change = DifferenceRow["change"];

/** Identifies a row: keys by their bytes, other records by their identity. */
export function rowKey(row: DifferenceRow): string {
  return row.name === null ? row.label : row.name.keyId;
}

/** The first two folders of a key, `checkout/config/`, for grouping. Empty at the top level. */
export function folderOf(label: string): string {
  const first = label.indexOf("/");
  if (first === -1) return "";
  const second = label.indexOf("/", first + 1);
  return label.slice(0, (second === -1 ? first : second) + 1);
}

export type ListItem =
  | { type: "folder"; key: string; folder: string; rows: number; complete: boolean }
  | { type: "row"; key: string; row: DifferenceRow; name: string; position: number };

/** Inserts folder headings and keeps the order of the rows. Records other than keys have no folders. */
export function toItems(rows: readonly DifferenceRow[], grouped: boolean, complete: boolean): ListItem[] {
  const items: ListItem[] = [];
  const heads: Extract<ListItem, { type: "folder" }>[] = [];
  for (const [index, row] of rows.entries()) {
    const folder = grouped ? folderOf(row.label) : "";
    const last = heads.at(-1);
    if (grouped && last?.folder !== folder) {
      if (last !== undefined) last.complete = true;
      const head = { type: "folder" as const, key: `folder ${index}`, folder, rows: 1, complete };
      heads.push(head);
      items.push(head);
    } else if (last !== undefined) last.rows += 1;
    // The key named like its folder keeps its full name.
    const name = row.label.length > folder.length ? row.label.slice(folder.length) : row.label;
    items.push({ type: "row", key: `row ${index}`, row, name, position: index });
  }
  return items;
}

const partWords: Record<string, string> = { flags: "flags", lockIndex: "lock", session: "lock" };

const consulWords = {
  migrated: "migrated by Consul",
  lost: "dropped by Consul",
  replicated: "replicated from the primary",
} as const satisfies Record<NonNullable<DifferenceRow["byConsul"]>["act"], string>;

/** The text at the right of a row: the size, or which other part changed. */
export function sizeWords(row: DifferenceRow): string {
  const { before, after } = row;
  if (row.change === "touched") return "rewritten unchanged";
  if (row.byConsul !== null) return consulWords[row.byConsul.act];
  if (before === null || after === null) return formatBytes((after ?? before)?.bytes);
  if (row.name !== null && !row.parts.includes("value")) {
    return [...new Set(row.parts.map((part) => partWords[part] ?? part))].join(" and ");
  }
  return bytesWords(before.bytes, after.bytes);
}

/** `812 B to 846 B`; `2.4 KB, same size`; `4.1 KB, +12 B` if rounding hides the change. */
export function bytesWords(before: number, after: number): string {
  if (before === after) return `${formatBytes(after)}, same size`;
  const [from, to] = [formatBytes(before), formatBytes(after)];
  if (from !== to) return `${from} to ${to}`;
  const change = after - before;
  return `${to}, ${change > 0 ? "+" : ""}${formatBytes(change)}`;
}

export const changeSigns = {
  added: { sign: "+", word: "added", tone: "good" },
  changed: { sign: "~", word: "changed", tone: "warn" },
  removed: { sign: "−", word: "removed", tone: "bad" },
  touched: { sign: "=", word: "rewritten unchanged", tone: "idle" },
} as const satisfies Record<Change, { sign: string; word: string; tone: string }>;
