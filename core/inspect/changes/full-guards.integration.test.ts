import { beforeAll, expect, it } from "vitest";
import type { LastingRecordCounts } from "#core/engine/archive/changes/index.ts";
import { toScopeKey } from "#core/kernel/operations/scope.ts";
import { restoreRow } from "#testing/fixtures/approval-fixture.ts";
import { daysAgo } from "#testing/fixtures/deletion-fixture.ts";
import { prepareRetentionFixtures } from "#testing/fixtures/retention-fixture.ts";
import { createCountStore } from "./count-store.ts";
import { createLossStore } from "./losses/store.ts";
import { createUsualCounts, type UsualCounts } from "./usual-counts.ts";

/** A snapshot by its age in days. Its ID ends in that age. */
type Taken = { counts: LastingRecordCounts; isDeleted?: true; isUpload?: true; removalId?: string };
type Row = {
  taken: Record<number, Taken>;
  /** The ages of the latest full snapshot, and of the latest one that doesn't even lack a few. */
  kept: [latest: number, withoutLoss?: number];
};

const keys = (count: number): Taken => ({ counts: { keys: count } });
const usual = { 9: keys(100), 5: keys(100) };

const rows: Record<string, Row> = {
  "nothing is missing": { taken: { ...usual, 0: keys(90) }, kept: [0] },
  "more than a tenth is missing": { taken: { ...usual, 0: keys(89) }, kept: [5] },
  "a few of few records are missing": { taken: { 9: keys(9), 5: keys(9), 0: keys(3) }, kept: [0, 5] },
  "the count was as low earlier in the month": { taken: { ...usual, 20: keys(50), 0: keys(50) }, kept: [0] },
  "it was as low only today": { taken: { ...usual, 0.5: keys(50), 0: keys(50) }, kept: [5] },
  "it was as low only before the month": {
    taken: { 40: keys(50), 5: { ...keys(100), removalId: "restore" }, 0: keys(50) },
    kept: [5],
  },
  "it was as low only in an upload": {
    taken: { ...usual, 2: { ...keys(50), isUpload: true }, 0: keys(50) },
    kept: [5],
  },
  "it was as low only during a loss whose records are back": {
    taken: { ...usual, 2: { ...keys(50), removalId: "m-back" }, 0: keys(50) },
    kept: [5],
  },
  "a folder is empty that wasn't watched for a while": {
    taken: {
      9: { counts: { keys: 900, "folder:a/": 50 } },
      5: { ...keys(900), isDeleted: true },
      0: { counts: { keys: 900, "folder:a/": 0 } },
    },
    kept: [9],
  },
  "the latest snapshot is deleted": { taken: { ...usual, 0: { ...keys(100), isDeleted: true } }, kept: [5] },
  "it is as low since a loss that is still open": {
    taken: { ...usual, 2: { ...keys(50), removalId: "m-open" }, 0: keys(50) },
    kept: [0],
  },
};

const newFixture = prepareRetentionFixtures();
const toDatacenter = (datacenter: string) => ({ clusterId: "c", datacenter });
let found: Awaited<ReturnType<UsualCounts["findLatestFullSnapshots"]>>;

// Each row is a datacenter, and all are read at once, as for the forecast.
beforeAll(async () => {
  const fixture = await newFixture();
  const { prisma } = fixture.db;
  await fixture.addCluster("c");
  for (const [name, { taken }] of Object.entries(rows)) {
    const dc = toDatacenter(name);
    for (const [age, { counts, isDeleted, isUpload, removalId = null }] of Object.entries(taken)) {
      const [id, takenAt] = [`${name} ${age}`, daysAgo(Number(age))];
      if (!isDeleted) await fixture.addSnapshots({ [id]: { ...dc, takenAt } });
      const lists = { kindsJson: "[]", mostlyInJson: "[]", removedFromJson: "[]" };
      const counted = { countsJson: JSON.stringify(counts), isTaken: !isUpload, removalId };
      await prisma.snapshotChange.create({ data: { id, ...dc, takenAt, ...lists, ...counted } });
    }
  }
  await fixture.addLoss({ id: "m-open" });
  await fixture.addLoss({ id: "m-back", endedAt: daysAgo(1) });
  const restoredName = "it was as low only before the month";
  const restored = { datacenter: restoredName, clusterId: "c", snapshotId: `${restoredName} 5` };
  await prisma.restore.create({
    data: restoreRow("restore", { ...restored, state: "succeeded", firstByteSentAt: daysAgo(6) }),
  });
  const unused = () => Promise.reject(new Error("Stored counts are enough."));
  const { findLatestFullSnapshots } = createUsualCounts({
    store: createCountStore(fixture.db),
    lossStore: createLossStore(fixture.db),
    contents: { openForSinglePass: unused, openWithoutCreating: unused },
    snapshots: { getEarlyCounts: () => null },
    ownWrites: async () => ({ writes: [], undos: [] }),
  });
  found = await findLatestFullSnapshots(Object.keys(rows).map(toDatacenter), daysAgo(0));
});

it.each(Object.entries(rows))("retention keeps the full snapshots if %s", (name, { kept }) => {
  const [latest, withoutLoss = latest] = kept.map((age) => `${name} ${age}`);
  expect(found.get(toScopeKey(toDatacenter(name)))).toEqual({ latest, withoutLoss });
});
