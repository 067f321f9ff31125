import { describe, expect, it } from "vitest";
import { parseArguments, parseChoiceFlag, parseWholeNumberFlag, requirePositionals } from "./arguments.ts";
import { parseRecordTypeFlag } from "./contents/record-types.ts";
import { isSelectedDifference, parseDiffOptions } from "./diff/options.ts";
import { UsageError } from "./exit.ts";

const flags = {
  format: { type: "string" },
  reveal: { type: "boolean" },
  type: { type: "string", multiple: true },
} as const;

describe("arguments", () => {
  it("can mix flags and names in any order; `-` is a name, and `--` ends the flags", () => {
    const { values, positionals } = parseArguments(
      ["a", "--format=json", "-", "--type", "kv", "--type", "node", "--reveal", "--", "--b"],
      flags,
    );
    expect({ ...values }).toEqual({ format: "json", reveal: true, type: ["kv", "node"] });
    expect(positionals).toEqual(["a", "-", "--b"]);
  });

  it.each([
    [["--formt", "json"], "Unknown option '--formt'."],
    [["--format"], "Option '--format <value>' argument missing."],
    [["--reveal=yes"], "Option '--reveal' does not take an argument."],
    [["-x"], "Unknown option '-x'."],
  ])("%j are refused in one sentence", (args, sentence) => {
    expect(() => parseArguments(args, flags)).toThrow(new UsageError(sentence));
  });

  it("accept valid values for the flag", () => {
    expect(parseChoiceFlag("format", undefined, ["pretty", "json"], "pretty")).toBe("pretty");
    expect(() => parseChoiceFlag("format", "xml", ["pretty", "json"], "pretty")).toThrow(
      "Invalid value 'xml' for --format. Use pretty, json.",
    );
    expect([parseWholeNumberFlag("n", "0"), parseWholeNumberFlag("n", undefined)]).toEqual([0, undefined]);
    for (const wrong of ["-1", "1.5", "", "1e3", "99999999"]) {
      expect(() => parseWholeNumberFlag("n", wrong)).toThrow(UsageError);
    }
    expect(() => requirePositionals([], 1, 1, "one FILE")).toThrow("Missing argument. Expected one FILE.");
    expect(() => requirePositionals(["a", "b"], 1, 1, "one FILE")).toThrow(
      "Too many arguments. Expected one FILE.",
    );
  });
});

describe("a kind of record", () => {
  it.each([
    ["kv", "kv"],
    ["keys", "kv"],
    ["services", "service"],
    ["tokens", "acl-token"],
    ["ACL-Tokens", "acl-token"],
    ["policies", "acl-policy"],
    ["acl-policy", "acl-policy"],
    ["roles", "acl-role"],
    ["config-entries", "config-entry"],
    ["queries", "prepared-query"],
    ["prepared-queries", "prepared-query"],
    ["indexes", "index"],
    ["chunking-state", "chunking-state"],
  ])("%s is %s", (name, kind) => {
    expect(parseRecordTypeFlag("type", name)).toBe(kind);
  });

  it.each(["secrets", "", "s", "constructor", "__proto__"])("%j is rejected", (name) => {
    expect(() => parseRecordTypeFlag("type", name)).toThrow(UsageError);
  });
});

describe("the arguments of a comparison", () => {
  const key = (text: string) =>
    ({ kind: "kv", key: Buffer.from(text) }) as unknown as Parameters<typeof isSelectedDifference>[1];
  const token = { kind: "acl-token" } as unknown as Parameters<typeof isSelectedDifference>[1];

  it("limits it to kinds, or to keys below a prefix", () => {
    const all = parseDiffOptions(["a", "b"]);
    expect([isSelectedDifference(all, key("x")), isSelectedDifference(all, token)]).toEqual([true, true]);
    const tokens = parseDiffOptions(["a", "b", "--type", "tokens"]);
    expect([isSelectedDifference(tokens, key("x")), isSelectedDifference(tokens, token)]).toEqual([
      false,
      true,
    ]);
    const prefix = parseDiffOptions(["a", "b", "--prefix", "app/"]);
    const wanted = [key("app/x"), key("app"), key("app/"), token].map((each) =>
      isSelectedDifference(prefix, each),
    );
    expect(wanted).toEqual([true, false, true, false]);
  });

  it.each([
    [["a"], "two files"],
    [["-", "-"], "Only one of A and B can be stdin"],
    [["a", "b", "--reveal"], "--reveal requires --values"],
    [["a", "b", "--prefix", "x", "--type", "tokens"], "--prefix only works for keys"],
  ])("is refused where %j makes no sense", (args, sentence) => {
    expect(() => parseDiffOptions(args)).toThrow(sentence);
  });
});
