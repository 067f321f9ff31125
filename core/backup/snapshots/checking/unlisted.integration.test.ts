import { copyFileSync } from "node:fs";
import { afterAll, beforeAll, expect, it } from "vitest";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { startRuntime, type TestRuntime } from "#testing/runtime.ts";

let consul: SingleServer;
let snapkeep: TestRuntime;
let nowMs = Date.parse("2027-03-01T12:00:00Z");
beforeAll(async () => {
  consul = await startConsulServer({ dev: true });
  const clock = { nowMs: () => nowMs, monotonicMs: () => performance.now() + nowMs };
  snapkeep = await startRuntime({ consulAddress: consul.server.httpAddress, clock });
});
afterAll(async () => {
  await snapkeep?.remove();
  await consul?.stop();
});

it("archives that an older database doesn't list raise an alert, unless they were just added", async () => {
  const told = async () => {
    await snapkeep.runtime.watch();
    const { alarms: alerts } = await snapkeep.execute("alerts.list", {});
    return alerts.filter(({ condition }) => condition === "records").map(({ title }) => title);
  };
  const { id } = await snapkeep.take();
  copyFileSync(snapkeep.archivePath(id), snapkeep.archivePath("s-00000000tody"));
  nowMs += 11 * 60_000;
  expect(await told()).toEqual([]);
  nowMs += 11 * 60_000;
  expect(await told()).toEqual(["1 archive is not in the history."]);
});
