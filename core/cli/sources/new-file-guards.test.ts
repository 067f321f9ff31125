import { mkdirSync, readdirSync, renameSync, symlinkSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { folderWith } from "#testing/fixtures/folder-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { renameWithoutOverwrite } from "./new-file.ts";

const nothing = () => null;
const emptyFolder = (to: string) => mkdirSync(to);
const otherFile = (to: string) => renameSync(path.join(folderWith({ other: "" }), "other"), to);
const brokenLink = (to: string) => symlinkSync("nowhere", to);

// A folder can't have a hard link on any file system, so it stands for a file on exFAT.
it.each<[string, string, boolean, (to: string) => unknown]>([
  ["file", "is free", true, nothing],
  ["file", "is taken", false, otherFile],
  ["file", "is a broken link", false, brokenLink],
  ["folder", "is free", true, nothing],
  ["folder", "is taken", false, emptyFolder],
  ["folder", "is a broken link", false, brokenLink],
])("a %s is renamed if the name %s: %s", async (from, _, isRenamed, take) => {
  const top = folderWith({ file: "", "folder/inside": "" });
  const to = path.join(top, "name");
  take(to);
  expect(await refusal(renameWithoutOverwrite(path.join(top, from), to))).toMatch(
    isRenamed ? /^ok$/ : "already exists",
  );
  expect(readdirSync(top)).toContain("name");
  expect(readdirSync(top).includes(from)).toBe(!isRenamed);
});
