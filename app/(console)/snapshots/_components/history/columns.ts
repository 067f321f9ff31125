import type { PhoneSlot } from "#app/_ui/table/column.ts";

/** The columns of the history in order. */
export const historyColumns = [
  { key: "state", label: "State", isValue: false, from: 0, fixed: true, phone: "value" },
  { key: "taken", label: "Taken", isValue: false, from: 0, fixed: true, sorts: true, phone: "side" },
  { key: "datacenter", label: "Datacenter", isValue: false, from: 0, fixed: true, phone: "title" },
  {
    key: "lastContact",
    label: "Staleness",
    isValue: true,
    from: 0,
    fixed: true,
    numeric: true,
    phone: "fact",
  },
  { key: "leader", label: "Leader", isValue: true, from: 0, fixed: true, phone: "fact" },
  { key: "mode", label: "Mode", isValue: true, from: null, phone: "hidden" },
  { key: "raftIndex", label: "Raft index", isValue: true, from: null, numeric: true, phone: "hidden" },
  { key: "size", label: "Size", isValue: true, from: 740, numeric: true, sorts: true, phone: "value" },
  {
    key: "duration",
    label: "Duration",
    isValue: true,
    from: 1_100,
    numeric: true,
    sorts: true,
    phone: "fact",
  },
  { key: "change", label: "Growth", isValue: true, from: null, numeric: true, phone: "hidden" },
  { key: "records", label: "Changes", isValue: true, from: 1_000, numeric: true, phone: "fact" },
  { key: "verified", label: "Verified", isValue: false, from: null, phone: "hidden" },
  { key: "by", label: "By", isValue: false, from: 860, phone: "value" },
  { key: "note", label: "Note", isValue: false, from: 980, phone: "line" },
] as const satisfies readonly ColumnSpec[];

type ColumnSpec = {
  key: string;
  label: string;
  /** Only a stored snapshot has it. In other rows, the progress or the error takes its place. */
  isValue: boolean;
  /** The minimum width of the table in px for the column. null: it is only shown if the user turns it on. */
  from: number | null;
  phone: PhoneSlot;
  numeric?: boolean;
  /** The server sorts by its key. */
  sorts?: boolean;
  /** Can't be hidden, because it identifies the row or says how current its data is. */
  fixed?: boolean;
};

export type HistoryColumnKey = (typeof historyColumns)[number]["key"];
export type HistoryColumn = ColumnSpec & { key: HistoryColumnKey };

/** Choices that differ from the default, by column. The browser stores them. */
export type ColumnChoices = Partial<Record<HistoryColumnKey, boolean>>;

export function isHistoryColumnEnabled(column: HistoryColumn, choices: ColumnChoices): boolean {
  return column.fixed === true || (choices[column.key] ?? column.from !== null);
}

/** The width of the table before it is measured. */
export const assumedWidth = 1_198;

/**
 * The visible columns for this width. Columns that the user turned on stay, even if the table has to scroll sideways;
 * the others disappear one by one.
 */
export function listVisibleColumns(choices: ColumnChoices, width: number): HistoryColumn[] {
  return historyColumns.filter((column: HistoryColumn) => {
    if (!isHistoryColumnEnabled(column, choices)) return false;
    return choices[column.key] === true || width >= (column.from ?? 0);
  });
}

/** The stored choices, without columns that no longer exist. */
export function parseColumnChoices(stored: unknown): ColumnChoices {
  if (typeof stored !== "object" || stored === null) return {};
  const validChoices = Object.entries(stored).filter(
    ([key, isShown]) => typeof isShown === "boolean" && historyColumns.some((column) => column.key === key),
  );
  return Object.fromEntries(validChoices) as ColumnChoices;
}
