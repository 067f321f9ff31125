import { describe, expect, it } from "vitest";
import { ancestorsOf, opensOf } from "./key-path.ts";

const id = (bytes: string | number[]) => Buffer.from(bytes as string).toString("base64url");

describe("the folders above a key", () => {
  it("follow from its bytes, outermost first", () => {
    expect(ancestorsOf(id("a/b/c"))).toEqual([id("a/"), id("a/b/")]);
    expect(ancestorsOf(id("a/b/"))).toEqual([id("a/")]);
    expect(opensOf(id("a/b/"))).toEqual([id("a/"), id("a/b/")]);
    expect(ancestorsOf(id("top"))).toEqual([]);
    expect(opensOf("")).toEqual([]);
  });

  it("are found despite double slashes and invalid UTF-8", () => {
    expect(ancestorsOf(id("/a//b"))).toEqual([id("/"), id("/a/"), id("/a//")]);
    expect(ancestorsOf(id([0xff, 0x2f, 0xfe]))).toEqual([id([0xff, 0x2f])]);
  });

  it("are empty for an invalid key ID", () => {
    expect(ancestorsOf("%%%")).toEqual([]);
  });
});

it("opens at most 64 of a key's folders", () => {
  expect(ancestorsOf(Buffer.from("d/".repeat(60_000)).toString("base64url"))).toHaveLength(64);
});
