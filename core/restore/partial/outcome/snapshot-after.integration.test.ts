import { afterAll, beforeAll, beforeEach, expect, it } from "vitest";
import { afterRestoreName } from "#core/backup/snapshots/names.ts";
import { hourMs, minuteMs } from "#core/kernel/time/durations.ts";
import { writeKey } from "#testing/consul-http.ts";
import {
  openPartialRestoreFixture,
  type PartialRestoreFixture,
} from "#testing/fixtures/partial-restore-fixture.ts";
import { clusterId } from "#testing/runtime.ts";
import { waitFor } from "#testing/wait-for.ts";

let fixture: PartialRestoreFixture;
let passedMs = 0;
const clock = { nowMs: () => Date.now() + passedMs, monotonicMs: () => performance.now() + passedMs };

const listSnapshots = async () => (await fixture.snapkeep().execute("snapshots.list", {})).rows;

/** Runs the background work, and returns the snapshots that it took. */
async function followUp() {
  const earlierIds = (await listSnapshots()).map(({ id }) => id);
  await fixture.snapkeep().runtime.checkRemovals();
  return waitFor("the snapshots to end", async () => {
    const rows = (await listSnapshots()).filter(({ id }) => !earlierIds.includes(id));
    return rows.some(({ state }) => state === "taking") ? null : rows;
  });
}
const restore = async () => fixture.apply((await fixture.plan([{ prefix: "shop/" }])).id);
async function undoDeploy() {
  await writeKey(fixture.target, "shop/url", "bad");
  return restore();
}
const oneSnapshot = [{ state: "verified", byName: afterRestoreName }];

beforeAll(async () => {
  fixture = await openPartialRestoreFixture((target) => writeKey(target, "shop/url", "good"), { clock });
});
afterAll(() => fixture?.close());
beforeEach(() => fixture.proxy.clear());

it("takes no snapshot after a restore that wrote nothing", async () => {
  await restore();
  expect(await followUp()).toEqual([]);
});

it("takes one snapshot for several restores, also after a restart, and another after an undo", async () => {
  await undoDeploy();
  const { id } = await undoDeploy();
  await fixture.startAgain();
  expect(await followUp()).toMatchObject(oneSnapshot);
  expect(await followUp()).toEqual([]);
  await fixture.undo(id);
  expect(await followUp()).toMatchObject(oneSnapshot);
});

it("takes no snapshot if a user has taken one since", async () => {
  await undoDeploy();
  await fixture.snapkeep().take();
  expect(await followUp()).toEqual([]);
});

it("tries a failed snapshot again after a pause", async () => {
  await undoDeploy();
  await fixture.proxy.use(
    { kind: "answer-at-once", status: 403, text: "Permission denied" },
    { path: "/v1/snapshot" },
  );
  expect(await followUp()).toMatchObject([{ state: "failed" }]);
  await fixture.proxy.clear();
  expect(await followUp()).toEqual([]);
  passedMs += 2 * minuteMs;
  expect(await followUp()).toMatchObject(oneSnapshot);
});

it("displaces no snapshot in retention, which keeps the source for a day", async () => {
  const { execute, runtime, take } = fixture.snapkeep();
  const manual = await take();
  await undoDeploy();
  const [after] = await followUp();
  await execute("retention.save", { clusterId, last: 1, leastDays: 0 });
  async function listIdsAfter(ms: number): Promise<string[]> {
    passedMs += ms;
    await runtime.sweep();
    return (await listSnapshots()).filter(({ state }) => state === "verified").map(({ id }) => id);
  }
  expect(await listIdsAfter(23 * hourMs)).toEqual([after?.id, manual.id, fixture.snapshotId]);
  expect(await listIdsAfter(2 * hourMs)).toEqual([after?.id, manual.id]);
});
