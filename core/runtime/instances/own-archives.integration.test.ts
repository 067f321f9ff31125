import { existsSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { makeTempFolder } from "#testing/leftovers.ts";
import { newDataFolder, startRuntime } from "#testing/runtime.ts";

let consul: SingleServer;
beforeAll(async () => {
  consul = await startConsulServer({ dev: true });
});
afterAll(() => consul?.stop());

it("hosts with separate archive folders take over from each other, and open all snapshots that have a copy", async () => {
  const dataFolder = newDataFolder();
  const hosts = { a: makeTempFolder("snapkeep-host-a-"), b: makeTempFolder("snapkeep-host-b-") };
  const bucket = makeTempFolder("snapkeep-bucket-");
  const startOn = (host: keyof typeof hosts) =>
    startRuntime({
      consulAddress: consul.server.httpAddress,
      dataFolder,
      env: { SNAPKEEP_ARCHIVES: hosts[host], SNAPKEEP_NEW_ARCHIVES: "true" },
    });
  const isOn = (host: keyof typeof hosts, id: string) => existsSync(path.join(hosts[host], `${id}.snap`));

  let snapkeep = await startOn("a");
  await snapkeep.execute("copies.saveDestination", {
    encryption: "none",
    name: "bucket",
    config: { kind: "folder", path: bucket },
  });
  const first = await snapkeep.take();
  await snapkeep.runtime.copy();
  await snapkeep.stop();

  snapkeep = await startOn("b");
  expect(isOn("b", first.id)).toBe(false);
  expect(await snapkeep.snapshotRow(first.id)).toMatchObject({
    state: "verified",
    awayAt: expect.any(String),
  });
  const second = await snapkeep.take();
  await snapkeep.runtime.copy();
  await snapkeep.execute("contents.search", { id: first.id, pattern: "*" });
  expect(isOn("b", first.id)).toBe(true);
  await snapkeep.stop();

  snapkeep = await startOn("a");
  expect(await snapkeep.snapshotRow(first.id)).toMatchObject({ state: "verified", awayAt: null });
  expect(await snapkeep.snapshotRow(second.id)).toMatchObject({
    state: "verified",
    awayAt: expect.any(String),
  });
  await snapkeep.execute("contents.search", { id: second.id, pattern: "*" });
  expect(isOn("a", second.id)).toBe(true);
  await snapkeep.stop();
});
