import { expect, it } from "vitest";
import { daysAgo, prepareDeletionFixtures } from "#testing/fixtures/deletion-fixture.ts";
import { createIntegrityStore } from "./integrity-store.ts";

const newFixture = prepareDeletionFixtures();
const now = daysAgo(0);

it.each<[string, Date | null, Date | null, { isDue: boolean; bytesRead: number }]>([
  ["was just taken", now, now, { isDue: false, bytesRead: 0 }],
  ["was just read again", daysAgo(9), now, { isDue: false, bytesRead: 10 }],
  ["was just read for the first time", null, now, { isDue: false, bytesRead: 10 }],
  ["was taken over a week ago", daysAgo(8), daysAgo(8), { isDue: true, bytesRead: 0 }],
  ["was found after a crash", now, null, { isDue: true, bytesRead: 0 }],
])("plans the checks for an archive that %s", async (_, verifiedAt, checkedAt, wanted) => {
  const { db, addSnapshots } = await newFixture();
  await addSnapshots({ s: { verifiedAt, checkedAt, archiveBytes: 10 } });
  const store = createIntegrityStore(db);
  expect({
    isDue: (await store.findNextArchiveToVerify(daysAgo(7), now)) !== null,
    bytesRead: await store.sumBytesReadSince(daysAgo(1), now),
  }).toEqual(wanted);
});
