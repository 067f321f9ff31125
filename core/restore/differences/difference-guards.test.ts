import { expect, it } from "vitest";
import { findRecordOwner, type RecordFields } from "#core/engine/archive/index.ts";
import type { DifferenceLine } from "#core/engine/archive/thread/index.ts";
import type { ChangeLookup } from "./change-lookup.ts";
import type { DifferenceGroup, DifferenceSelection, LeftOutReason } from "./contract.ts";
import { createLaterChangesFocus, isPreselected } from "./focus.ts";
import { createFolderGrouper } from "./folders.ts";
import { findLeftOutReason } from "./left-out.ts";
import { createItemBitmap, encodeItemBitmap, listItemIds } from "./names.ts";
import type { RecordFacts } from "./record-facts.ts";
import { collectSelectedDifferences, resolveDifferenceSelection } from "./select.ts";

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

it.each<[string, LeftOutReason | null, Partial<DifferenceLine> & { fields?: RecordFields }]>([
  ["a changed key", null, {}],
  ["a key that was locked", "locks", { before: { ...side, session: "s" } }],
  ["a key that is locked", "locks", { after: { ...side, session: "s" } }],
  ["a released lock", "locks", { after: { ...side, flags: "3304740253564472344", lockIndex: 1 } }],
  ["a key that only has the flag of a lock", null, { after: { ...side, flags: "3304740253564472344" } }],
  ["a key that was locked in between", "locks", { parts: ["lockIndex"] }],
  ["a key of Vault", "vault", { id: keyId("safe/logical/1") }],
  ["a key beside Vault", null, { id: keyId("safety/1") }],
  ["a key of another namespace", "unsupported", { ns: "default/team" }],
  ["a service", "catalog", { kind: "service" }],
  ["a token", null, { kind: "acl-token" }],
  [
    "an issued token",
    "issuedTokens",
    { kind: "acl-token", fields: { Description: "Vault app token 1798512000123456789" } },
  ],
  ["a token of a login", "issuedTokens", { kind: "acl-token", fields: { AuthMethod: "k8s" } }],
  ["the token of a Vault server", null, { kind: "acl-token", fields: { Description: "Vault server 1" } }],
  ["an added token", "added", { kind: "acl-token", change: "added" }],
  ["a query of a session", "locks", { kind: "prepared-query", fields: { Session: "s" } }],
  ["an added config entry", null, { kind: "config-entry", change: "added" }],
  ["an entry of another namespace", "unsupported", { kind: "config-entry", id: "[team] mesh/mesh" }],
  ["Consul's own entry", "unsupported", { kind: "config-entry", id: "bound-api-gateway/a" }],
  ["a migrated entry", "unsupported", { kind: "config-entry", byConsul: { act: "migrated", text: "" } }],
  ["the primary's entry", "replicated", { kind: "config-entry", byConsul: { act: "replicated", text: "" } }],
  ["a CA root", "unsupported", { kind: "ca-root" }],
])("the reason to leave out %s is %s", (_, reason, { fields = {}, ...more }) => {
  const line = { ...changedKey, ...more };
  const owner = line.kind === "kv" ? null : findRecordOwner({ kind: line.kind, identity: line.id, fields });
  expect(findLeftOutReason(line, { vaults: ["safe/"], owner })).toBe(reason);
});

const later = new Map<string, ReturnType<ChangeLookup>>([
  [keyId("app/password"), "changed"],
  [keyId("web/url"), "changed"],
  [keyId("app/new"), "added"],
  ["newer-query", "added"],
]);
const laterChangeOf: ChangeLookup = ({ id }, identityNow) => later.get(identityNow ?? id) ?? null;

it.each<[string, boolean, Partial<DifferenceLine & RecordFacts>]>([
  ["a changed key", true, {}],
  ["a removed key", true, { change: "removed" }],
  ["an added key", false, { change: "added" }],
  ["a config entry", true, { kind: "config-entry" }],
  ["a config entry with a newer source", false, { kind: "config-entry", deletesItems: true }],
  ["a changed policy", false, { kind: "acl-policy" }],
  ["a removed policy", false, { kind: "acl-policy", change: "removed" }],
])("%s is preselected as a lost write: %s, and never in an undo", (_, expected, more) => {
  const one = { ...changedKey, identityNow: null, deletesItems: false, ...more };
  const focus = createLaterChangesFocus(laterChangeOf);
  expect(isPreselected(one, one, { ...focus, isMeant: () => true })).toBe(expected);
  expect(isPreselected(one, one, focus)).toBe(false);
});

it.each<[string, boolean, Partial<DifferenceLine & RecordFacts>]>([
  ["a key that has changed again", true, { id: keyId("app/password") }],
  ["such a key outside the change's folders", true, { id: keyId("web/url") }],
  ["such a key that the change had added", true, { id: keyId("web/url"), change: "added" }],
  ["a deleted key that was created again", true, { id: keyId("app/new") }],
  ["a query that was created again", true, { kind: "prepared-query", identityNow: "newer-query" }],
  ["a key that only the change has written", false, {}],
  ["a key that was only added later", false, { id: keyId("app/new"), change: "added" }],
  ["a key that was deleted later", false, { id: keyId("app/new"), change: "removed" }],
])("%s stands apart as rewritten: %s", (_, isRewritten, more) => {
  const line = { ...changedKey, ...more };
  const fate = createLaterChangesFocus(laterChangeOf).classifyDifference(line, line.identityNow);
  expect(fate).toBe(isRewritten ? "rewritten" : undefined);
});

const group = (id: number, action: DifferenceGroup["action"], items: number[]): DifferenceGroup => ({
  id,
  action,
  kind: "kv",
  title: "app/",
  isPreselected: false,
  removed: 0,
  changed: 0,
  added: 0,
  // A list only names the first items of a group.
  items: items.slice(0, 1).map((item) => ({ id: item, label: "" })),
  itemRanges: items.map((item) => [item, item]),
});
const list = { groups: [group(0, "restore", [1, 2]), group(1, "delete", [3, 4])], leftOut: [] };
const toBitmap = (...ids: number[]) => encodeItemBitmap(createItemBitmap(ids));

it.each<[string, DifferenceSelection, boolean, number[] | string]>([
  ["deletes nothing by default", {}, true, [1, 2]],
  ["deletes a named group", { groups: [1] }, true, [3, 4]],
  ["isn't everything if it is empty", { groups: [] }, true, []],
  ["has only the named items", { items: [2] }, true, [2]],
  ["leaves out exceptions", { except: [2] }, true, [1]],
  ["restores into another datacenter", {}, false, [1, 2]],
  ["deletes no group there", { groups: [1] }, false, "both sides"],
  ["deletes no item there", { items: [3] }, false, "both sides"],
  ["deletes no later item there", { items: [4] }, false, "both sides"],
  ["deletes no later item of a bitmap there", { itemBitmap: toBitmap(1, 4) }, false, "both sides"],
  ["restores the items of a bitmap there", { itemBitmap: toBitmap(2) }, false, [2]],
  [
    "counts a bitmap from the lowest bit",
    { itemBitmap: Buffer.of(0b10100).toString("base64url") },
    true,
    [2, 4],
  ],
  ["isn't everything if its bitmap is empty", { itemBitmap: "" }, true, []],
  ["combines all inputs", { groups: [0], items: [3], itemBitmap: toBitmap(4), except: [1] }, true, [2, 3, 4]],
  ["can't have an unknown item", { items: [5] }, true, "isn't in this comparison"],
  ["can't leave out an unknown item", { except: [0] }, true, "isn't in this comparison"],
  ["can't have a bitmap of a longer list", { itemBitmap: toBitmap(1, 5) }, true, "isn't in this comparison"],
  [
    "can't have a bitmap that counts from 0",
    { itemBitmap: toBitmap(0, 1) },
    true,
    "isn't in this comparison",
  ],
  ["can't have another text as its bitmap", { itemBitmap: "1,2" }, true, "base64url"],
  ["can't have an unknown group", { groups: [2] }, true, "isn't in this comparison"],
])("a selection %s", (_, input, isOwnDatacenter, expected) => {
  const select = () => {
    const { isSelected } = resolveDifferenceSelection(list, input, isOwnDatacenter);
    return list.groups.flatMap(({ id, itemRanges }) =>
      [...listItemIds(itemRanges)].filter((item) => isSelected(id, item)),
    );
  };
  if (typeof expected === "string") expect(select).toThrow(expected);
  else expect(select()).toEqual(expected);
});

it("a later item gives the plan the title and the type of its group, which approvals go by", () => {
  const entries = { ...group(1, "restore", [3, 4]), kind: "config-entry" as const, title: "Config entries" };
  const mixedList = { groups: [group(0, "restore", [1, 2]), entries], leftOut: [] };
  for (const input of [{ items: [4] }, { itemBitmap: toBitmap(4) }])
    expect(resolveDifferenceSelection(mixedList, input, true).selections).toEqual([
      { differences: "Config entries (differences)", kind: "config-entry" },
    ]);
});

it.each<[string, DifferenceLine["after"], boolean, number[]]>([
  ["the index of a changed key", { ...side, modifyIndex: 7 }, true, [7]],
  ["the absence of a removed key", null, true, [0]],
  ["nothing that another datacenter had", { ...side, modifyIndex: 7 }, false, []],
  ["no unknown index", { ...side, modifyIndex: null }, true, []],
])("a plan is bound to %s", async (_, after, showsTarget, indexes) => {
  async function* sorted() {
    yield { id: 1, line: { ...changedKey, after }, group: group(0, "restore", [1]) };
  }
  const { listedIndexes } = await collectSelectedDifferences(sorted, () => true, showsTarget);
  expect([...listedIndexes.values()]).toEqual(indexes);
});

it("keeps the list short if each key has its own folder", () => {
  const keys = Array.from({ length: 1_000 }, (_, n) => [`jobs/${n}/state`, `${n}/state`]).flat();
  const folders = createFolderGrouper();
  for (const key of keys) folders.registerKeyFolders(key);
  expect(new Set(keys.map(folders.getGroupTitle)).size).toBe(101);
});
