import { expect, it } from "vitest";
import { dayMs, minuteMs } from "#core/kernel/time/durations.ts";
import {
  alerts,
  call,
  channel,
  check,
  checkTwice,
  fill,
  first,
  letClockTick,
  prepareLossFixture,
  remove,
  snapkeep,
  stored,
  take,
} from "#testing/fixtures/loss-fixture.ts";
import { restoreWords } from "#testing/fixtures/restore-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { clusterId } from "#testing/runtime.ts";

prepareLossFixture();

const dc = { clusterId, datacenter: "dc1" };
const twenty = [...Array(20).keys()];
const critical = [{ type: "alarm.raised", severity: "critical" }];
const resolved = (words: string) => [{ type: "alarm.resolved", detail: expect.stringContaining(words) }];

it("closes the incident of a warning after three days, and keeps the loss", async () => {
  const usual = await channel("usual", { repeatHours: 0 });
  await remove("payments/limits/");
  await checkTwice();
  expect(await usual()).toMatchObject([{ severity: "warning" }]);
  await take(3 * dayMs - minuteMs);
  expect(await usual()).toEqual([]);
  expect((await check()).losses).toMatchObject([{ severity: "warning", leads: false }]);
  expect(await usual()).toMatchObject(resolved("Snapkeep keeps it until 2027-03-31 13:01 UTC."));
});

it("lastGood skips the second look until its loss is marked as intended", async () => {
  const lastGoodIds = async () => [(await snapkeep.execute("datacenters.get", dc)).lastGood?.id];
  await remove("payments/limits/");
  const [loss] = (await checkTwice()).losses;
  const secondLookId = loss?.missingIn?.snapshotId;
  expect(await lastGoodIds()).toEqual([first]);
  expect((await snapkeep.execute("datacenters.get", dc)).toRestore?.latest.id).toBe(secondLookId);
  await snapkeep.execute("losses.markIntended", { id: loss?.id ?? "", reason: "They were obsolete." });
  expect(await lastGoodIds()).toEqual([secondLookId]);
});

it("closes its alert once few keys are missing, but stays a warning, and keeps its size and its snapshot", async () => {
  const usual = await channel("usual");
  await remove("app/");
  await checkTwice();
  expect(await usual()).toMatchObject(critical);
  await fill("app/", 97);
  expect(await checkTwice()).toMatchObject({ losses: [{ isLarge: true, count: 3, severity: "warning" }] });
  expect(await usual()).toMatchObject(resolved("is still missing 3 keys"));
  const { rows } = await snapkeep.execute("datacenters.timeline", dc);
  expect(rows.find(({ kind }) => kind === "loss")?.detail).toBe("100 keys, 3 keys still missing");
  expect(await refusal(snapkeep.execute("snapshots.delete", { id: first }))).toContain("the last snapshot");

  await take(3 * dayMs);
  await remove("app/");
  await checkTwice();
  expect(await usual()).toMatchObject(critical);
});

it("names the whole loss in the resolution if the records came back in steps", async () => {
  const usual = await channel("usual");
  await remove("payments/limits/");
  await checkTwice();
  await usual();
  await fill("payments/limits/", 5);
  await check();
  expect(await usual()).toEqual([]);
  await fill("payments/limits/", 20);
  await checkTwice();
  expect(await usual()).toMatchObject([
    { type: "alarm.resolved", title: expect.stringContaining("20 keys") },
  ]);
});

it("resolves a critical loss as critical, although its records came back in steps", async () => {
  const usual = await channel("usual");
  await remove("");
  await checkTwice();
  expect(await usual()).toMatchObject(critical);
  await Promise.all([fill("app/", 100), fill("payments/routes/eu/", 30), fill("payments/routes/us/", 30)]);
  await checkTwice();
  expect(await alerts()).toMatchObject([{ severity: "warning" }]);
  await fill("payments/limits/", 20);
  await checkTwice();
  expect(await usual()).toMatchObject([{ type: "alarm.resolved", severity: "critical" }]);
});

it("closes the incident when only young keys are missing, and sends the next deletion", async () => {
  const usual = await channel("usual");
  await fill("payments/limits/preview/", 15);
  await take();
  await remove("payments/limits/");
  await checkTwice();
  expect(await usual()).toMatchObject([{ severity: "warning" }]);
  await fill("payments/limits/", 20);
  await checkTwice();
  expect(await usual()).toMatchObject(resolved("is still missing 15 keys"));
  await remove("payments/limits/");
  await checkTwice();
  expect(await usual()).toMatchObject([{ type: "alarm.raised", severity: "warning" }]);
});

it("is open again after the rollback of its restore", async () => {
  const usual = await channel("usual");
  await remove("");
  const [loss] = (await checkTwice()).losses;
  await usual();
  letClockTick();
  const restores = restoreWords(() => snapkeep, first);
  const { id } = await restores.restore();
  await take();
  expect(await usual()).toMatchObject(resolved("The records are back."));
  const rollback = await snapkeep.execute("restores.returnToSafety", {
    id,
    confirmDatacenter: "dc1",
    reason: "doubts",
  });
  await restores.ended(rollback.id);
  await take();
  expect((await check()).losses).toMatchObject([{ id: loss?.id, count: 180, severity: "critical" }]);
  expect(await usual()).toMatchObject(critical);
});

it.each([
  ["without a restore", "notice"],
  ["through a restore", "critical"],
])("the second fall of a fleet that came back %s is %s", async (how, severity) => {
  async function fleet(verb: "register" | "deregister"): Promise<void> {
    for (const at of twenty)
      await call("PUT", `catalog/${verb}`, { Node: `worker-${at}`, Address: "127.0.0.1" });
  }
  await fleet("register");
  await take();
  const full = await take(40 * dayMs);
  await fleet("deregister");
  await take();
  expect((await checkTwice()).losses).toMatchObject([{ severity: "critical" }]);
  letClockTick();
  await (how === "without a restore" ? fleet("register") : restoreWords(() => snapkeep, full).restore());
  await take();
  await take(5 * dayMs);
  await fleet("deregister");
  await take();
  expect((await stored()).losses).toMatchObject([{ count: 20, severity }]);
});

it("says to register the services of an agent again, and offers no restore", async () => {
  for (const at of twenty) await call("PUT", "agent/service/register", { Name: `db-${at}` });
  await take();
  await take(40 * dayMs);
  for (const at of twenty) await call("PUT", `agent/service/deregister/db-${at}`);
  await take();
  await check();
  expect((await snapkeep.execute("datacenters.get", dc)).verdict).toMatchObject({
    sentence: expect.stringContaining("Register the 20 service instances again"),
    actions: [{ kind: "intended" }],
  });
});
