import { expect, it } from "vitest";
import { daysAgo, dc1, prepareDeletionFixtures } from "#testing/fixtures/deletion-fixture.ts";
import { allIds, openTracker, snapshotOf } from "#testing/fixtures/outage-rows.ts";

const openFixture = prepareDeletionFixtures();

it.each([
  ["a leader that no check has seen separates two outages", 3, allIds, "between"],
  ["a check from before the recovery begins no second outage", 4.5, ["s1"], "before"],
])("%s", async (_, checkedDaysAgo, serverIds, offeredId) => {
  const { store, check, addSnapshots, offeredIds } = await openTracker(await openFixture());
  await addSnapshots({ before: snapshotOf(allIds, 6, 100) });
  await check({ state: "no_leader", checkedAt: daysAgo(checkedDaysAgo).toISOString() });
  await addSnapshots({ between: snapshotOf(serverIds, 4, 110) });
  await check();
  await check();
  expect(await store.listOpenOrOffered()).toMatchObject([{ offer: null }]);

  await addSnapshots({ afterPeersJson: snapshotOf(["s1"], 2, 140) });
  await check({ state: "ok" });
  expect(await offeredIds()).toEqual([offeredId]);
});

it.each([
  ["no_leader", 60, ["before"]],
  ["no_leader", 59, []],
  ["unreachable", 600, []],
] as const)(
  "a survivor with an unknown index after %s for %i seconds offers %j",
  async (state, seconds, offered) => {
    const { check, addSnapshots, offeredIds } = await openTracker(await openFixture());
    await addSnapshots({ before: snapshotOf(allIds, 6, 100) });
    await check({ state });
    await check({ checkedAt: new Date(daysAgo(5).getTime() + seconds * 1_000).toISOString() });
    await check({ state: "ok", servers: [], serverIds: ["s1", "s4", "s5"] });
    expect(await offeredIds()).toEqual(offered);
  },
);

it("a second outage before the next snapshot doesn't move the fork", async () => {
  const { store, tracker, check, addSnapshots } = await openTracker(await openFixture());
  await addSnapshots({ before: snapshotOf(allIds, 6, 100) });
  for (const [days, index] of [
    [5, 40],
    [4, 70],
  ] as const) {
    await check({ state: "no_leader", sinceMs: daysAgo(days).getTime() });
    await tracker.addSurvivors(dc1, [{ id: "s1", httpAddress: null, index }]);
    await check({ state: "ok", servers: [], serverIds: ["s1"] });
  }
  expect(await store.listOpenOrOffered()).toMatchObject([{ offer: "behind", forkIndex: 40 }]);
});

it.each<[string, [seconds: number, raftIndex: number][], string[]]>([
  [
    "is proof after two checks",
    [
      [11, 99],
      [16, 99],
    ],
    ["before"],
  ],
  [
    "needs two different checks",
    [
      [11, 99],
      [11, 99],
    ],
    [],
  ],
  [
    "needs them in a row",
    [
      [11, 99],
      [16, 100],
      [21, 99],
    ],
    [],
  ],
  [
    "proves nothing right after the snapshot",
    [
      [0, 99],
      [11, 99],
    ],
    [],
  ],
])("a leader below the latest snapshot %s", async (_, checks, offered) => {
  const { check, addSnapshots, offeredIds } = await openTracker(await openFixture());
  await addSnapshots({ before: snapshotOf(allIds, 6, 100) });
  const beforeMs = performance.now();
  await check({ raftIndex: 100, indexAskedMs: beforeMs });
  const afterMs = performance.now();
  for (const [seconds, raftIndex] of checks)
    await check({ raftIndex, indexAskedMs: seconds === 0 ? beforeMs : afterMs + seconds * 1_000 });
  expect(await offeredIds()).toEqual(offered);
});

it.each<[string, number | null, string[], string[]]>([
  ["has fallen from an index below the snapshot", 26, allIds, ["before"]],
  ["repeats its last index", 25, allIds, []],
  ["was never read before", null, allIds, []],
  ["is one of new servers", 100, ["s8", "s9"], []],
])("judges a low leader that %s", async (_, raftIndex, serverIds, offered) => {
  const { check, addSnapshots, offeredIds } = await openTracker(await openFixture());
  await addSnapshots({ before: snapshotOf(allIds, 6, 100) });
  await check(raftIndex === null ? {} : { raftIndex, indexAskedMs: performance.now() });
  for (const seconds of [11, 16, 21])
    await check({ raftIndex: 25, serverIds, indexAskedMs: performance.now() + seconds * 1_000 });
  expect(await offeredIds()).toEqual(offered);
});

it.each([
  ["is below the snapshot after an outage", 25, 5, true],
  ["has reached the snapshot", 100, 5, false],
  ["has had no outage since the snapshot", 25, 7, false],
])("notes a leader that %s", async (_, raftIndex, recoveredDaysAgo, isBackBelow) => {
  const { check, addSnapshots, tracker } = await openTracker(await openFixture());
  await addSnapshots({ before: snapshotOf(allIds, 6, 100) });
  await check();
  const recoveredAt = daysAgo(recoveredDaysAgo).toISOString();
  expect(tracker.isBackBelow({ ...dc1, raftIndex, recoveredAt })).toBe(isBackBelow);
});
