import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { writeKey } from "#testing/consul-http.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { startRuntime, type TestRuntime } from "#testing/runtime.ts";

let consul: SingleServer;
const fixture = makeTempFolder("snapkeep-sealed-");
beforeAll(async () => {
  consul = await startConsulServer({ dev: true });
});
afterAll(async () => {
  await consul?.stop();
  removeTempFolder(fixture);
});

let passedMs = 0;
const clock = { nowMs: () => Date.now() + passedMs, monotonicMs: () => performance.now() + passedMs };
const start = (more: Partial<Parameters<typeof startRuntime>[0]> = {}) =>
  startRuntime({ consulAddress: consul.server.httpAddress, clock, ...more });

async function encrypt(snapkeep: TestRuntime, id: string): Promise<void> {
  const { recoveryKey } = await snapkeep.execute("copies.beginKeys", { id });
  await snapkeep.execute("copies.confirmKeys", { id, recoveryKey });
}

/** Two snapshots; the older one exists only as an encrypted copy. */
async function withOneAway(name: string) {
  const disk = path.join(fixture, name);
  mkdirSync(disk);
  const config = { kind: "folder", path: disk } as const;
  const snapkeep = await start();
  const { id } = await snapkeep.execute("copies.saveDestination", {
    encryption: "none",
    name,
    giveUpDays: 0,
    config,
  });
  await encrypt(snapkeep, id);
  const ids: string[] = [];
  for (const value of ["1", "2"]) {
    await writeKey(consul.target(), "k", value);
    ids.push((await snapkeep.take()).id);
    passedMs += 60_000;
    await snapkeep.runtime.copy();
  }
  expect((await snapkeep.snapshotRow(ids[0] ?? ""))?.awayAt).not.toBeNull();
  return { snapkeep, id, disk, config, older: ids[0] ?? "", newer: ids[1] ?? "" };
}

it("an encrypted copy that was changed is damaged, and replaced while its archive is here", async () => {
  const { snapkeep, disk, older, newer } = await withOneAway("changed");
  for (const name of readdirSync(disk, { recursive: true, encoding: "utf8" })) {
    if (!name.endsWith(".age")) continue;
    const bytes = readFileSync(path.join(disk, name));
    bytes[bytes.length - 1] = ~(bytes.at(-1) ?? 0);
    writeFileSync(path.join(disk, name), bytes);
  }
  const states = async () =>
    Object.fromEntries(
      (await snapkeep.execute("copies.list", {})).rows.map((one) => [one.snapshotId, one.state]),
    );
  passedMs += 31 * 24 * 3_600_000;
  for (let look = 0; look < 4; look += 1) await snapkeep.runtime.copy();
  expect(await states()).toEqual({ [newer]: "good", [older]: "damaged" });
  expect(await snapkeep.snapshotRow(older)).toMatchObject({ state: "corrupt" });
  await snapkeep.remove();
});

it("an archive that only a lost key opens is called damaged at once, and the recovery kit is named", async () => {
  const { snapkeep, id, config, older, newer } = await withOneAway("lost");
  await snapkeep.stop();
  const env = { SNAPKEEP_SECRET: "another-secret-0123456789-0123456789", SNAPKEEP_KEY_LOST: "true" };
  const after = await start({ dataFolder: snapkeep.dataFolder, env });
  await after.execute("copies.saveDestination", { id, name: "lost", giveUpDays: 0, config });
  await encrypt(after, id);
  await after.runtime.copy();
  expect(await after.snapshotRow(newer)).toMatchObject({ state: "verified", awayAt: null });
  expect(await after.snapshotRow(older)).toMatchObject({
    state: "corrupt",
    failureText: expect.stringContaining("Decrypt it with its recovery kit."),
  });
  await after.remove();
});
