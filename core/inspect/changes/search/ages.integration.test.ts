import { describe, expect, it } from "vitest";
import { dayMs, minuteMs } from "#core/kernel/time/durations.ts";
import { dataMigrationsSettingKey } from "#core/runtime/database/data-migrations.ts";
import { callConsul } from "#testing/consul-http.ts";
import {
  alerts,
  call,
  channel,
  check,
  checkTwice,
  consul,
  counts,
  fill,
  first,
  prepareLossFixture,
  remove,
  restore,
  secondLook,
  snapkeep,
  startAgain,
  stored,
  take,
} from "#testing/fixtures/loss-fixture.ts";
import { askRecords } from "#testing/test-records.ts";

prepareLossFixture();

const newest = async (afterMs?: number) =>
  (await check(afterMs)).losses.filter(({ missingIn }) => missingIn === null);

/** Three previews come and go beside the folders of `payments/`, which are many raft indexes older. */
async function runPreviews(hasEntries = false): Promise<void> {
  for (let write = 0; write < 60; write += 1) await call("PUT", "kv/app/0", write);
  for (const number of [1, 2, 3]) {
    await fill(`payments/preview-${number}/`, 20);
    if (hasEntries) await call("PUT", "config", { Kind: "service-defaults", Name: "preview" });
    await take();
    await remove(`payments/preview-${number}/`);
    if (hasEntries) await call("DELETE", "config/service-defaults/preview");
    await take();
  }
}

it("alerts on an old folder among previews, also after a restore has recreated its keys", async () => {
  const usual = await channel("usual");
  await runPreviews();
  expect([await usual(), await counts()]).toEqual([[], [20, 20, 20]]);
  await remove("payments/limits/");
  const [loss] = (await checkTwice()).losses;
  expect(await usual()).toMatchObject([{ type: "alarm.raised", severity: "warning" }]);
  await restore(loss);
  await take();
  const taught = await askRecords(
    snapkeep.dataFolder,
    `SELECT "id" FROM "SnapshotAges" WHERE "agesJson" LIKE '%"ages"%"levels":3%'`,
  );
  expect(taught).toHaveLength(3);
  await remove("payments/limits/");
  expect(await newest()).toMatchObject([{ count: 20, severity: "warning" }]);
});

it("restores a deleted folder and config entry with their young parts, and without the preview beside them", async () => {
  const gateway = (...names: string[]) =>
    call("PUT", "config", {
      Kind: "terminating-gateway",
      Name: "out",
      Services: names.map((Name) => ({ Name })),
    });
  await gateway("old");
  await take(8 * dayMs);
  await gateway("old", "young");
  await fill("payments/limits/new/", 5);
  await runPreviews(true);
  await fill("payments/preview-4/", 20);
  await take();
  for (const folder of ["limits", "preview-4"]) await remove(`payments/${folder}/`);
  await call("DELETE", "config/terminating-gateway/out");
  expect(await restore((await newest())[0])).toBe(26);
  const entry = await callConsul(consul.target(), "GET", "/v1/config/terminating-gateway/out");
  expect(entry).toMatchObject({ Services: [{ Name: "old" }, { Name: "young" }] });
  await call("DELETE", "config/terminating-gateway/out");
});

it("sends three alerts for a day-long cleanup, and an accident in the same folder a day later", async () => {
  const applications = [...Array(24).keys()];
  await fill("other/", 400);
  for (const number of applications) await fill(`payments/retired-${number}/`, 10);
  await take();
  await take(31 * dayMs);
  const usual = await channel("usual", { repeatHours: 0 });
  // No schedule takes a snapshot, so the deletion check sees ever more missing keys.
  for (const number of applications) {
    await remove(`payments/retired-${number}/`);
    if ((await newest(55 * minuteMs))[0]?.severity === "warning") await secondLook();
  }
  await take();
  expect(await usual()).toMatchObject(Array(3).fill({ type: "alarm.raised", severity: "warning" }));
  await take(dayMs);
  await remove("payments/limits/");
  expect(await newest()).toMatchObject([{ count: 20, severity: "warning" }]);
});

it("learns from ages that were stored without turnover and sizes", async () => {
  for (const _ of [1, 2]) await take();
  await askRecords(
    snapkeep.dataFolder,
    `UPDATE "SnapshotAges" SET "agesJson" = '{"ages":{"payments/":1000000}}'`,
  );
  await take(2 * dayMs);
  await remove("payments/limits/");
  expect(await newest()).toMatchObject([{ count: 20, severity: "notice" }]);
});

it("sends no alert for keys that were replaced, and keeps their loss", async () => {
  const usual = await channel("usual");
  await remove("payments/limits/");
  await fill("payments/quotas/", 20);
  expect((await checkTwice()).losses).toMatchObject([
    { count: 20, severity: "notice", snapshot: { snapshotId: first } },
  ]);
  expect(await usual()).toEqual([]);
});

it("alerts on a team's folder while another team deploys as many keys", async () => {
  for (const team of ["orders", "billing"]) await fill(`config/prod/${team}/`, 20);
  await take();
  await take(8 * dayMs);
  const usual = await channel("usual");
  await fill("config/prod/orders/flags/", 20);
  await remove("config/prod/billing/");
  expect((await checkTwice()).losses).toMatchObject([{ count: 20, severity: "warning" }]);
  expect(await usual()).toMatchObject([{ type: "alarm.raised", severity: "warning" }]);
});

it.each([
  ["2.0 counts", "", "notice"],
  ["today doesn't count", ',"levels":3', "warning"],
])("a lesson of %s for the subfolders of its group", async (_, levels, severity) => {
  await fill("payments/routes/eu/old/", 20);
  for (const _ of [1, 2]) await take();
  const agesJson = `{"ages":{"payments/routes/":1000000}${levels}}`;
  await askRecords(snapkeep.dataFolder, `UPDATE "SnapshotAges" SET "agesJson" = '${agesJson}'`);
  await take(8 * dayMs);
  await remove("payments/routes/eu/old/");
  expect(await newest()).toMatchObject([{ count: 20, severity }]);
});

it("keeps the snapshot of a young config entry as long as that of an old one", async () => {
  await call("PUT", "config", { Kind: "service-defaults", Name: "young" });
  await take();
  await call("DELETE", "config/service-defaults/young");
  expect((await checkTwice()).losses).toMatchObject([{ severity: "notice" }]);
  expect(await askRecords(snapkeep.dataFolder, `SELECT "level" FROM "Loss"`)).toEqual([{ level: "warning" }]);
});

describe("a token", () => {
  const create = async (ServiceName: string) =>
    (await call<{ AccessorID: string }>("PUT", "acl/token", { ServiceIdentities: [{ ServiceName }] }))
      .AccessorID;

  it("is in the alert and the button of the keys that went with it", async () => {
    const token = await create("limits");
    await take(8 * dayMs);
    await call("DELETE", `acl/token/${token}`);
    await remove("payments/limits/");
    const { losses } = await checkTwice();
    expect(await alerts()).toMatchObject([{ title: "dc1 in default is missing 20 keys and 1 ACL token." }]);
    expect(await restore(losses[0])).toBe(21);
  });

  it("is back once its secret works under another ID", async () => {
    const body = { SecretID: crypto.randomUUID(), ServiceIdentities: [{ ServiceName: "same-secret" }] };
    const { AccessorID } = await call<{ AccessorID: string }>("PUT", "acl/token", body);
    await take(8 * dayMs);
    await call("DELETE", `acl/token/${AccessorID}`);
    await take();
    expect((await checkTwice()).losses).toMatchObject([{ parts: [{ names: [AccessorID] }] }]);
    await call("PUT", "acl/token", body);
    await take();
    expect((await stored()).losses).toEqual([]);
  });

  it("is essential while no other token has its permissions", async () => {
    const [rotated, only] = [await create("rotated"), await create("only")];
    await take(8 * dayMs);
    await create("rotated");
    for (const token of [rotated, only]) await call("DELETE", `acl/token/${token}`);
    await take();
    await take(2 * minuteMs);
    expect((await stored()).losses).toMatchObject([{ severity: "warning", parts: [{ names: [only] }] }]);
    await create("only");
    await take();
    // Its alert closes, but the status keeps the loss, because an application may still use the old token.
    expect([(await stored()).losses, await alerts()]).toMatchObject([[{ leads: true }], []]);
  });
});

describe("after the upgrade from 1.1", () => {
  async function upgrade(level: string): Promise<void> {
    await askRecords(snapkeep.dataFolder, `DELETE FROM "SnapshotAges"`);
    await askRecords(
      snapkeep.dataFolder,
      `DELETE FROM "Setting" WHERE "key" = '${dataMigrationsSettingKey}'`,
    );
    await askRecords(
      snapkeep.dataFolder,
      `UPDATE "Loss" SET "level" = '${level}', "currentLevel" = NULL, "alertedAt" = NULL`,
    );
    await startAgain();
  }

  it.each([
    ["notice", false],
    ["warning", true],
  ])("an old %s neither gets worse nor closes", async (severity, leads) => {
    await remove("payments/limits/");
    await checkTwice();
    await take(5 * dayMs);
    await upgrade(severity);
    await fill("payments/limits/", 1);
    await take();
    expect((await check()).losses).toMatchObject([{ count: 19, severity, leads }]);
    expect(await alerts()).toMatchObject([{ severity }]);
  });
});
