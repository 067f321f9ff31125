import { expect, it } from "vitest";
import { toPlainText } from "../phrase.ts";
import { buildPartialRestoreRow, buildUndoRow } from "./timeline-rows.ts";

const buildTitle = (selections: object[]) =>
  buildPartialRestoreRow({
    approval: null,
    id: "v-1",
    state: "applied",
    appliedAt: new Date(0),
    byName: "ada",
    reason: "",
    selectionJson: JSON.stringify(selections),
    countsJson: JSON.stringify({ create: 3, applied: 3 }),
  }).title;

it("doesn't name a selected record as restored, because the plan may have skipped it", () => {
  const entry = { kind: "config-entry", identity: "service-defaults/web", onlyMissing: true };
  expect(toPlainText(buildTitle([{ prefix: "web/" }, entry]))).toBe(
    "ada restored 3 records from web/ and config-entry service-defaults/web",
  );
});

it("shows only the folders of a restore from the differences as names, and each of them once", () => {
  const titles = [
    "shop/ (differences)",
    "shop/ (additions)",
    "Other folders (differences)",
    "a/ (differences)",
  ];
  const title = buildTitle(titles.map((differences) => ({ differences })));
  expect(toPlainText(title)).toBe("ada restored 3 keys from shop/, Other folders and 1 more");
  expect(title.filter(({ isName }) => isName)).toEqual([{ text: "shop/", isName: true }]);
});

it.each([
  [{ folder: "shop/" }, "1 key differs from the snapshot"],
  [{ prefix: "shop/" }, "some records were skipped"],
])("says why a restore of %o is partial", (selection, text) => {
  const row = buildPartialRestoreRow({
    approval: null,
    id: "v-1",
    state: "partial",
    appliedAt: new Date(0),
    byName: "ada",
    reason: "",
    selectionJson: JSON.stringify([selection]),
    countsJson: JSON.stringify({
      update: 3,
      applied: 3,
      missing: { count: 1, names: ["shop/a"], todos: [] },
    }),
  });
  expect(JSON.stringify(row.detail)).toContain(text);
});

it("names both folders of an undone restore, and only them as names", () => {
  const changes = { restoredKeys: 3, deletedKeys: 0, recordKind: null, path: "config/", otherPaths: 1 };
  const { title } = buildUndoRow({
    id: "v-1",
    state: "undone",
    position: 0,
    isLast: true,
    undoneAt: new Date(0),
    undosJson: "[]",
    at: new Date(0).toISOString(),
    byName: "ada",
    reason: "",
    selectionJson: JSON.stringify([
      { differences: "config/web/ (differences)" },
      { differences: "flags/ (differences)" },
    ]),
    countsJson: JSON.stringify({ create: 3, undone: 3, changes }),
  });
  expect(toPlainText(title)).toBe("ada undid the restore of config/web/ and flags/");
  expect(title.filter(({ isName }) => isName).map(({ text }) => text)).toEqual(["config/web/", "flags/"]);
});
