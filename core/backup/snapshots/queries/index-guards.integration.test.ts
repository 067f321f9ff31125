import { expect, it } from "vitest";
import { daysAgo, prepareDeletionFixtures } from "#testing/fixtures/deletion-fixture.ts";
import type { SnapshotRecord } from "../store.ts";
import { createIndexStore } from "./index-store.ts";

const newFixture = prepareDeletionFixtures();
type Change = Partial<Pick<SnapshotRecord, "awayAt" | "clusterId" | "datacenter" | "mode" | "state">>;
type Situation = { own?: Change; latest?: Change; hasSummary?: true };

it.each<[string, boolean, Situation]>([
  ["has no summary yet", true, {}],
  ["has no summary yet, and is stale", true, { own: { state: "stale" } }],
  ["is corrupt", false, { own: { state: "corrupt" } }],
  ["only exists as copies", false, { own: { awayAt: daysAgo(0) } }],
  ["was uploaded", false, { own: { mode: "file" } }],
  ["has a summary", false, { hasSummary: true }],
  ["is the second latest good one", true, { hasSummary: true, latest: { state: "failed" } }],
  ["is the second latest of its datacenter", true, { hasSummary: true, latest: { datacenter: "dc2" } }],
  ["is the second latest of its cluster", true, { hasSummary: true, latest: { clusterId: "c-other" } }],
])("the index of a snapshot that %s is due: %s", async (_, isDue, { own, latest, hasSummary }) => {
  const { db, addSnapshots } = await newFixture();
  const takenAt = daysAgo(3);
  await addSnapshots({
    s: { takenAt, ...own },
    next: { takenAt: daysAgo(2) },
    latest: { takenAt: daysAgo(1), ...latest },
  });
  const lists = { kindsJson: "[]", mostlyInJson: "[]", removedFromJson: "[]" };
  const summary = { id: "s", clusterId: "c-1", datacenter: "dc1", takenAt, ...lists };
  await db.prisma.snapshotChange.deleteMany();
  if (hasSummary) await db.prisma.snapshotChange.create({ data: summary });
  expect(await createIndexStore(db).isIndexDue("s")).toBe(isDue);
});
