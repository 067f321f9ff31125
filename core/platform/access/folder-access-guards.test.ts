import { expect, it } from "vitest";
import type { Grant } from "#core/kernel/operations/permission.ts";
import { listOwnFolders } from "./folder-access.ts";

const dc = { clusterId: "c-1", datacenter: "dc1" };
const toGrants = (...folders: string[]): Grant[] =>
  folders.map((folder) => ({ role: "folder", ...dc, folder }));
const token = { kind: "token", tokenId: "k-1", name: "api:ci", role: "folder", makerId: "u-1" } as const;

it.each<[string, Grant[], string[]]>([
  ["has both", toGrants("a/", "b/"), ["a/", "b/"]],
  ["is a restorer", [{ role: "restorer", clusterId: null, datacenter: null }], ["a/", "b/"]],
  ["has lost one", toGrants("b/"), ["b/"]],
  ["only has a subfolder", toGrants("a/x/"), ["a/x/"]],
  ["can only view one", [{ role: "viewer", ...dc }, ...toGrants("b/")], ["b/"]],
  ["has them in another datacenter", [{ role: "folder", ...dc, datacenter: "dc2", folder: "a/" }], []],
])("a token has the right folders if its creator %s", (_, within, folders) => {
  expect(listOwnFolders({ ...token, grants: toGrants("a/", "b/"), within }, dc)).toEqual(folders);
});
