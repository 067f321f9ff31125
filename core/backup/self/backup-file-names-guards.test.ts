import { mkdirSync, writeFileSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { folderWith } from "#testing/fixtures/folder-fixture.ts";
import { listCompleteFiles } from "./backup-file-names.ts";

it.each([
  ["file", "s.snap", true],
  ["file", "s.snap.partial", false],
  ["folder", "s.snap", false],
])("a backup counts the %s %s as a complete file: %s", async (kind, name, isWhole) => {
  const folder = folderWith({});
  if (kind === "folder") mkdirSync(path.join(folder, name));
  else writeFileSync(path.join(folder, name), "an archive");
  expect(await listCompleteFiles(folder)).toEqual(isWhole ? [name] : []);
});
