import { mkdirSync, writeFileSync } from "node:fs";
import path from "node:path";
import {
  CreateMultipartUploadCommand,
  ListMultipartUploadsCommand,
  S3Client,
  UploadPartCommand,
} from "@aws-sdk/client-s3";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import type { Driver } from "#core/engine/storage/index.ts";
import { hourMs } from "#core/kernel/time/durations.ts";
import { startGuardedDrivers } from "#testing/fixtures/guarded-drivers.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { type S3Server, startS3Server } from "#testing/s3-server.ts";
import { isCopyName } from "../copying/object-name.ts";
import { testDriver } from "../copying/test-driver.ts";

describe("leftovers in a bucket", () => {
  let s3: S3Server;
  let client: S3Client;
  let nowMs = Date.now();
  let guarded: Awaited<ReturnType<typeof startGuardedDrivers>>;
  const removeLeftovers = (driver: Driver) =>
    guarded.deletion.removeLeftovers(driver, { isOwn: isCopyName, before: new Date(nowMs - 25 * hourMs) });

  beforeAll(async () => {
    s3 = await startS3Server();
    guarded = await startGuardedDrivers();
    await s3.createBucket("open");
    await s3.createBucket("locked", { isLocked: true, lockDays: 1 });
    const { endpoint, accessKeyId, secretAccessKey } = s3;
    const credentials = { accessKeyId, secretAccessKey };
    client = new S3Client({ region: "us-east-1", endpoint, forcePathStyle: true, credentials });
  });
  afterAll(async () => {
    client?.destroy();
    s3?.stop();
    await guarded?.stop();
  });

  const open = (bucket: string): Promise<Driver> => {
    const { endpoint, accessKeyId, secretAccessKey } = s3;
    return guarded.open({ kind: "s3", bucket, endpoint, accessKeyId, secretAccessKey });
  };

  it("from a killed upload of Snapkeep are removed after a day; uploads of others are not touched", async () => {
    const own = "snapkeep/prod/dc1/2026-12-19T18-40-18Z-s-0123456789ab.snap.age";
    // The other prefix is as long as Snapkeep's, so that only its letters differ.
    const others = ["snapkeep/report.pdf", "stranger/prod/dc1/2026-12-19T18-40-18Z-s-0123456789ab.snap"];
    for (const Key of [own, ...others]) {
      const where = { Bucket: "open", Key };
      const { UploadId } = await client.send(new CreateMultipartUploadCommand(where));
      await client.send(new UploadPartCommand({ ...where, UploadId, PartNumber: 1, Body: "half" }));
    }
    const uploads = async () =>
      (await client.send(new ListMultipartUploadsCommand({ Bucket: "open" }))).Uploads?.map(({ Key }) => Key);
    const driver = await open("open");
    await removeLeftovers(driver);
    expect(await uploads()).toHaveLength(3);
    nowMs += 26 * hourMs;
    await removeLeftovers(driver);
    expect(await uploads()).toEqual(others);
    driver.close();
  });

  it("from a test that may still be running stay", async () => {
    await s3.createBucket("recent", { isLocked: true });
    await s3.put("recent", "snapkeep/snapkeep-test-1-2", Buffer.from("test"));
    const driver = await open("recent");
    await guarded.deletion.removeLeftovers(driver, {
      isOwn: isCopyName,
      before: new Date(Date.now() - hourMs),
    });
    driver.close();
    expect(await s3.versions("recent")).toHaveLength(1);
  });

  it("in a folder, from a killed process, are removed after a day; files of others are not touched", async () => {
    const folder = makeTempFolder("snapkeep-leftovers-");
    const own = "dc1/2026-12-19T18-40-18Z-s-0123456789ab.snap";
    const others = ["theirs.partial", `prod/${own}`];
    mkdirSync(path.join(folder, "prod", "dc1"), { recursive: true });
    for (const name of [...others, `prod/${own}.partial`, "snapkeep-test-1-2"])
      writeFileSync(path.join(folder, name), "half");
    const driver = await guarded.open({ kind: "folder", path: folder });
    const olderThan = (ms: number) => ({ isOwn: isCopyName, before: new Date(Date.now() + ms) });
    expect(await guarded.deletion.removeLeftovers(driver, olderThan(-hourMs))).toBe(0);
    expect(await guarded.deletion.removeLeftovers(driver, olderThan(hourMs))).toBe(1);
    const left = [];
    for await (const { name } of driver.list()) left.push(name);
    expect(left.sort()).toEqual(others.sort());
    removeTempFolder(folder);
  });

  it("from a test that a lock protected are hidden immediately, and deleted when the lock has ended", async () => {
    const driver = await open("locked");
    await testDriver(guarded.deletion, driver, { isEncrypted: false });
    const listed = [];
    for await (const one of driver.list()) listed.push(one);
    expect(listed).toEqual([]);
    expect(await s3.versions("locked")).toHaveLength(1);
    await s3.endLocks("locked");
    await expect
      .poll(
        async () => {
          nowMs += 26 * hourMs;
          await removeLeftovers(driver);
          return s3.versions("locked");
        },
        { timeout: 10_000 },
      )
      .toEqual([]);
    driver.close();
  });
});
