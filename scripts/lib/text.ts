export function takeLastLines(text: string, count: number): string {
  return text.trimEnd().split("\n").slice(-count).join("\n");
}

export function takeFirstLines(text: string, count: number): string {
  const lines = text.trim().split("\n");
  return lines.length <= count
    ? lines.join("\n")
    : [...lines.slice(0, count), `… ${lines.length - count} more lines`].join("\n");
}

/** The start and end of a long output, because tools report errors at either. */
export function takeBothEnds(text: string, head: number, tail: number): string {
  const lines = text.trim().split("\n");
  if (lines.length <= head + tail) return lines.join("\n");
  const left = lines.length - head - tail;
  return [...lines.slice(0, head), `… ${left} lines left out …`, ...lines.slice(-tail)].join("\n");
}
