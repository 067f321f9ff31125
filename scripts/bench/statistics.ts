export type BenchFigure = { name: string; cells: string[]; note: string };
type Cells = {
  name: string;
  ours: string;
  rival?: string;
  ratio?: string;
  target?: { text: string; isMet: boolean } | null;
  note?: string;
};
export type TimeComparison = {
  name: string;
  ours: number[];
  against: string;
  rival: number[];
  target?: number;
  note?: string;
};

export function computeMedian(numbers: number[]): number {
  if (numbers.length === 0) return Number.NaN;
  const sorted = [...numbers].sort((a, b) => a - b);
  const middle = sorted.slice(Math.ceil(sorted.length / 2) - 1, Math.floor(sorted.length / 2) + 1);
  return middle.reduce((sum, number) => sum + number) / middle.length;
}

/** "3.21 s", or "3.21 s (3.10-3.90)" of several. */
export function formatSeconds(allMs: number[]): string {
  const seconds = allMs.map((ms) => ms / 1_000);
  const range = `${Math.min(...seconds).toFixed(2)}-${Math.max(...seconds).toFixed(2)}`;
  return `${computeMedian(seconds).toFixed(2)} s${seconds.length > 1 ? ` (${range})` : ""}`;
}

/**
 * Compares each of our runs with the neighboring run of the alternative, because the load of the host changes. The
 * result is the median of these ratios, with their range as a measure of certainty.
 */
export function compare(ours: number[], rival: number[]): { ratio: number; low: number; high: number } {
  const ratios = ours.map((value, run) => value / (rival[run] ?? Number.NaN));
  return { ratio: computeMedian(ratios), low: Math.min(...ratios), high: Math.max(...ratios) };
}

/** One row of the result's table. */
export function toRow({ name, ours, rival = "", ratio = "", target = null, note = "" }: Cells): BenchFigure {
  const outcome = target === null ? ["", ""] : [target.text, target.isMet ? "pass" : "miss"];
  return { name, cells: [name, ours, rival, ratio, ...outcome], note };
}

/** The row of a comparison: the times of both sides, their ratio and its target, if it has one. */
export function toFigure({
  name,
  ours,
  against,
  rival,
  target = Number.POSITIVE_INFINITY,
  note = "",
}: TimeComparison): BenchFigure {
  const { ratio, low, high } = compare(ours, rival);
  return toRow({
    name,
    ours: formatSeconds(ours),
    rival: `${against} ${formatSeconds(rival)}`,
    ratio: `${ratio.toFixed(2)} (${low.toFixed(2)}-${high.toFixed(2)})`,
    target: Number.isFinite(target) ? { text: `≤ ${target.toFixed(2)}`, isMet: ratio <= target } : null,
    note,
  });
}

/** Lines of a table in Markdown, which also reads well on a terminal. */
export function toTable(head: string[], rows: string[][]): string[] {
  const allRows = [head, ...rows];
  const widths = head.map((_, column) => Math.max(...allRows.map((row) => row[column]?.length ?? 0)));
  const formatLine = (row: string[]) =>
    `| ${row.map((cell, column) => cell.padEnd(widths[column] ?? 0)).join(" | ")} |`;
  return [
    formatLine(head),
    `|${widths.map((width) => "-".repeat(width + 2)).join("|")}|`,
    ...rows.map(formatLine),
  ];
}
