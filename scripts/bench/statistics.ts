// @ts-nocheck
export function computeMedian(numbers) {
  if (numbers.length === 0) return Number.NaN;
  const sorted = [...numbers].sort((a, b) => a - b);
  const half = Math.floor(sorted.length / 2);
  return sorted.length % 2 === 1 ? sorted[half] : (sorted[half - 1] + sorted[half]) / 2;
}

/** "3.21 s", or "3.21 s (3.10-3.90)" of several. */
export function formatSeconds(allMs) {
  const seconds = allMs.map((ms) => ms / 1_000);
  const range = `${Math.min(...seconds).toFixed(2)}-${Math.max(...seconds).toFixed(2)}`;
  return `${computeMedian(seconds).toFixed(2)} s${seconds.length > 1 ? ` (${range})` : ""}`;
}

/**
 * Compares each of our runs with the neighboring run of the alternative, because the load of the host changes. The
 * result is the median of these ratios, with their range as a measure of certainty.
 */
export function compare(ours, rival) {
  const ratios = ours.map((value, run) => value / rival[run]);
  return { ratio: computeMedian(ratios), low: Math.min(...ratios), high: Math.max(...ratios) };
}

/**
 * One row of the result's table.
 *
 * @param {{ name: string, ours: string, rival?: string, ratio?: string, target?: { text: string, isMet: boolean } | null, note?: string }} figure
 */
export function toRow({ name, ours, rival = "", ratio = "", target = null, note = "" }) {
  const outcome = target === null ? ["", ""] : [target.text, target.isMet ? "pass" : "miss"];
  return { name, cells: [name, ours, rival, ratio, ...outcome], note };
}

/** The row of a comparison: the times of both sides, their ratio and its target, if it has one. */
export function toFigure({ name, ours, against, rival, target = Number.POSITIVE_INFINITY, note = "" }) {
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
export function toTable(head, rows) {
  const allRows = [head, ...rows];
  const widths = head.map((_, column) => Math.max(...allRows.map((row) => row[column].length)));
  const formatLine = (row) => `| ${row.map((cell, column) => cell.padEnd(widths[column])).join(" | ")} |`;
  return [
    formatLine(head),
    `|${widths.map((width) => "-".repeat(width + 2)).join("|")}|`,
    ...rows.map(formatLine),
  ];
}
