/** A row of cells. Numbers are aligned to the right. */
export type TerminalRow = readonly (string | { readonly right: string })[];

type Write = (text: string) => Promise<void> | undefined;

/** The widths come from the first rows, because knowing all of them would need all rows in memory. */
const measuredRowsMax = 500;
const cellCharsMax = 60;
const gap = "  ";

/**
 * Aligns rows in columns as they come. Cells must already be safe to print. The last cell can have any length. A cell
 * that is wider than in the first rows shifts the rest of its row.
 */
export function createTable(write: Write, headings: TerminalRow) {
  let bufferedRows: TerminalRow[] | null = [headings];
  let widths: number[] = [];
  const fixWidthsAndFlushRows = async (): Promise<void> => {
    if (bufferedRows === null) return;
    const rows = bufferedRows;
    bufferedRows = null;
    widths = headings.map((_, at) =>
      Math.min(cellCharsMax, Math.max(...rows.map((row) => countCellCharacters(row[at] ?? "")))),
    );
    for (const row of rows) await write(formatRow(row, widths));
  };
  return {
    add: (row: TerminalRow): Promise<void> | undefined => {
      if (bufferedRows === null) return write(formatRow(row, widths));
      bufferedRows.push(row);
      return bufferedRows.length > measuredRowsMax ? fixWidthsAndFlushRows() : undefined;
    },
    /** Once, after the last row. */
    fixWidthsAndFlushRows,
  };
}

/** Like `createTable`, for rows that are all in memory. */
export async function writeTable(
  write: Write,
  headings: TerminalRow,
  rows: readonly TerminalRow[],
): Promise<void> {
  const table = createTable(write, headings);
  for (const row of rows) await table.add(row);
  await table.fixWidthsAndFlushRows();
}

function formatRow(row: TerminalRow, widths: readonly number[]): string {
  const cells = row.map((cell, at) => {
    const text = typeof cell === "string" ? cell : cell.right;
    const padding = " ".repeat(Math.max(0, (widths[at] ?? 0) - countCellCharacters(cell)));
    if (typeof cell !== "string") return padding + text;
    return at === row.length - 1 ? text : text + padding;
  });
  return `${cells.join(gap).trimEnd()}\n`;
}

function countCellCharacters(cell: TerminalRow[number]): number {
  return [...(typeof cell === "string" ? cell : cell.right)].length;
}
