import { expect, it } from "vitest";
import type { DifferenceLine } from "#core/engine/archive/thread/index.ts";
import type { DifferenceGroup, DifferenceSelection, LeftOutReason } from "./contract.ts";
import { createFolders } from "./folders.ts";
import { whyLeftOut } from "./left-out.ts";
import { selectFrom } from "./select.ts";

const side = { offset: 0, bytes: 1, modifyIndex: 1 };
const keyId = (key: string) => Buffer.from(key).toString("base64url");
const changedKey: DifferenceLine = {
  kind: "kv",
  typeName: "",
  id: keyId("app/url"),
  ns: "",
  change: "changed",
  churn: false,
  parts: ["value"],
  before: side,
  after: side,
};
const owners = { vaults: ["safe/"], issuedTokens: new Set(["issued"]), sessionQueries: new Set(["bound"]) };

it.each<[string, LeftOutReason | null, Partial<DifferenceLine>]>([
  ["a changed key", null, {}],
  ["a key that was locked", "locks", { before: { ...side, session: "s" } }],
  ["a key that is locked", "locks", { after: { ...side, session: "s" } }],
  ["a released lock", "locks", { after: { ...side, flags: "3304740253564472344" } }],
  ["a key that was locked in between", "locks", { parts: ["lockIndex"] }],
  ["a key of Vault", "vault", { id: keyId("safe/logical/1") }],
  ["a key beside Vault", null, { id: keyId("safety/1") }],
  ["a key of another namespace", "unsupported", { ns: "default/team" }],
  ["a service", "catalog", { kind: "service" }],
  ["a token", null, { kind: "acl-token" }],
  ["an issued token", "issuedTokens", { kind: "acl-token", id: "issued" }],
  ["an added token", "added", { kind: "acl-token", change: "added" }],
  ["a query of a session", "locks", { kind: "prepared-query", id: "bound" }],
  ["an added config entry", null, { kind: "config-entry", change: "added" }],
  ["an entry of another namespace", "unsupported", { kind: "config-entry", id: "[team] mesh/mesh" }],
  ["Consul's own entry", "unsupported", { kind: "config-entry", id: "bound-api-gateway/a" }],
  ["a migrated entry", "unsupported", { kind: "config-entry", byConsul: { act: "migrated", text: "" } }],
  ["the primary's entry", "replicated", { kind: "config-entry", byConsul: { act: "replicated", text: "" } }],
  ["a CA root", "unsupported", { kind: "ca-root" }],
])("the reason to leave out %s is %s", (_, reason, more) => {
  expect(whyLeftOut({ ...changedKey, ...more }, owners)).toBe(reason);
});

const group = (id: number, action: DifferenceGroup["action"], items: number[]): DifferenceGroup => ({
  id,
  action,
  kind: "kv",
  title: "app/",
  removed: 0,
  changed: 0,
  added: 0,
  items: items.map((item) => ({ id: item, label: "" })),
});
const list = { groups: [group(0, "restore", [1, 2]), group(1, "delete", [3])], leftOut: [] };

it.each<[string, DifferenceSelection, boolean, number[] | string]>([
  ["deletes nothing by default", {}, true, [1, 2]],
  ["deletes a named group", { groups: [1] }, true, [3]],
  ["isn't everything if it is empty", { groups: [] }, true, []],
  ["has only the named items", { items: [2] }, true, [2]],
  ["leaves out exceptions", { except: [2] }, true, [1]],
  ["restores into another datacenter", {}, false, [1, 2]],
  ["deletes no group there", { groups: [1] }, false, "both sides"],
  ["deletes no item there", { items: [3] }, false, "both sides"],
  ["can't have an unlisted item, which approvals wouldn't see", { items: [4] }, true, "doesn't list"],
  ["can't have an unknown group", { groups: [2] }, true, "doesn't list"],
])("a selection %s", (_, input, isOwnDatacenter, expected) => {
  const select = () => {
    const { isSelected } = selectFrom(list, input, isOwnDatacenter);
    return list.groups.flatMap(({ id, items }) =>
      items.map((item) => item.id).filter((item) => isSelected(id, item)),
    );
  };
  if (typeof expected === "string") expect(select).toThrow(expected);
  else expect(select()).toEqual(expected);
});

it("keeps the list short if each key has its own folder", () => {
  const keys = Array.from({ length: 1_000 }, (_, n) => [`jobs/${n}/state`, `${n}/state`]).flat();
  const folders = createFolders();
  for (const key of keys) folders.take(key);
  expect(new Set(keys.map(folders.titleOf)).size).toBe(101);
});
