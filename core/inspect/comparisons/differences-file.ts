import { pageKeyBytesFull } from "#core/engine/archive/contents-index/index.ts";
import type { RecordKind } from "#core/engine/archive/index.ts";
import type { DifferenceLine, DifferenceSection } from "#core/engine/archive/thread/index.ts";
import type { ArchiveStore } from "#core/engine/storage/index.ts";
import { parseTransientJson } from "#core/kernel/stored-json.ts";

/** How many lines are searched per page, so that a rare match doesn't block other requests. */
const scannedLinesMax = 50_000;

export type DifferenceQuery = {
  readonly kind: RecordKind;
  readonly matches: (line: DifferenceLine) => boolean;
  readonly limit: number;
  /** The start position in bytes within the section. Initially 0. */
  readonly from: number;
};
export type PositionedDifferenceLine = { readonly line: DifferenceLine; readonly at: number };
export type DifferencePage = {
  readonly found: readonly PositionedDifferenceLine[];
  /** The start of the next page, or null at the end. */
  readonly next: number | null;
  readonly ended: "end" | "limit" | "budget";
};

/** Reads the stored differences in their order, without loading all of them. */
export function createDifferencesReader(
  store: ArchiveStore,
  id: string,
  sections: readonly DifferenceSection[],
) {
  async function* readLines(
    kind: RecordKind,
    from: number,
  ): AsyncGenerator<PositionedDifferenceLine & { next: number }> {
    const section = sections.find((candidate) => candidate.kind === kind);
    if (section === undefined || section.from + from >= section.to) return;
    const source = await store.open(id, { start: section.from + from, end: section.to - 1 });
    let at = from;
    /** The pieces of a line without its end. They are joined once, because a line can have megabytes. */
    let partialLine: Buffer[] = [];
    for await (const piece of source as AsyncIterable<Buffer>) {
      partialLine.push(piece);
      if (!piece.includes(10)) continue;
      let rest = Buffer.concat(partialLine);
      for (let end = rest.indexOf(10); end >= 0; end = rest.indexOf(10)) {
        const next = at + end + 1;
        yield { line: parseTransientJson<DifferenceLine>(rest.toString("utf8", 0, end)), at, next };
        rest = rest.subarray(end + 1);
        at = next;
      }
      partialLine = [rest];
    }
  }

  return {
    async readPage({ kind, matches, limit, from }: DifferenceQuery): Promise<DifferencePage> {
      const matchingLines: PositionedDifferenceLine[] = [];
      let scannedLines = 0;
      let nameBytes = 0;
      for await (const { line, at, next } of readLines(kind, from)) {
        if (matchingLines.length === limit || nameBytes >= pageKeyBytesFull)
          return { found: matchingLines, next: at, ended: "limit" };
        if (matches(line)) {
          matchingLines.push({ line, at });
          nameBytes += line.id.length;
        }
        scannedLines += 1;
        if (scannedLines === scannedLinesMax) return { found: matchingLines, next, ended: "budget" };
      }
      return { found: matchingLines, next: null, ended: "end" };
    },
    streamLines: readLines,
    kinds: sections.map((section) => section.kind),
  };
}
