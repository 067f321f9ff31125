import { expect, it } from "vitest";
import { describeVaultOverlap } from "./vault-note.ts";

const vaults = ["vault/", "teams/a/safe/"];

it.each<[string, string[] | null]>([
  ["vault/", vaults],
  ["/vault/logical/", vaults],
  ["teams/", vaults],
  ["app/", [""]],
  ["app/", null],
])("the download of %s mentions Vault if its storages are %j", (folder, paths) => {
  expect(describeVaultOverlap(folder, paths)).toMatch(/stop Vault before/i);
});

it.each<[string, string[]]>([
  ["vault/", []],
  ["vault-agent/", vaults],
  ["teams/b/", vaults],
])("the download of %s doesn't mention Vault if its storages are %j", (folder, paths) => {
  expect(describeVaultOverlap(folder, paths)).toBeNull();
});
