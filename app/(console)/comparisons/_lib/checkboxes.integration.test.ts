import * as fc from "fast-check";
import { afterAll, beforeAll, expect, it } from "vitest";
import type { DifferenceFocus, OutlineInput, OutlineRow } from "#core/restore/differences/contract.ts";
import { decodeItemBitmap, encodeItemBitmap } from "#core/restore/differences/names.ts";
import { callConsul } from "#testing/consul-http.ts";
import {
  deleteTree,
  openPartialRestoreFixture,
  type PartialRestoreFixture,
  writeKeys,
} from "#testing/fixtures/partial-restore-fixture.ts";
import { clusterId } from "#testing/runtime.ts";
import { isSoaking } from "#testing/seed.ts";
import { waitFor } from "#testing/wait-for.ts";
import {
  countSelectedDifferences,
  createPreselectedChoice,
  type DifferenceChoice,
  toggleItems,
} from "./difference-choice.ts";
import {
  type DifferenceListEntry,
  getEntryCheckboxState,
  listEntryItemIds,
  toDifferenceEntries,
} from "./entries.ts";
import { toDifferenceSections, toGroupSections } from "./sections.ts";

const dc = { clusterId, datacenter: "dc1" };
const listNames = (count: number, toName: (n: number) => string | string[]) =>
  Array.from({ length: count }, (_, n) => toName(n)).flat();

const names = [
  // One group, because it has many subfolders.
  ...listNames(900, (n) => ["dev", "prod"].map((stage) => `apps/app-${n % 12}/${stage}/key-${n}`)),
  // Subfolders beside keys, and a folder whose name only starts the same.
  ...listNames(400, (n) => [`shop/cart/key-${n}`, `shop/gateway/deep/key-${n}`, `shop/key-${n}`]),
  ...listNames(150, (n) => [`shop-old/key-${n}`, `key-${n}`]),
  "shop/mail/host",
  // More top folders than get a group of their own.
  ...listNames(110, (n) => `team-${n}/key-${n}`),
];
const fates = ["changed", "changed", "changed", "changed", "removed", "added", "hotfix"] as const;
const sectionTitles = {
  changed: "Deleted or changed",
  removed: "Deleted or changed",
  added: "Added since the snapshot",
  hotfix: "Written again since the change",
};
const keys = names.map((name, n) => ({ name, fate: fates[n % fates.length] ?? "changed" }));

let fixture: PartialRestoreFixture;
let focus: DifferenceFocus;
const toWrites = (value: string, ...writtenFates: string[]) =>
  keys.filter(({ fate }) => writtenFates.includes(fate)).map(({ name }) => ({ key: name, value }));

beforeAll(async () => {
  fixture = await openPartialRestoreFixture((target) =>
    writeKeys(target, toWrites("good", "changed", "removed", "hotfix")),
  );
  await deleteTree(fixture.target, "");
  await writeKeys(fixture.target, toWrites("bad", "changed", "added", "hotfix"));
  focus = { changedIn: (await fixture.snapkeep().take()).id };
  await writeKeys(fixture.target, toWrites("hotfix", "hotfix"));
});
afterAll(() => fixture?.close());

async function compareWithNow() {
  const { execute } = fixture.snapkeep();
  const { id } = await execute("comparisons.start", { a: { snapshotId: fixture.snapshotId }, b: dc });
  await waitFor("the comparison", async () => (await execute("comparisons.get", { id })).summary);
  const { groups } = await execute("comparisons.restorable", { id, ...focus });
  return {
    id,
    groups,
    /** The page's lines, with all folders open and all rows loaded. */
    async readEntries(filter: Filter): Promise<DifferenceListEntry[]> {
      const input = { id, ...focus, ...filter, by: "restore" as const };
      const { folders } = await execute("comparisons.outline", input);
      const rows = new Map<string, OutlineRow[]>();
      for (const { id: folder, count, rows: loaded } of folders) {
        while (loaded.length < count)
          loaded.push(
            ...(await execute("comparisons.folderRows", { ...input, folder, from: loaded.length })).rows,
          );
        rows.set(folder, loaded);
      }
      const sections = toDifferenceSections(folders, toGroupSections(groups, focus, "the change"));
      return toDifferenceEntries(sections, {
        isOpen: () => true,
        isSectionOpen: () => true,
        listRows: (folder) => rows.get(folder.id) ?? [],
      }).filter((entry) => listEntryItemIds(entry).length > 0);
    },
    async readPlannedNames(choice: DifferenceChoice): Promise<string[]> {
      const input = { id, ...dc, ...focus, itemBitmap: encodeItemBitmap(choice) };
      const plan = await fixture.settled((await execute("recoveries.planDifferences", input)).id);
      return (await fixture.items(plan.id)).map(({ label }) => label).sort();
    },
  };
}

type Filter = Pick<OutlineInput, "pattern" | "changes">;
const filters: Filter[] = [
  {},
  { pattern: "apps/app-9/dev/" },
  { pattern: "shop" },
  { pattern: "*/key-3*" },
  { pattern: "shop/", changes: "removed,added" },
  { changes: "changed" },
];

function listMatchingKeys({ pattern = "", changes }: Filter) {
  const namePattern = new RegExp(`^${pattern.replaceAll("*", ".*")}`);
  return keys.filter(
    ({ name, fate }) =>
      namePattern.test(name) && (changes?.includes(fate === "hotfix" ? "changed" : fate) ?? true),
  );
}

/** The model only knows names: a line stands for the matching keys of its section that start with its name. */
function listModelNames(entries: readonly DifferenceListEntry[], position: number, filter: Filter): string[] {
  const entry = entries[position];
  const heading = entries.findLast((line, at) => at <= position && line.type === "section");
  const sectionNames = listMatchingKeys(filter)
    .filter(({ fate }) => heading?.type === "section" && sectionTitles[fate] === heading.section.title)
    .map(({ name }) => name);
  if (entry?.type === "row") return sectionNames.filter((name) => name === entry.row.label);
  if (entry?.type !== "folder") return sectionNames;
  const { title } = entry.folder;
  if (title === "Keys without a folder") return sectionNames.filter((name) => !name.includes("/"));
  if (title !== "Other folders") return sectionNames.filter((name) => name.startsWith(title));
  const toTopFolder = (name: string) => name.slice(0, name.indexOf("/") + 1);
  const lateFolders = [...new Set(names.toSorted().map(toTopFolder))].slice(100);
  return sectionNames.filter((name) => lateFolders.includes(toTopFolder(name)));
}

function listNamesBelow(entries: readonly DifferenceListEntry[], position: number): string[] {
  const level = entries[position]?.level ?? 0;
  const end = entries.findIndex((entry, at) => at > position && entry.level <= level);
  return entries
    .slice(position, end === -1 ? undefined : end)
    .filter((entry) => entry.type === "row")
    .map(({ row }) => row.label);
}

it("a plan has exactly the ticked rows, after any clicks and filters", async () => {
  const list = await compareWithNow();
  const views: { filter: Filter; entries: DifferenceListEntry[] }[] = [];
  for (const filter of filters) views.push({ filter, entries: await list.readEntries(filter) });
  // Few lines are folders, so a click chooses the type of its line first.
  const clicks = fc.array(
    fc.record({
      view: fc.nat(views.length - 1),
      type: fc.constantFrom("section", "folder", "folder", "row", "row"),
      line: fc.noBias(fc.nat()),
    }),
    { minLength: 5, maxLength: 40, size: "max" },
  );
  await fc.assert(
    fc.property(clicks, async (steps) => {
      let choice = createPreselectedChoice(list.groups);
      const ticked = new Set<string>();
      for (const { view, type, line } of steps) {
        const { filter = {}, entries = [] } = views[view] ?? {};
        const candidates = entries.filter((candidate) => candidate.type === type);
        const entry = candidates[line % candidates.length];
        if (entry === undefined) throw new Error(`The filter ${view} shows no ${type}.`);
        const position = entries.indexOf(entry);
        const modelNames = listModelNames(entries, position, filter).sort();
        expect(listNamesBelow(entries, position).sort()).toEqual(modelNames);
        const areAllTicked = modelNames.every((name) => ticked.has(name));
        const isAnyTicked = modelNames.some((name) => ticked.has(name));
        expect(getEntryCheckboxState(entry, choice)).toBe(areAllTicked || (isAnyTicked && "mixed"));
        choice = toggleItems(choice, listEntryItemIds(entry));
        for (const name of modelNames) ticked[areAllTicked ? "delete" : "add"](name);
        expect(countSelectedDifferences(choice, list.groups)).toBe(ticked.size);
      }
      fc.pre(ticked.size > 0);
      expect(await list.readPlannedNames(choice)).toEqual([...ticked].sort());
    }),
    { numRuns: isSoaking ? 8 : 4 },
  );
});

it("the next comparison keeps the selected rows that weren't written since, and selects no others", async () => {
  const earlier = await compareWithNow();
  let choice = createPreselectedChoice(earlier.groups);
  const ticked = new Set<string>();
  for (const pattern of ["shop/cart/", "shop-old/"]) {
    const rows = (await earlier.readEntries({ pattern })).filter((entry) => entry.type === "row");
    for (const entry of rows) {
      choice = toggleItems(choice, listEntryItemIds(entry));
      ticked.add(entry.row.label);
    }
  }
  const findTicked = (folder: string, wanted: string, nth = 0): string =>
    keys.filter(({ name, fate }) => name.startsWith(folder) && fate === wanted && ticked.has(name))[nth]
      ?.name ?? "";
  const writes = [
    { key: findTicked("shop/cart/", "changed"), value: "hotfix" },
    { key: findTicked("shop-old/", "changed"), value: "hotfix" },
    { key: findTicked("shop-old/", "changed", 1), value: "good" },
    { key: findTicked("shop-old/", "removed"), value: "created again" },
    { key: findTicked("shop-old/", "added"), value: "in use now" },
  ];
  const deletedKey = findTicked("shop-old/", "changed", 2);
  // This key shifts all IDs.
  await writeKeys(fixture.target, [...writes, { key: "a/first", value: "new" }]);
  await callConsul(fixture.target, "DELETE", `/v1/kv/${deletedKey}`);
  for (const key of [...writes.map((write) => write.key), deletedKey])
    expect(ticked.delete(key), key).toBe(true);

  const later = await compareWithNow();
  const input = { id: later.id, ...focus, earlierId: earlier.id, itemBitmap: encodeItemBitmap(choice) };
  const { itemBitmap } = await fixture.snapkeep().execute("comparisons.matchItems", input);
  expect(await later.readPlannedNames(decodeItemBitmap(itemBitmap))).toEqual([...ticked].sort());
});
