import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { ContentsQueryError } from "./errors.ts";
import { parseGlob } from "./glob.ts";

const matches = (pattern: string, text: string) => {
  const bytes = Buffer.from(`before${text}after`);
  return parseGlob(pattern).matches(bytes, 6, bytes.length - 5);
};

describe("a glob", () => {
  it("matches the same texts as the equivalent regular expression", async () => {
    const piece = fc.constantFrom("*", "?", "a", "b", "/", "ü", "aa");
    const letters = fc.array(fc.constantFrom("a", "b", "/", "ü"), { maxLength: 8 });
    await fc.assert(
      fc.property(fc.array(piece, { maxLength: 7 }), letters, (pieces, text) => {
        const source = pieces.map((one) => (one === "*" ? ".*" : one === "?" ? "." : one)).join("");
        const isPrefix = !source.includes(".");
        const wanted = new RegExp(`^${source}${isPrefix ? "" : "$"}`, "su").test(text.join(""));
        expect(matches(pieces.join(""), text.join(""))).toBe(wanted);
      }),
      { numRuns: 3000 },
    );
  });

  it("treats a wildcard or backslash after a backslash literally", () => {
    expect(matches("a\\*", "a*b")).toBe(true);
    expect(matches("a\\*", "aab")).toBe(false);
    expect(matches("\\\\*", "\\x")).toBe(true);
    expect(parseGlob("a\\?b*").head.toString()).toBe("a?b");
  });

  it("treats any other backslash as text", () => {
    expect(matches("win\\path", "win\\path")).toBe(true);
    expect(matches("*\\pa?h", "win\\path")).toBe(true);
    expect(matches("win\\path", "winpath")).toBe(false);
  });

  it("rejects long patterns, and is fast for near matches", () => {
    expect(() => parseGlob("a".repeat(513))).toThrow(ContentsQueryError);
    const started = process.cpuUsage();
    expect(matches(`${"*a".repeat(200)}b`, "a".repeat(10_000))).toBe(false);
    const { user, system } = process.cpuUsage(started);
    expect((user + system) / 1_000).toBeLessThan(5_000);
  });
});
