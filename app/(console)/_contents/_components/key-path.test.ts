import { describe, expect, it } from "vitest";
import { listAncestorFolderIds, listFoldersToOpen } from "./key-path.ts";

const id = (bytes: string | number[]) => Buffer.from(bytes as string).toString("base64url");

describe("the folders above a key", () => {
  it("follow from its bytes, outermost first", () => {
    expect(listAncestorFolderIds(id("a/b/c"))).toEqual([id("a/"), id("a/b/")]);
    expect(listAncestorFolderIds(id("a/b/"))).toEqual([id("a/")]);
    expect(listFoldersToOpen(id("a/b/"))).toEqual([id("a/"), id("a/b/")]);
    expect(listAncestorFolderIds(id("top"))).toEqual([]);
    expect(listFoldersToOpen("")).toEqual([]);
  });

  it("are found despite double slashes and invalid UTF-8", () => {
    expect(listAncestorFolderIds(id("/a//b"))).toEqual([id("/"), id("/a/"), id("/a//")]);
    expect(listAncestorFolderIds(id([0xff, 0x2f, 0xfe]))).toEqual([id([0xff, 0x2f])]);
  });

  it("are empty for an invalid key ID", () => {
    expect(listAncestorFolderIds("%%%")).toEqual([]);
  });
});

it("opens at most 64 of a key's folders", () => {
  expect(listAncestorFolderIds(Buffer.from("d/".repeat(60_000)).toString("base64url"))).toHaveLength(64);
});
