export type LineEnds = "LF" | "CRLF" | "mixed" | "none";

export function detectLineEndStyle(text: string): LineEnds {
  if (!text.includes("\r\n")) return text.includes("\n") ? "LF" : "none";
  return /(?<!\r)\n/.test(text) ? "mixed" : "CRLF";
}

/** Drops the CR of each line end, unless the line ends are mixed. Then it shows which lines have one. */
export function dropCarriageReturns(text: string): string {
  return detectLineEndStyle(text) === "CRLF" ? text.replaceAll("\r\n", "\n") : text;
}

/** The note about the line ends of one text, or of two that are compared. LF needs none. */
export function describeLineEnds(before: LineEnds, after: LineEnds): string | null {
  if (before === after || before === "none" || after === "none") {
    const lineEnds = after === "none" ? before : after;
    return lineEnds === "CRLF" || lineEnds === "mixed" ? `Line ends are ${lineEnds}.` : null;
  }
  return `Line ends change from ${before} to ${after}.`;
}
