import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { writeArchive } from "#testing/data/archive-writer.ts";
import { startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { type S3Server, startS3Server } from "#testing/s3-server.ts";

/**
 * A listing has 1,000 objects, and 250 files are looked up at once, so both have a second page. Unfinished files are
 * listed, but not read.
 */
const others = Array.from({ length: 1_000 }, (_, at) => `consul/logs/${at}${at < 250 ? "" : ".partial"}`);

describe("a bucket with more objects than one listing has", () => {
  let s3: S3Server;
  let snapkeep: TestRuntime;
  beforeAll(async () => {
    s3 = await startS3Server();
    await s3.createBucket("backups");
    await s3.fill("backups", others);
    // The first and the last of the list, and one in between.
    for (const [at, name] of ["0.snap", "logs/2000.snap", "z/1700000000.snap"].entries())
      await s3.put("backups", `consul/${name}`, writeArchive({ meta: { Index: 100 + at } }));
    await s3.put("backups", "other/1.snap", writeArchive({ meta: { Index: 200 } }));
    // These tests don't use Consul.
    snapkeep = await startRuntime({ consulAddress: "" });
  });
  afterAll(async () => {
    await snapkeep?.remove();
    s3?.stop();
  });

  it("shows every snapshot below its prefix, and none from beside it", async () => {
    const { endpoint, accessKeyId, secretAccessKey } = s3;
    const config = {
      kind: "s3" as const,
      bucket: "backups",
      prefix: "consul/",
      endpoint,
      accessKeyId,
      secretAccessKey,
    };
    await snapkeep.execute("copies.saveDestination", {
      encryption: "none",
      name: "bucket",
      adopts: true,
      config,
    });
    await snapkeep.runtime.copy();
    const [destination] = (await snapkeep.execute("copies.destinations", {})).destinations;
    expect(destination).toMatchObject({ searchText: null, counts: { good: 3 } });
    const { rows } = await snapkeep.execute("snapshots.list", {});
    expect(rows.map(({ raftIndex }) => raftIndex).sort()).toEqual([100, 101, 102]);
  });
});
