import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { auditActionTexts } from "../sentences/action-text.ts";
import { toActionSearchKey, toAuditSearchTerms } from "./terms.ts";

const actions = Object.keys(auditActionTexts);
const names = { actions, clusters: [{ id: "c-1", name: "production" }], tokens: [] };
const manual = readFileSync("docs/audit-review.md", "utf8");

/** The actions whose entries match a text although they contain none of its words. */
function findActions(text: string): string[] {
  const terms = toAuditSearchTerms(text, names).filter(
    ({ keys, outcomes = [] }) => outcomes.length === 0 && !keys.some((key) => key.startsWith("zzc")),
  );
  return actions.filter((action) => terms.every(({ keys }) => keys.includes(toActionSearchKey(action))));
}

it.each([
  ["who has a copy of production's secrets?", ["snapshot.download", "secret.reveal"]],
  ["who restored something?", ["restore.run", "recovery.apply"]],
  ["who restored a folder, a policy or an ACL token?", ["recovery.apply"]],
  ["what did a user do before leaving?", ["person.disable", "person.remove"]],
  ["where does a snapshot file come from?", ["snapshot.take", "snapshot.upload"]],
  ["who failed to sign in?", ["session.sign_in"]],
  ["who deleted a snapshot?", ["snapshot.delete"]],
  ["who created or revoked an API token?", ["token.create", "token.revoke"]],
  ["who changed a user's roles?", ["person.grants"]],
  ["when was a restore last tested?", ["snapshot.drill"]],
  ["is the log complete?", ["audit.verify"]],
])("the manual's question %j finds %j", (question, wantedActions) => {
  expect(manual).toContain(`| ${question} |`);
  expect(findActions(question)).toEqual(expect.arrayContaining(wantedActions));
  expect(findActions(question)).not.toContain("channel.set");
});

it.each([
  ["who deleted a snapshot", "deleted snapshot"],
  ["Who has downloaded the snapshot?", "downloaded snapshot"],
  ["did anyone remove a destination", "remove destination"],
])("%j finds the same as %j", (question, words) => {
  expect(findActions(words)).not.toEqual([]);
  expect(findActions(question)).toEqual(findActions(`${words} `));
});

it("a name after a small word is still searched for", () => {
  expect(toAuditSearchTerms("who restored the billing-read", names).at(-1)?.text).toBe("billing-read");
});

it("a small word between a text and an action belongs to neither", () => {
  expect(toAuditSearchTerms("who unpinned a snapshot?", names).map(({ text }) => text)).toEqual([
    "unpinned",
    "snapshot?",
  ]);
});

it("a question about a disabled destination finds the changes to destinations", () => {
  expect(findActions("who disabled a destination?")).toEqual(["destination.set"]);
});

it.each(["deleted by otto", "downloaded by rita"])("%j needs only its verb and its name", (text) => {
  expect(toAuditSearchTerms(text, names).map((term) => term.text)).toEqual(text.split(" by "));
});

it("a user who was added counts as created", () => {
  expect(findActions("who created a user?")).toEqual(["person.add"]);
});

it.each([
  ["who downloaded a backup?", "snapshot.download"],
  ["deletions", "snapshot.delete"],
])("%j finds %s", (text, action) => {
  expect(findActions(text)).toContain(action);
});
