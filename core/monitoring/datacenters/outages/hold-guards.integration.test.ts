import { expect, it } from "vitest";
import { daysAgo, dc1, prepareDeletionFixtures } from "#testing/fixtures/deletion-fixture.ts";
import { withOutageHolds } from "./offers.ts";
import { createOutageStore } from "./store.ts";

const openFixture = prepareDeletionFixtures();
const outage = { ...dc1, since: daysAgo(5) };
type Story = {
  endedDaysAgo?: number;
  isDismissed?: true;
  partial?: { selection: object; state: "applied" | "undone" };
};
const ended = { endedDaysAgo: 2.9 };
const differences = { differences: "" };

it.each<[string, Story, string[]]>([
  ["hasn't ended", {}, ["good", "stale"]],
  ["has left an offer", ended, ["stale"]],
  ["ended over three days ago", { endedDaysAgo: 3.1 }, []],
  ["was dismissed", { ...ended, isDismissed: true }, []],
  ["had its differences restored", { ...ended, partial: { selection: differences, state: "applied" } }, []],
  ["had that undone", { ...ended, partial: { selection: differences, state: "undone" } }, ["stale"]],
  [
    "only had its missing keys restored",
    { ...ended, partial: { selection: { prefix: "", onlyMissing: true }, state: "applied" } },
    ["stale"],
  ],
])(
  "keeps the right snapshots of an outage that %s",
  async (_, { endedDaysAgo, isDismissed, partial }, heldIds) => {
    const { db, clock, addSnapshots } = await openFixture();
    await db.prisma.outage.deleteMany();
    await db.prisma.recovery.deleteMany();
    const rows = {
      earlier: { state: "stale", takenAt: daysAgo(7), raftIndex: 900 },
      good: { takenAt: daysAgo(6), raftIndex: 100 },
      stale: { state: "stale", takenAt: daysAgo(4.5), raftIndex: 110 },
      lower: { state: "stale", takenAt: daysAgo(4), raftIndex: 105 },
      next: { takenAt: daysAgo(1), raftIndex: 500 },
    } as const;
    await addSnapshots(rows);
    const store = createOutageStore(db);
    await store.begin(outage, []);
    if (endedDaysAgo)
      await store.end(outage, { offer: "new_servers", snapshotId: "stale" }, daysAgo(endedDaysAgo));
    if (isDismissed) await store.dismiss(dc1, "stale", db.prisma);
    if (partial) {
      const names = { id: "p", snapshotId: "stale", clusterName: "prod", byName: "ada", correlationId: "p" };
      const times = { plannedAt: daysAgo(1), appliedAt: daysAgo(1) };
      await db.prisma.recovery.create({
        data: {
          ...dc1,
          ...names,
          ...times,
          state: partial.state,
          selectionJson: JSON.stringify([partial.selection]),
        },
      });
    }
    const holdOf = await withOutageHolds(async () => () => null, { store, clock })(dc1);
    expect(Object.keys(rows).filter((id) => holdOf(dc1, { id, takenAt: 0 }) === "outage")).toEqual(heldIds);
  },
);
