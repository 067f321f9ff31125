import { chmodSync, mkdirSync, readdirSync, statSync } from "node:fs";
import { hostname } from "node:os";
import path from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { makePrivateIfOwn } from "#core/kernel/files/owner.ts";
import { folderWith } from "#testing/fixtures/folder-fixture.ts";
import { makeTempFolder } from "#testing/leftovers.ts";
import { checkDataFolderPermissions, removeOldProgramCopies } from "./data-folder.ts";

it("leaves the programs of other instances that share the data folder", () => {
  const folder = makeTempFolder("snapkeep-programs-");
  const own = `.program-${hostname()}.${process.pid}.abcdef`;
  const alive = `.program-${hostname()}.${process.ppid}.abcdef`;
  const elsewhere = ".program-other.example.com.4000000.abcdef";
  const names = [own, alive, elsewhere, `.program-${hostname()}.4194305.abcdef`, "archives"];
  for (const name of names) mkdirSync(path.join(folder, name));
  removeOldProgramCopies(folder, path.join("/app", own), true);
  expect(readdirSync(folder).sort()).toEqual([own, alive, elsewhere, "archives"].sort());
  removeOldProgramCopies(folder, path.join("/app", own), false);
  expect(readdirSync(folder).sort()).toEqual([own, "archives"].sort());
});

it.each([true, false])("only the owner changes a mode, or is advised to (owner: %s)", (isOwner) => {
  const folder = folderWith({ "secret.key": "" });
  const file = path.join(folder, "secret.key");
  chmodSync(folder, 0o777);
  chmodSync(file, 0o660);
  const user = vi.spyOn(process, "geteuid").mockReturnValue(statSync(file).uid + (isOwner ? 0 : 1));
  onTestFinished(() => user.mockRestore());
  makePrivateIfOwn(file);
  expect(statSync(file).mode & 0o777).toBe(isOwner ? 0o600 : 0o660);
  expect(checkDataFolderPermissions(folder)).toContain(isOwner ? "Run: chmod" : "Only its owner");
});
