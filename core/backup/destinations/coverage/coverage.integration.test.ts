import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { dayMs } from "#core/kernel/time/durations.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { clusterId, startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { type S3Server, startS3Server } from "#testing/s3-server.ts";

describe("after the loss of this host", () => {
  let consul: SingleServer;
  let s3: S3Server;
  let snapkeep: TestRuntime;
  let folder: string;
  let nowMs = Date.parse("2027-03-01T12:00:00Z");

  beforeAll(async () => {
    consul = await startConsulServer({ dev: true });
    s3 = await startS3Server();
    folder = makeTempFolder("snapkeep-coverage-");
    snapkeep = await startRuntime({
      consulAddress: consul.server.httpAddress,
      clock: { nowMs: () => nowMs, monotonicMs: () => performance.now() + nowMs },
    });
  });
  afterAll(async () => {
    await snapkeep?.remove();
    removeTempFolder(folder);
    s3?.stop();
    await consul?.stop();
  });

  const coverage = () => snapkeep.execute("copies.coverage", {});
  const take = async () => {
    nowMs += 3_600_000;
    return new Date((await snapkeep.take()).takenAt).toISOString();
  };
  const bucket = async (name: string) => {
    await s3.createBucket(name);
    const { endpoint, accessKeyId, secretAccessKey } = s3;
    return { kind: "s3", bucket: name, endpoint, accessKeyId, secretAccessKey } as const;
  };

  it("is listed for each datacenter, without copies on the same disk as the archives", {
    tags: "linux",
  }, async () => {
    const first = await take();
    nowMs += 1_000;
    await snapkeep.execute("copies.saveDestination", {
      encryption: "none",
      name: "folder",
      config: { kind: "folder", path: folder },
    });
    const second = await take();
    await snapkeep.runtime.copy();
    const { destinations, datacenters, troubles } = await coverage();
    expect(destinations).toMatchObject([{ name: "folder", lostWith: "disk", isSealed: false }]);
    expect(datacenters).toMatchObject([
      { clusterId, datacenter: "dc1", snapshots: 2, onlyHere: 2, latestAt: second, latestAwayAt: null },
    ]);
    expect(datacenters[0]?.copies).toMatchObject([{ state: "good", latestAt: second, behind: 0 }]);
    expect(troubles).toEqual([]);
    expect((await snapkeep.execute("copies.destinations", {})).destinations[0]?.older).toBe(1);

    const { id } = await snapkeep.execute("copies.saveDestination", {
      encryption: "none",
      name: "away",
      config: await bucket("coverage"),
    });
    expect((await coverage()).datacenters[0]?.copies).toMatchObject([
      { state: "none", latestAt: null, behind: 2 },
      { state: "good" },
    ]);
    await snapkeep.execute("copies.copyOlder", { id });
    await snapkeep.runtime.copy();
    const [dc1] = (await coverage()).datacenters;
    expect(dc1).toMatchObject({ onlyHere: 0, latestAwayAt: second });
    expect(first < second).toBe(true);
    const { rows } = await snapkeep.execute("copies.list", {});
    expect(new Set(rows.map((copy) => `${copy.destinationName} ${copy.isElsewhere}`))).toEqual(
      new Set(["folder false", "away true"]),
    );
  });

  it("lists copies that can't be created, with the reason, until the next attempt", async () => {
    const { destinations } = await coverage();
    const away = destinations.find(({ name }) => name === "away");
    s3.stop();
    const third = await take();
    await snapkeep.runtime.copy();
    const late = await coverage();
    expect(late.datacenters[0]).toMatchObject({ snapshots: 3, onlyHere: 1 });
    expect(late.datacenters[0]?.copies[0]).toMatchObject({ state: "late", behind: 1 });
    expect(late.troubles).toMatchObject([
      { destinationId: away?.id, datacenter: "dc1", state: "waiting", copies: 1, takenAt: third },
    ]);
    expect(late.troubles[0]?.text).toBeTruthy();
    expect(Date.parse(late.troubles[0]?.nextTryAt ?? "")).toBeGreaterThan(nowMs);
    await snapkeep.execute("copies.retry", { id: away?.id ?? "" });
    expect(Date.parse((await coverage()).troubles[0]?.nextTryAt ?? "")).toBe(nowMs);
  });

  it("counts a damaged copy as none", async () => {
    const there = path.join(folder, "default", "dc1");
    for (const file of readdirSync(there).map((name) => path.join(there, name)))
      writeFileSync(file, readFileSync(file).reverse());
    nowMs += 31 * dayMs;
    await snapkeep.runtime.copy();
    const damaged = (await coverage()).troubles.filter(({ state }) => state === "damaged");
    expect(damaged).toMatchObject([{ copies: 1, text: "The copy was changed." }]);
  });
});
