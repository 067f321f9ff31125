import { expect, it } from "vitest";
import { toKeyName } from "#core/engine/archive/contents-index/index.ts";
import { formatWithinParameter } from "#core/restore/differences/index.ts";
import { toPlainText } from "../phrase.ts";
import { buildChangeRow } from "./change-row.ts";

const toPath = (name: string) => ({
  ...toKeyName(Buffer.from(name)),
  isFolder: name === "" || name.endsWith("/"),
  ...{ added: 0, changed: 0, removed: 1 },
});
const between = { id: "s-2", takenAt: "2026-07-23T02:32:00Z", beforeId: "s-1", href: null };

it.each([
  { paths: ["a/b/c/1", "a/b/2", "a/b/3"], words: " from a/b/", selected: ["a/b/c/1", "a/b/2", "a/b/3"] },
  { paths: ["a/1", "b/2", "c"], words: ": a/1, b/2, c", selected: ["a/1", "b/2", "c"] },
  { paths: ["a/", "b/", "c/", "d/"], words: " from a/, b/, c/ and 1 more", selected: ["a/", "b/", "c/"] },
  { paths: ["a/", "security/password"], words: ": a/, security/password", selected: ["a/"] },
  { paths: [""], words: "", selected: [] },
])("a change of $paths names '$words', and preselects $selected", ({ paths, words, selected }) => {
  const kinds = [{ kind: "kv" as const, count: 40 }];
  const change = { keyPaths: paths.map(toPath), kinds, count: 40, leads: true };
  const { title, focus } = buildChangeRow("removed", change, between);
  expect(toPlainText(title)).toBe(`40 keys deleted${words}`);
  expect(focus).toEqual({ changedIn: "s-2", within: formatWithinParameter(selected.map(toPath)) });
});

it("a change in all folders still preselects the record types that it names", () => {
  const kinds = [
    { kind: "kv" as const, count: 40 },
    { kind: "config-entry" as const, count: 2 },
  ];
  const change = { keyPaths: [toPath("")], kinds, count: 42, leads: true };
  expect(buildChangeRow("changed", change, between)).toMatchObject({
    detail: "and 2 config entries",
    focus: { within: "kind:config-entry" },
  });
});
