import { expect, it } from "vitest";
import { createPlanChangesTally } from "./plan-changes.ts";

const toKeyId = (name: string) => Buffer.from(name).toString("base64url");

it.each([
  [["shop/größe"], "shop/größe", 0],
  [["shop/cart/a", "shop/cart/ab"], "shop/cart/", 0],
  [["shop/cart/", "shop/cart/a", "shop/carts"], "shop/", 0],
  [["shop/a", "shops/a", "über/a", "über/b"], "shop/", 2],
  [["motd", "über/a"], "über/", 1],
  [["a", "b"], "", 0],
  [[], "", 0],
])("the keys %j are in %j and %i more", (names, path, otherPaths) => {
  const tally = createPlanChangesTally();
  for (const name of names) tally.add({ kind: "kv", id: toKeyId(name), action: "update" });
  expect(tally.summarize()).toMatchObject({ restoredKeys: names.length, path, otherPaths });
});

it("unchanged items don't count, deletions count apart, and only a single record type is named", () => {
  const tally = createPlanChangesTally();
  tally.add({ kind: "kv", id: toKeyId("other/a"), action: "unchanged" });
  tally.add({ kind: "acl-role", id: "role", action: "unchanged" });
  tally.add({ kind: "kv", id: toKeyId("shop/a"), action: "delete" });
  tally.add({ kind: "acl-policy", id: "policy", action: "create" });
  const changes = {
    restoredKeys: 0,
    deletedKeys: 1,
    recordKind: "acl-policy",
    path: "shop/a",
    otherPaths: 0,
  };
  expect(tally.summarize()).toEqual(changes);
  tally.add({ kind: "acl-role", id: "role", action: "create" });
  expect(tally.summarize().recordKind).toBeNull();
});
