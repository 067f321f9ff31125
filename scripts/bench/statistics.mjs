export function median(numbers) {
  if (numbers.length === 0) return Number.NaN;
  const sorted = [...numbers].sort((a, b) => a - b);
  const half = Math.floor(sorted.length / 2);
  return sorted.length % 2 === 1 ? sorted[half] : (sorted[half - 1] + sorted[half]) / 2;
}

/** "3.21 s", or "3.21 s (3.10-3.90)" of several. */
export function formatSeconds(allMs) {
  const seconds = allMs.map((ms) => ms / 1_000);
  const range = `${Math.min(...seconds).toFixed(2)}-${Math.max(...seconds).toFixed(2)}`;
  return `${median(seconds).toFixed(2)} s${seconds.length > 1 ? ` (${range})` : ""}`;
}

/**
 * Compares each of our runs with the neighboring run of the alternative, because the load of the host changes. The
 * result is the median of these ratios, with their range as a measure of certainty.
 */
export function compare(ours, rival) {
  const ratios = ours.map((value, run) => value / rival[run]);
  return { ratio: median(ratios), low: Math.min(...ratios), high: Math.max(...ratios) };
}

/** The line of a figure: its name, both sides, the ratio of the times and its target, if it has one. */
export function toFigure({ name, ours, against, rival, target = Number.POSITIVE_INFINITY, note = "" }) {
  const { ratio, low, high } = compare(ours, rival);
  return {
    name,
    cells: [
      name,
      formatSeconds(ours),
      `${against} ${formatSeconds(rival)}`,
      `${ratio.toFixed(2)} (${low.toFixed(2)}-${high.toFixed(2)})`,
      ...(Number.isFinite(target) ? [`≤ ${target.toFixed(2)}`, ratio <= target ? "pass" : "miss"] : ["", ""]),
    ],
    isMet: ratio <= target,
    note,
  };
}

/** Lines of a table in Markdown, which also reads well on a terminal. */
export function toTable(head, rows) {
  const all = [head, ...rows];
  const widths = head.map((_, column) => Math.max(...all.map((row) => row[column].length)));
  const line = (row) => `| ${row.map((cell, column) => cell.padEnd(widths[column])).join(" | ")} |`;
  return [line(head), `|${widths.map((width) => "-".repeat(width + 2)).join("|")}|`, ...rows.map(line)];
}
