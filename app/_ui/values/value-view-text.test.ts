import { describe, expect, it } from "vitest";
import { markInvisibleCharacters, markInvisibleCharactersInLine } from "./invisible-characters.ts";
import { decodeUtf8Lossy, formatHexLine, fromBase64, indentJson, toSafeFileName } from "./value-view-text.ts";

describe("JSON", () => {
  it("is indented", () => {
    expect(indentJson('{"a":[1,2,{"b":null}],"c":"x"}')).toBe(
      JSON.stringify({ a: [1, 2, { b: null }], c: "x" }, null, 2),
    );
    expect(indentJson(" [ ] ")).toBe("[]");
    expect(indentJson('{"a":{},"b":[]}')).toBe(JSON.stringify({ a: {}, b: [] }, null, 2));
  });

  it("keeps every digit, every name and every white space inside of strings", () => {
    expect(indentJson("12345678901234567890.10")).toBe("12345678901234567890.10");
    expect(indentJson('{"a":1,"a":2}')).toBe('{\n  "a": 1,\n  "a": 2\n}');
    expect(indentJson('"{ [ , : \\" \\\\"')).toBe('"{ [ , : \\" \\\\"');
  });

  it("supports a megabyte and a thousand nested lists", () => {
    const long = JSON.stringify(Array.from({ length: 50_000 }, (_, index) => ({ at: index, text: "x y" })));
    expect(indentJson(long)).toBe(JSON.stringify(JSON.parse(long), null, 2));
    expect(indentJson("[".repeat(5_000) + "]".repeat(5_000)).length).toBeLessThan(3_000_000);
  });
});

describe("text", () => {
  it("shows invisible characters", () => {
    expect(markInvisibleCharacters("a\0b\tc\nd\x7f\u202e\u0085")).toBe("a␀b␉c␊d␡[U+202E][U+0085]");
    expect(markInvisibleCharactersInLine("a\tb\x1b[31m")).toBe("a\tb␛[31m");
    expect(markInvisibleCharacters("größe 🦊 <b>")).toBe("größe 🦊 <b>");
  });

  it("accepts invalid UTF-8", () => {
    expect(decodeUtf8Lossy(fromBase64("/2E="))).toBe("\ufffda");
  });
});

it("bytes are shown in rows of hex", () => {
  const bytes = new Uint8Array([0x7b, 0x22, 0xff, 0x00]);
  expect(formatHexLine(bytes, 0, 8)).toBe('000000  7b 22 ff 00              {"··');
  expect(formatHexLine(new Uint8Array(20), 16, 16)).toBe(`000010  00 00 00 00${" ".repeat(39)}····`);
});

it("the file name for a key's value has no path and no control characters", () => {
  expect(toSafeFileName("app/config.json")).toBe("config.json");
  expect(toSafeFileName("a/../..")).toBe("_");
  expect(toSafeFileName("..\\x\0\u202egpj.exe")).toBe("x__gpj.exe");
  expect(toSafeFileName("")).toBe("value");
  expect(toSafeFileName("folder/")).toBe("folder");
});
