import { rmSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { dayMs, hourMs } from "#core/kernel/time/durations.ts";
import { type CopyFixture, copyDataFolder, prepareCopyFixtures } from "#testing/fixtures/copy-fixture.ts";
import type { TestRuntime } from "#testing/runtime.ts";
import { isOnPostgresql } from "#testing/test-records.ts";

const newFixture = prepareCopyFixtures();

type Act = (fixture: CopyFixture) => unknown;
type Story = {
  /** What the original does before and after its data folder is copied. */
  before?: Act;
  after?: Act;
  /** What happens while the copy runs. */
  later?: (fixture: CopyFixture, moved: TestRuntime) => unknown;
};

async function work(fixture: CopyFixture, ms: number, instance = fixture.snapkeep): Promise<void> {
  await fixture.pass(ms, instance);
  await instance.runtime.backUp();
  await instance.runtime.sweep();
}

/** Starts a copy of a data folder with two snapshots, and runs it for 31 days. */
async function move({ before, after, later }: Story) {
  const fixture = await newFixture();
  await fixture.take(2);
  await work(fixture, hourMs);
  await before?.(fixture);
  const copy = path.join(fixture.folder, "bigger");
  copyDataFolder(fixture.dataFolder, copy);
  await after?.(fixture);
  await fixture.snapkeep.stop();
  const moved = await fixture.startOther(copy);
  const listKept = () => moved.execute("retention.kept", {});
  await moved.runtime.watch();
  for (const ms of [hourMs, 29 * dayMs]) await work(fixture, ms, moved);
  expect((await listKept()).count).toBeGreaterThanOrEqual(2);
  await later?.(fixture, moved);
  for (const ms of [dayMs, dayMs]) await work(fixture, ms, moved);
  await moved.runtime.watch();
  const { alarms } = await moved.execute("alerts.list", {});
  return {
    moved,
    kept: listKept,
    alert: alarms.find(({ condition, endedAt }) => condition === "records" && endedAt === null),
  };
}

it("a database that was only moved releases its snapshots after 30 days, if it has backups that prove it", async () => {
  const { kept, alert } = await move({});
  // Snapkeep doesn't back up PostgreSQL.
  expect([(await kept()).count, alert?.severity]).toEqual(isOnPostgresql ? [2, "notice"] : [0, undefined]);
});

it.each<[string, Story]>([
  [
    "it has no destination",
    { before: ({ snapkeep, id }) => snapkeep.execute("copies.removeDestination", { id }) },
  ],
  ["the marker is newer", { after: (fixture) => fixture.restart() }],
  ["the marker is gone", { later: ({ disk }) => rmSync(path.join(disk, "snapkeep-destination.json")) }],
  ["a copy is newer", { after: (fixture) => fixture.take() }],
  [
    "the destination is removed",
    { later: ({ id }, moved) => moved.execute("copies.removeDestination", { id }) },
  ],
  ["the destination can't be read", { later: ({ disk }) => rmSync(disk, { recursive: true }) }],
])("a copied database keeps them, with a notice, until they are released if %s", async (_, story) => {
  const { moved, kept, alert } = await move(story);
  expect(alert?.severity).toBe("notice");
  const { count, bytes, rows } = await kept();
  expect([count, bytes]).toEqual([rows.length, rows.reduce((sum, row) => sum + row.bytes, 0)]);
  expect(rows.at(-1)?.reason).toBe("Snapkeep's database is a copy of another database.");
  await moved.execute("retention.releaseKept", {});
  expect((await kept()).count).toBe(0);
});

it("and if the original starts again", async () => {
  const { kept } = await move({
    later: async (fixture) => (await fixture.startOther(fixture.dataFolder)).stop(),
  });
  expect((await kept()).count).toBe(2);
});

it("and if the original has backed up a later pin", async () => {
  const { kept } = await move({
    async after(original) {
      await original.snapkeep.execute("snapshots.pin", { id: original.onDisk()[0] ?? "", pinned: true });
      await work(original, hourMs);
    },
  });
  expect((await kept()).count).toBe(2);
});
