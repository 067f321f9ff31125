import { createHash } from "node:crypto";
import { readFileSync, rmSync } from "node:fs";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { type FaultProxy, startFaultProxy } from "#testing/faults/fault-proxy.ts";
import type { HoldExchange } from "#testing/faults/fault-types.ts";
import { startKillableServer } from "#testing/faults/killable-server.ts";
import { removeTempFolder } from "#testing/leftovers.ts";
import { newDataFolder, startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { type S3Server, startS3Server } from "#testing/s3-server.ts";

const bucket = "far-away";

/** The steps at which the process is killed. Each has its own destination, so that one kill interrupts all of them. */
const steps: Record<string, { method: string; at: HoldExchange["at"] }> = {
  sending: { method: "PUT", at: { afterBytes: 1_000 } },
  "sent, and not told": { method: "PUT", at: "answer" },
  "reading back": { method: "GET", at: "answer" },
};
const folderOf = (step: string): string => `${step.replace(/\W+/g, "-")}/`;

describe("a process that is killed", () => {
  let consul: SingleServer;
  let s3: S3Server;
  let proxy: FaultProxy;
  let snapkeep: TestRuntime;
  const dataFolder = newDataFolder();

  const start = () => startRuntime({ consulAddress: consul.server.httpAddress, dataFolder });
  const add = (name: string, change: object = {}) => {
    const { accessKeyId, secretAccessKey } = s3;
    const keys = { accessKeyId, secretAccessKey, endpoint: proxy.address };
    const config = { kind: "s3" as const, bucket, prefix: folderOf(name), ...keys };
    return snapkeep.execute("copies.saveDestination", { encryption: "none", name, config, ...change });
  };
  const copies = async () => (await snapkeep.execute("copies.list", {})).rows;
  const pathOf = (step: string): string => `/${bucket}/${folderOf(step)}`;

  /** Starts a separate process with the same data, and kills it when it reaches the held requests. */
  async function killWhile(held: readonly { reached: Promise<void> }[]): Promise<void> {
    await snapkeep.stop();
    const victim = await startKillableServer({ consulAddress: consul.server.httpAddress, dataFolder });
    await Promise.all(held.map(({ reached }) => reached));
    await victim.kill();
    await proxy.clear();
    snapkeep = await start();
    await snapkeep.runtime.copy();
  }

  beforeAll(async () => {
    [consul, s3] = await Promise.all([startConsulServer({ dev: true }), startS3Server()]);
    await s3.createBucket(bucket);
    proxy = await startFaultProxy({ target: s3.endpoint });
    snapkeep = await start();
  });
  afterAll(async () => {
    await snapkeep?.stop();
    await proxy?.stop();
    s3?.stop();
    await consul?.stop();
    removeTempFolder(dataFolder);
  });

  it("while it copies has every copy afterwards", async () => {
    for (const step of Object.keys(steps)) await add(step);
    const held = Object.entries(steps).map(([step, { method, at }]) =>
      proxy.hold(at, { method, path: pathOf(step) }),
    );
    await snapkeep.takeIndexed();
    await killWhile(await Promise.all(held));
    const found = await copies();
    expect(found.map(({ state }) => state)).toEqual(Object.keys(steps).map(() => "good"));
  });

  it("while it repairs an archive has the complete archive afterwards", async () => {
    const taken = await snapkeep.takeIndexed();
    await snapkeep.runtime.copy();
    const file = snapkeep.archivePath(taken.id);
    const held = await proxy.hold("answer", { method: "GET" });
    rmSync(file);
    await snapkeep.execute("snapshots.archive", { id: taken.id });
    await killWhile([held]);
    const sha256 = createHash("sha256").update(readFileSync(file)).digest("hex");
    expect(sha256).toBe(taken.archiveSha256);
  });

  it("while it deletes an expired copy has no row for it afterwards", async () => {
    await add("short", { outliveDays: 0 });
    const taken = await snapkeep.takeIndexed();
    // The latest good copy always stays.
    await snapkeep.takeIndexed();
    await snapkeep.runtime.copy();
    const held = await proxy.hold("answer", { method: "DELETE", path: pathOf("short") });
    await snapkeep.execute("snapshots.delete", { id: taken.id });
    const own = async () => (await copies()).filter(({ snapshotId }) => snapshotId === taken.id);
    expect(await own()).toHaveLength(4);
    await killWhile([held]);
    // The other three stay a month longer.
    expect(await own()).toHaveLength(3);
  });
});
