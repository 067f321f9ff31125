import { pageKeyBytesFull } from "#core/engine/archive/contents-index/index.ts";
import type { RecordKind } from "#core/engine/archive/index.ts";
import type { DifferenceLine, DifferenceSection } from "#core/engine/archive/thread/index.ts";
import type { ArchiveStore } from "#core/engine/storage/index.ts";
import { parseTransientJson } from "#core/kernel/stored-json.ts";

/** How many lines are searched per page, so that a rare match doesn't block other requests. */
const scannedLinesMax = 50_000;
/** On each side of a key, this is about 400 lines. */
const neighborBytes = 128 * 1024;

type DifferenceQuery = {
  readonly kind: RecordKind;
  readonly matches: (line: DifferenceLine) => boolean;
  readonly limit: number;
  /** The start position in bytes within the section. Initially 0. */
  readonly from: number;
};
type PositionedDifferenceLine = { readonly line: DifferenceLine; readonly at: number };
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

  /** Searches the text, because parsing each line takes far longer. */
  async function findKeyPosition(section: DifferenceSection, keyId: string): Promise<number | null> {
    const idField = `"id":${JSON.stringify(keyId)},`;
    let position: number | null = null;
    let text = "";
    let textEnd = section.from;
    const source = await store.open(id, { start: section.from, end: section.to - 1 });
    for await (const piece of source as AsyncIterable<Buffer>) {
      text = text.slice(-idField.length) + piece.toString("latin1");
      textEnd += piece.length;
      if (/"ns":"[^"]/.test(text)) return null;
      const at = text.indexOf(idField);
      if (at >= 0) position = textEnd - text.length + at;
    }
    return position;
  }

  return {
    /**
     * The line of a key with the lines before and after it. Empty if the key doesn't differ, or if any differing key
     * has a namespace: the ID can then mean several keys.
     */
    async readLinesAroundKey(keyId: string): Promise<DifferenceLine[]> {
      const section = sections.find(({ kind }) => kind === "kv");
      const position = section === undefined ? null : await findKeyPosition(section, keyId);
      if (section === undefined || position === null) return [];
      const start = Math.max(section.from, position - neighborBytes);
      const end = Math.min(section.to, position + neighborBytes) - 1;
      const pieces = Buffer.from(await store.read(id, { start, end }))
        .toString("utf8")
        .split("\n");
      const wholeLines = pieces.slice(start === section.from ? 0 : 1, -1);
      return wholeLines.map((line) => parseTransientJson<DifferenceLine>(line));
    },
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
    readLines,
    kinds: sections.map((section) => section.kind),
  };
}
