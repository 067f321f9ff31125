import { expect, it } from "vitest";
import { createChangeStore } from "#core/inspect/changes/index.ts";
import { createLogger } from "#core/kernel/logger.ts";
import { buildSummaryColumns, listKeys, type MadeUpChanges } from "#testing/data/summaries.ts";
import { daysAgo, dc1 } from "#testing/fixtures/deletion-fixture.ts";
import { prepareHistoryFixtures } from "#testing/fixtures/history-fixture.ts";
import { toPlainText } from "../phrase.ts";
import { createDatacenterStore } from "../store.ts";
import { createChangeDetailsReader } from "./change-details.ts";
import { createChangeDigestReader } from "./change-digests.ts";

const newFixture = prepareHistoryFixtures();
const beats = listKeys("beats/", 3);

async function prepareDeploy(deploy: MadeUpChanges = { keys: [...beats, ...listKeys("shop/", 2)] }) {
  const fixture = await newFixture();
  const store = createDatacenterStore(fixture.db);
  const { filterGoodIds: goodAmong, findPreviousGood } = createChangeStore(fixture.db);
  const read = createChangeDetailsReader(
    { store, goodAmong, findPreviousSnapshot: findPreviousGood },
    createChangeDigestReader(store, createLogger("silent")),
  );
  const before = { beforeId: "before", beforeAt: daysAgo(6) };
  await fixture.addSummary({ id: "after", takenAt: daysAgo(1), ...before, ...buildSummaryColumns(deploy) });
  return {
    fixture,
    readChange: async (input = {}) =>
      (await read({ ...dc1, snapshotId: "after", lines: "first", ...input })).change,
    async addHeartbeats(columns = {}): Promise<void> {
      for (let at = 0; at < 12; at += 1)
        await fixture.putSummary({
          id: `beat-${at}`,
          takenAt: daysAgo(2 + at / 4),
          ...before,
          ...buildSummaryColumns({ keys: beats }),
          ...columns,
        });
    },
  };
}

it.each([
  ["its datacenter", 3, {}],
  ["another datacenter", 0, { datacenter: "dc2" }],
  ["a datacenter with the same name in another cluster", 0, { clusterId: "other" }],
  ["uploaded snapshots", 0, { isTaken: false }],
  ["restores", 0, { removalId: "r-1" }],
])("heartbeats that are imported later from %s make %i writes background", async (_, count, columns) => {
  const { readChange, addHeartbeats } = await prepareDeploy();
  expect(await readChange()).toMatchObject({ lineCount: 2 });
  await addHeartbeats(columns);
  expect((await readChange())?.background.count).toBe(count);
});

it("doesn't show the change of another datacenter", async () => {
  const { readChange } = await prepareDeploy();
  expect([await readChange({ datacenter: "dc2" }), await readChange({ clusterId: "other" })]).toEqual([
    null,
    null,
  ]);
});

it("says which of its snapshots a change has outlived", async () => {
  const { fixture, readChange } = await prepareDeploy();
  expect(await readChange()).toMatchObject({ isKept: false, before: { isKept: false, origin: null } });
  await fixture.addSnapshots({ before: { note: "before deploy 414" }, after: { state: "corrupt" } });
  expect(await readChange()).toMatchObject({
    isKept: false,
    before: { isKept: true, origin: { note: "before deploy 414" } },
  });
});

it.each<[string, boolean, object]>([
  ["a good one", true, {}],
  ["a damaged one", false, { state: "corrupt" }],
  ["one of another datacenter", false, { datacenter: "dc2" }],
  ["one of another cluster", false, { clusterId: "other" }],
  ["one that may already have the change", false, { takenAt: daysAgo(3) }],
])("without its own snapshot, an undo takes %s instead: %s", async (_, isTaken, columns) => {
  const { fixture, readChange } = await prepareDeploy();
  expect(await readChange()).toMatchObject({
    undoFrom: null,
    note: expect.stringContaining("no earlier one"),
  });
  await fixture.addSnapshots({
    oldest: { takenAt: daysAgo(9) },
    nearest: { takenAt: daysAgo(7), ...columns },
  });
  expect(await readChange()).toMatchObject({
    before: { snapshotId: "before", isKept: false },
    undoFrom: { snapshotId: isTaken ? "nearest" : "oldest" },
  });
});

const between = daysAgo(3);
it.each<[string, boolean, "addRestore" | "addPartialRestore", object]>([
  ["a partial restore", true, "addPartialRestore", { appliedAt: between }],
  ["the undo of an earlier one", true, "addPartialRestore", { appliedAt: daysAgo(7), undoneAt: between }],
  ["a full restore", true, "addRestore", { firstByteSentAt: between }],
  ["a restore that sent nothing", false, "addRestore", { startedAt: between, state: "cancelled" }],
  ["a restore of another datacenter", false, "addPartialRestore", { appliedAt: between, datacenter: "dc2" }],
  ["a restore before both snapshots", false, "addPartialRestore", { appliedAt: daysAgo(7) }],
  ["a restore after both snapshots", false, "addPartialRestore", { appliedAt: daysAgo(0.5) }],
])("with %s, a change may be a repair: %s", async (_, mayBeRepair, add, columns) => {
  const { fixture, readChange } = await prepareDeploy({ keys: listKeys("shop/", 2) });
  await fixture[add](columns);
  const change = await readChange();
  expect(change?.mayBeRepair).toBe(mayBeRepair);
});

it("lists four lines at first, and on request all of them and the background", async () => {
  const { readChange, addHeartbeats } = await prepareDeploy({
    keys: [...beats, ...listKeys("shop/s{n}/port", 6)],
  });
  await addHeartbeats();
  expect(await readChange()).toMatchObject({ lineCount: 6, lines: { length: 4 }, background: { lines: [] } });
  const change = await readChange({ lines: "all" });
  const lines = [...(change?.lines ?? []), ...(change?.background.lines ?? [])];
  expect(lines.map(({ title, countText }) => `${toPlainText(title)} ${countText}`).slice(-2)).toEqual([
    "shop/s5/port Changed",
    "beats/ 3 changed",
  ]);
});
