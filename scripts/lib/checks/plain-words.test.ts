import { expect, it } from "vitest";
import { findOldNames, findOldWordsInCode, findOldWordsInPage, findVagueComments } from "./plain-words.ts";

it("finds an old phrase in strings, templates and JSX text, with its line and the usual word", () => {
  const source = `
export const title = "Take them by hand";
export const left = (count: number) => \`\${count} alarms of \${title} are under way\`;
export const Text = () => (
  <p title="A second person">
    Snapshots are taken by
    themselves.
  </p>
);
`;
  expect(findOldWordsInCode("a.tsx", source)).toEqual([
    'a.tsx:2 "by hand": use manually',
    'a.tsx:3 "alarms": use alert',
    'a.tsx:3 "under way": use in progress',
    'a.tsx:5 "second person": use approval, someone else',
    'a.tsx:6 "by themselves": use automatically',
  ]);
});

it("leaves comments, names for programs, types and other meanings alone", () => {
  const source = `
import { alarm } from "./the alarms.ts";
/** Taken by hand. */
export const path: "The watch" | "/v1/custody" = "/v1/custody"; // by itself
export const order = "Newest first. This takes a minute.";
export const sent = "failed to read snapshot hashes: EOF";
`;
  expect(findOldWordsInCode("a.ts", source)).toEqual([]);
});

it.each([
  ["The objective is 24 h.", ["objective"]],
  ["Recovery point\n  objective (RPO)", []],
  ["dc1 would be lost with this host", ["would be lost with"]],
  ["A leader needs 2.", ["A leader needs"]],
  ["Restore part…", ["Restore part"]],
  ["You can restore part of a snapshot.", []],
  ["The live check failed.", ["live check"]],
  ["Back up dc1: it has no off-host copy, and no quorum.", []],
])("in the text %j, it refuses %j", (text, phrases) => {
  const hits = findOldWordsInCode("a.tsx", `export const Text = () => <p>${text}</p>;`);
  expect(hits.map((hit) => /"(.*)"/.exec(hit)?.[1])).toEqual(phrases);
});

it("lets the manual and the log use the code's names for things", () => {
  const source = 'log.warn("live check failed"); fail("The live check failed.");';
  expect(findOldWordsInCode("core/a.ts", source)).toHaveLength(1);
  expect(findOldWordsInPage("a.md", "The live check finds young keys.")).toEqual([]);
});

it("finds words in comments that don't say who acts", () => {
  const source = `
/**
 * Runs by
 * itself, or when somebody asks.
 */
export const title = "somebody"; // The user, nobody else.
`;
  expect(findVagueComments("a.ts", source)).toEqual([
    'a.ts:4 "somebody" in a comment: use the user, the caller, another program',
    'a.ts:3 "by itself" in a comment: use automatically, on its own',
  ]);
});

it("finds an old phrase in the text of a page, but not in its code", () => {
  const page = "# Alarms\n\n```sh\nalarms by hand\n```\n\nSHA-256 hashes, `alarms`, and snapshots by hand.\n";
  expect(findOldWordsInPage("a.md", page)).toEqual([
    'a.md:7 "by hand": use manually',
    'a.md:1 "Alarms": use alert',
  ]);
});

it("finds old words in exported names, but not inside other words, in fields or in local names", () => {
  const source = [
    "export type CopyPlace = { alarms: string[] };",
    "export async function planRecovery() {}",
    "export const recoveryCodes = replaceAll(placeholder);",
    "export function replacement() {}",
    "const person = 1;",
  ].join("\n");
  expect(findOldNames("a.ts", source)).toEqual([
    "a.ts:1 the name CopyPlace: use what it is: scope, datacenter, driver, path, range",
    "a.ts:2 the name planRecovery: use partial restore",
  ]);
});
