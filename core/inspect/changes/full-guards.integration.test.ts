import { beforeAll, expect, it } from "vitest";
import type { RecordCounts } from "#core/engine/archive/changes/index.ts";
import type { Prisma } from "#core/engine/db/generated/client.ts";
import { keyOf } from "#core/kernel/permission.ts";
import { daysAgo, prepareDeletionFixtures } from "#testing/fixtures/deletion-fixture.ts";
import { withRetention } from "#testing/fixtures/retention-fixture.ts";
import { createRemovalStore } from "./removal-store.ts";
import { createRemovals } from "./removals.ts";

/** A snapshot by its age in days. Its ID ends in that age. */
type Taken = { counts: RecordCounts; isDeleted?: true; isUpload?: true; removalId?: string };
type Row = {
  taken: Record<number, Taken>;
  removal?: Partial<Prisma.RemovalCreateManyInput>;
  /** The ages of the latest full snapshot, and of those that stay because of records that are gone. */
  kept: [latest: number, ...before: number[]];
};

const keys = (count: number): Taken => ({ counts: { keys: count } });
const usual = { 9: keys(100), 5: keys(100) };
const confirmed = { state: "confirmed", confirmedAt: daysAgo(40) } as const;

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
  "it was as low only during a removal": {
    taken: { ...usual, 2: { ...keys(50), removalId: "m" }, 0: keys(50) },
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
  "a removal is open": { taken: { ...usual, 0: keys(100) }, removal: { state: "open" }, kept: [0, 9] },
  "the clock was set back before a removal": {
    taken: { ...usual, 0: keys(100) },
    removal: { state: "open", beforeAt: daysAgo(7) },
    kept: [0, 9],
  },
  "a removal is over": { taken: { ...usual, 0: keys(100) }, removal: { state: "over" }, kept: [0] },
  "a removal was confirmed 29 days ago": {
    taken: { ...usual, 0: keys(100) },
    removal: { ...confirmed, confirmedSeen: daysAgo(29) },
    kept: [0, 9],
  },
  "a removal was confirmed 31 days ago": {
    taken: { ...usual, 0: keys(100) },
    removal: { ...confirmed, confirmedSeen: daysAgo(31) },
    kept: [0],
  },
  "an earlier version confirmed a removal of this month": {
    taken: { ...usual, 0: keys(100) },
    removal: confirmed,
    kept: [0, 9],
  },
};

const newFixture = prepareDeletionFixtures();
const toDatacenter = (datacenter: string) => ({ clusterId: "c", datacenter });
let removals: ReturnType<typeof createRemovals>;
let found: Awaited<ReturnType<typeof removals.fullIn>>;

// Each row is a datacenter, and all are read at once, as for the forecast.
beforeAll(async () => {
  const fixture = withRetention(await newFixture());
  const { prisma } = fixture.db;
  await fixture.addCluster("c");
  for (const [name, { taken, removal }] of Object.entries(rows)) {
    const dc = toDatacenter(name);
    for (const [age, { counts, isDeleted, isUpload, removalId = null }] of Object.entries(taken)) {
      const [id, takenAt] = [`${name} ${age}`, daysAgo(Number(age))];
      if (!isDeleted) await fixture.addSnapshots({ [id]: { ...dc, takenAt } });
      const lists = { kindsJson: "[]", mostlyInJson: "[]", removedFromJson: "[]" };
      const counted = { countsJson: JSON.stringify(counts), isTaken: !isUpload, removalId };
      await prisma.snapshotChange.create({ data: { id, ...dc, takenAt, ...lists, ...counted } });
    }
    const own = { id: name, ...dc, clusterName: "prod", snapshotId: "s", fullSnapshotId: `${name} 9` };
    const open = { state: "open", startedAt: daysAgo(8), lostJson: "[]", usualJson: "{}" } as const;
    if (removal !== undefined) await prisma.removal.create({ data: { ...own, ...open, ...removal } });
  }
  const restored = { id: "restore", snapshotId: "it was as low only before the month 5", at: daysAgo(6) };
  const unused = () => Promise.reject(new Error("Stored counts are enough."));
  removals = createRemovals({
    ...fixture,
    store: createRemovalStore(fixture.db),
    clusters: { get: unused, list: fixture.clusters.list },
    contents: { openWhole: unused },
    ownWrites: async ({ datacenter }) => ({
      restored: restored.snapshotId.startsWith(datacenter) ? restored : null,
      undone: [],
    }),
    removalCheckMs: 0,
  });
  found = await removals.fullIn(Object.keys(rows).map(toDatacenter));
});

it.each(Object.entries(rows))("retention keeps the full snapshots if %s", (name, { kept }) => {
  const [latest, ...before] = kept.map((age) => `${name} ${age}`);
  expect(found.get(keyOf(toDatacenter(name)))).toEqual({ latest, before });
});

it.each([
  ["a removal is open", daysAgo(8).getTime() - 1],
  ["the clock was set back before a removal", daysAgo(7).getTime()],
  ["a removal is over", undefined],
])("retention knows until when snapshots may have the removed records if %s", async (name, untilMs) => {
  expect((await removals.fullUntil()).get(keyOf(toDatacenter(name)))).toBe(untilMs);
});
