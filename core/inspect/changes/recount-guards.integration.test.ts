import { expect, it } from "vitest";
import { daysAgo, dc1 } from "#testing/fixtures/deletion-fixture.ts";
import { prepareHistoryFixtures } from "#testing/fixtures/history-fixture.ts";
import { createChangeStore } from "./store.ts";

const newFixture = prepareHistoryFixtures();
const [plain, odd] = ["folder:a/", 'folder:"é"\\%_/'];

it.each([
  ["have all watched folders", false, JSON.stringify({ [plain]: 1, [odd]: 0 })],
  ["lack one", true, JSON.stringify({ [plain]: 1 })],
  ["have only a folder inside it", true, JSON.stringify({ "folder:a/b/": 1, [odd]: 0 })],
  ["have it in capitals", true, JSON.stringify({ "folder:A/": 1, [odd]: 0 })],
  ["are absent", true, null],
  ["are unreadable", true, '{"keys'],
])("a snapshot whose counts %s is counted again: %s", async (id, isDue, countsJson) => {
  const { db, addSnapshots, addSummary } = await newFixture();
  const store = createChangeStore(db);
  await addSnapshots({ [id]: { recordChangesJson: "{}" } });
  await addSummary({ id, takenAt: daysAgo(1), countsJson });

  await store.markForRecount(dc1.clusterId, [plain, odd], daysAgo(2));
  expect(await store.listUncompared(1)).toMatchObject(isDue ? [{ id }] : []);
});
