import { describe, expect, it } from "vitest";
import {
  countHiddenLinesBefore,
  cutMiddle,
  foldUnchangedLines,
  limitHunkLines,
  type TextDiffLine,
  toSideBySideRows,
} from "./text-diff-rows.ts";

const createEqualLine = (before: number, after: number): TextDiffLine => line("same", before, after);
const removed = (before: number): TextDiffLine => line("removed", before, null);
const added = (after: number): TextDiffLine => line("added", null, after);

function line(kind: TextDiffLine["kind"], beforeLine: number | null, afterLine: number | null): TextDiffLine {
  return { kind, beforeLine, afterLine, parts: [{ text: "x", marked: false }] };
}

const numbers = (lines: TextDiffLine[]) =>
  toSideBySideRows(lines).map(({ before, after }) => [before?.beforeLine ?? null, after?.afterLine ?? null]);

describe("the two columns", () => {
  it("put removed lines beside the added ones that follow", () => {
    const lines = [createEqualLine(1, 1), removed(2), removed(3), added(2), createEqualLine(4, 3), added(4)];
    expect(numbers(lines)).toEqual([
      [1, 1],
      [2, 2],
      [3, null],
      [4, 3],
      [null, 4],
    ]);
  });

  it("begin a new run where removed lines follow added ones", () => {
    expect(numbers([added(1), removed(1), added(2)])).toEqual([
      [null, 1],
      [1, 2],
    ]);
  });
});

describe("the lines that are left out", () => {
  it("are those before the first and between two hunks", () => {
    const first = { lines: [createEqualLine(8, 8), removed(9), added(9)] };
    const second = { lines: [createEqualLine(30, 30), added(31)] };
    expect(countHiddenLinesBefore(first, undefined)).toBe(7);
    expect(countHiddenLinesBefore(second, first)).toBe(20);
  });

  it("are none where a text is only on one side", () => {
    expect(countHiddenLinesBefore({ lines: [added(1)] }, undefined)).toBe(0);
  });
});

describe("long texts", () => {
  it("are limited by the number of lines in all hunks", () => {
    const hunks = [
      { lines: [createEqualLine(1, 1), createEqualLine(2, 2)] },
      { lines: [createEqualLine(9, 9), createEqualLine(10, 10)] },
    ];
    expect(limitHunkLines(hunks, 3).map(({ lines }) => lines.length)).toEqual([2, 1]);
    expect(limitHunkLines(hunks, 2).map(({ lines }) => lines.length)).toEqual([2]);
  });

  it("are folded to the lines around each change", () => {
    const lines = [
      createEqualLine(1, 1),
      createEqualLine(2, 2),
      removed(3),
      createEqualLine(4, 3),
      createEqualLine(5, 4),
      createEqualLine(6, 5),
      added(6),
    ];
    expect(foldUnchangedLines({ lines }, 1)).toEqual([
      { lines: lines.slice(1, 4) },
      { lines: lines.slice(5) },
    ]);
    expect(foldUnchangedLines({ lines }, 1, [{ first: 4, count: 1 }])).toEqual([{ lines: lines.slice(1) }]);
  });

  it("lose the middle of a line, and say how much", () => {
    expect(cutMiddle("a🦊cdefg", 2)).toEqual({ head: "a🦊", hidden: 3, tail: "fg" });
    expect(cutMiddle("abcd", 2)).toEqual({ head: "abcd", hidden: 0, tail: "" });
  });
});
