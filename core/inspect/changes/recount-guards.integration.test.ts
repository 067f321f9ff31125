import { expect, it } from "vitest";
import { daysAgo, dc1, prepareDeletionFixtures } from "#testing/fixtures/deletion-fixture.ts";
import { createChangeStore } from "./store.ts";

const newFixture = prepareDeletionFixtures();
const [plain, odd] = ["folder:a/", 'folder:"é"\\%_/'];

it.each([
  ["have all watched folders", false, JSON.stringify({ [plain]: 1, [odd]: 0 })],
  ["lack one", true, JSON.stringify({ [plain]: 1 })],
  ["have only a folder inside it", true, JSON.stringify({ "folder:a/b/": 1, [odd]: 0 })],
  ["have it in capitals", true, JSON.stringify({ "folder:A/": 1, [odd]: 0 })],
  ["are absent", true, null],
  ["are unreadable", true, '{"keys'],
])("a snapshot whose counts %s is counted again: %s", async (id, isDue, countsJson) => {
  const { db, addSnapshots } = await newFixture();
  const store = createChangeStore(db);
  await addSnapshots({ [id]: { recordChangesJson: "{}" } });
  const lists = { kindsJson: "[]", mostlyInJson: "[]", removedFromJson: "[]" };
  await store.put({ id, ...dc1, ...lists, takenAt: daysAgo(1), isTaken: true, countsJson }, db.prisma);

  await store.countAlso(dc1.clusterId, [plain, odd], daysAgo(2));
  expect(await store.due(1)).toMatchObject(isDue ? [{ id }] : []);
});
