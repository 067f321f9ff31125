import { rmSync } from "node:fs";
import { expect, it } from "vitest";
import { dayMs } from "#core/kernel/time/durations.ts";
import {
  check,
  fill,
  first,
  prepareLossFixture,
  remove,
  snapkeep,
  stored,
  take,
} from "#testing/fixtures/loss-fixture.ts";
import { restoreWords } from "#testing/fixtures/restore-fixture.ts";
import { clusterId } from "#testing/runtime.ts";

prepareLossFixture();

const page = () => snapkeep.execute("datacenters.get", { clusterId, datacenter: "dc1" });
const toRestore = async () => (await page()).toRestore;

it("a wiped snapshot isn't the one to restore, even before its summary, until the loss is marked as intended", async () => {
  expect(await toRestore()).toMatchObject({ pick: "latest", latest: { id: first }, complete: null });
  await check();
  await remove("");
  const { id } = await snapkeep.take();
  const wiped = { pick: "complete", latest: { id }, complete: { id: first } };
  expect(await page()).toMatchObject({ toRestore: wiped, pickedId: first });

  const later = await take(10 * dayMs);
  const choice = await toRestore();
  expect(choice).toMatchObject({
    ...wiped,
    latest: { id: later },
    reason: expect.stringContaining("180 of 180 keys"),
  });
  expect((await snapkeep.execute("datacenters.list", {})).datacenters).toMatchObject([
    { lastGoodAt: choice?.latest.takenAt },
  ]);

  await snapkeep.execute("losses.markIntended", {
    id: (await stored()).losses[0]?.id ?? "",
    reason: "retired",
  });
  expect(await page()).toMatchObject({ toRestore: { pick: "latest" }, pickedId: later });
});

it("a wiped snapshot is recognized without its index", async () => {
  await check();
  await remove("");
  // The latest snapshot would get a new index from its archive.
  const archive = snapkeep.archivePath((await snapkeep.takeScheduled()).id);
  for (const file of [archive, archive.replace(/snap$/, "contents")]) rmSync(file);
  expect(await toRestore()).toMatchObject({ pick: "complete", complete: { id: first } });
});

it("after an old loss, the user has to choose a snapshot until most of its records are back", async () => {
  await remove("app/");
  await take();
  await take(20 * dayMs);
  await take(40 * dayMs);
  expect(await page()).toMatchObject({
    toRestore: { pick: "none", complete: { id: first }, reason: expect.stringContaining("60 days") },
    pickedId: expect.any(String),
  });
  await fill("app/", 99);
  const id = await take();
  expect(await toRestore()).toMatchObject({ pick: "latest", latest: { id } });
});

it("a full restore of a smaller snapshot is intended, but a rollback to an accident isn't", async () => {
  const words = restoreWords(() => snapkeep, first);
  await fill("unwanted/", 400);
  await take();
  await check();
  expect((await words.preflight()).lines.find(({ name }) => name === "age")?.todo).toContain(
    "A newer snapshot",
  );
  await words.restore();
  await take();
  expect(await toRestore()).toMatchObject({ pick: "latest" });

  await remove("");
  await check();
  const { id } = await words.restore();
  await check();
  const rollback = await snapkeep.execute("restores.returnToSafety", {
    id,
    confirmDatacenter: "dc1",
    reason: "a test",
  });
  await words.ended(rollback.id);
  await take();
  expect(await toRestore()).toMatchObject({
    pick: "complete",
    reason: expect.stringContaining("180 of 180"),
  });
});

it("restoring a wiped snapshot doesn't make the wipe intended", async () => {
  await remove("");
  const wiped = await take();
  await check();
  expect(await restoreWords(() => snapkeep, wiped).restore()).toMatchObject({ state: "succeeded" });
  await take();
  expect(await toRestore()).toMatchObject({ pick: "complete", complete: { id: first } });
});
