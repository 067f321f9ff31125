import * as fc from "fast-check";
import { expect, it } from "vitest";
import type { OutlineFolder } from "#core/restore/differences/contract.ts";
import { listEntryItemIds, toDifferenceEntries } from "./entries.ts";
import { fitLineNames } from "./line-names.ts";

function createFolder(path: string, itemIds: number[], sharedPath = path): OutlineFolder {
  const count = itemIds.length;
  const sides = { closed: null, before: null, after: null, byConsul: null };
  return {
    ...{ id: `offered-${itemIds[0]}`, section: "offered", kind: "kv", title: path.trim(), path, sharedPath },
    ...{ size: count, count, changes: { removed: 0, changed: count, added: 0, touched: 0 }, itemIds },
    rows: itemIds.map((itemId) => ({
      ...{ kind: "kv", id: `${itemId}`, label: `${sharedPath}${itemId}`, change: "changed", itemId },
      ...sides,
    })),
  };
}

/** The lines with their indentation, and the rows that each checkbox changes. */
const drawList = (...sections: OutlineFolder[][]): string[] =>
  toDifferenceEntries(
    sections.map((folders) => ({ title: "", hint: "", folders })),
    { isOpen: () => true, isSectionOpen: () => true, listRows: ({ rows }) => rows },
  ).map((entry) => {
    const name =
      entry.type === "row" ? entry.row.label : entry.type === "folder" ? entry.folder.title : "section";
    return `${"  ".repeat(entry.level - 1)}${name}: ${listEntryItemIds(entry)}`;
  });

it("a top folder stands above its subfolders and its own keys, but not above those of another section", () => {
  expect(
    drawList(
      [
        createFolder("shop/", [1]),
        createFolder("web/", [7]),
        createFolder("shop/cart/", [2, 3]),
        createFolder("shop/mail/", [5]),
      ],
      [createFolder("shop/cart/", [4])],
    ),
  ).toEqual([
    "section: 1,7,2,3,5",
    "  shop/: 1,2,3,5",
    "    shop/cart/: 2,3",
    "      shop/cart/2: 2",
    "      shop/cart/3: 3",
    "    shop/mail/5: 5",
    "    shop/1: 1",
    "  web/7: 7",
    "section: 4",
    "  shop/cart/4: 4",
  ]);
});

it("the checkbox of a folder has its subfolders at any depth, and not its neighbours", () => {
  const paths = ["shop/", "shop/db/", "billing/"].map((path) => `config/prod/${path}`);
  expect(drawList(paths.map((path, at) => createFolder(path, [at + 1])))).toEqual([
    "section: 1,2,3",
    "  config/prod/: 1,2,3",
    "    config/prod/shop/: 1,2",
    "      config/prod/shop/db/2: 2",
    "      config/prod/shop/1: 1",
    "    config/prod/billing/3: 3",
  ]);
});

it("a folder with several groups is one line, named after what all its keys share", () => {
  expect(
    drawList([createFolder("apps/", [2], "apps/web/dev/"), createFolder("apps/", [1], "apps/web/prod/")]),
  ).toEqual(["section: 2,1", "  apps/web/: 2,1", "    apps/web/dev/2: 2", "    apps/web/prod/1: 1"]);
});

it("folders whose names only differ in a space stay apart", () => {
  expect(drawList([createFolder(" shop/", [1]), createFolder("shop/", [2])])).toEqual([
    "section: 1,2",
    "   shop/1: 1",
    "  shop/2: 2",
  ]);
});

function listVisibleNames(labels: readonly string[], sharedPath: string): string[] {
  const folder = createFolder(
    "traefik/",
    labels.map((_, position) => position + 1),
    sharedPath,
  );
  const rows = folder.rows.map((row, position) => ({ ...row, label: sharedPath + labels[position] }));
  const entries = toDifferenceEntries([{ title: "", hint: "", folders: [folder] }], {
    isOpen: () => true,
    isSectionOpen: () => true,
    listRows: () => rows,
  });
  return [...fitLineNames(entries, 380).values()].map(({ text, number }) =>
    number === null ? text : `${text} (${number})`,
  );
}

it("rows leave out the folders that their folder's line shows", () => {
  expect(listVisibleNames(["mail/url", "web/url"], "traefik/http/services/")).toEqual([
    "traefik/http/services/",
    "mail/url",
    "web/url",
  ]);
});

it("two different keys never look the same", async () => {
  const part = fc.constantFrom("a".repeat(40), "a", "b", "/", "loadbalancer/servers/");
  const label = fc.array(part, { minLength: 1 }).map((parts) => parts.join(""));
  // Names that aren't valid UTF-8 can even have the same text.
  await fc.assert(
    fc.property(fc.array(label, { minLength: 2, maxLength: 60, size: "max" }), (labels) => {
      expect(new Set(listVisibleNames(labels, "traefik/").slice(1)).size).toBe(labels.length);
    }),
  );
});
