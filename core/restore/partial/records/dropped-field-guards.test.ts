import { expect, it } from "vitest";
import type { PlainFields } from "./kind.ts";
import { extractOldApiFacts, shouldUseOldApi, toWritableEntry } from "./old-intentions.ts";
import { findUnwrittenFields } from "./unknown-fields.ts";

const entryWith = (source: PlainFields): PlainFields => ({
  Kind: "service-intentions",
  Name: "db",
  Sources: [{ Name: "web", Action: "allow", ...source }],
});
const old = entryWith({ LegacyID: "id" });
const modern = entryWith({});
const withMeta = entryWith({ LegacyMeta: { team: "web" } });

it.each<[string, PlainFields, PlainFields | null, boolean, RegExp]>([
  ["an old entry is missing", { ...withMeta, ...extractOldApiFacts(old).atCreation }, null, true, /^$/],
  ["a modern entry is missing", modern, null, false, /^$/],
  ["the live entry is old", withMeta, old, true, /^$/],
  ["only the live entry is old", modern, old, true, /^$/],
  ["the live entry is modern", withMeta, modern, false, /Meta of web to db isn't restored/],
  ["a source is of a peer", entryWith({ Peer: "eu" }), old, false, /lose their IDs/],
  ["the entry has its own Meta", { ...modern, Meta: { by: "ci" } }, old, false, /lose their IDs/],
])("if %s, a plan uses the old API or says what is lost", (_, body, now, isOld, words) => {
  const live = now && { body: now, index: 1, ref: "", ...extractOldApiFacts(now) };
  expect(shouldUseOldApi(body, live)).toBe(isOld);
  expect(toWritableEntry(body, live).dropped.join()).toMatch(words);
});

it.each<[string, PlainFields, PlainFields, string[]]>([
  ["a field that Snapkeep doesn't know", { Owner: "web" }, {}, ["Owner"]],
  ["such a field that the live record still has", { Owner: "web" }, { Owner: "web" }, []],
  ["an empty one", { Owner: "" }, { Owner: "web" }, []],
  ["what Consul assigns", { ID: "1", CreateIndex: 7 }, {}, []],
])("a plan knows whether it drops %s", (_, stored, live, expected) => {
  expect(findUnwrittenFields({ Name: "a", ...stored }, { Name: "a" }, live)).toEqual(expected);
});
