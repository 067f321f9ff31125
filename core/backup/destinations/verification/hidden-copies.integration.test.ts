import { existsSync } from "node:fs";
import { Readable } from "node:stream";
import { afterAll, afterEach, beforeAll, beforeEach, expect, it, onTestFinished } from "vitest";
import { driverConfig } from "#core/engine/storage/contract.ts";
import { openDriver } from "#core/engine/storage/index.ts";
import { createTargetPolicy } from "#core/kernel/network/target-policy.ts";
import { dayMs, hourMs } from "#core/kernel/time/durations.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { s3Refusal } from "#testing/data/bucket-rules.ts";
import { type FaultProxy, startFaultProxy } from "#testing/faults/fault-proxy.ts";
import { startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { type S3Server, startS3Server } from "#testing/s3-server.ts";
import { findHiddenVersion } from "./hidden-version.ts";

let consul: SingleServer;
let s3: S3Server;
let proxy: FaultProxy;
let snapkeep: TestRuntime;
let passedMs: number;
let bucket: string;
let buckets = 0;
/** The older one of two snapshots. Its local archive is removed after a day. */
let id: string;

async function copyAfter(ms: number) {
  passedMs += ms;
  await snapkeep.runtime.copy();
  return (await snapkeep.execute("copies.list", {})).rows.find(({ snapshotId }) => snapshotId === id);
}
const isLocal = (): boolean => existsSync(snapkeep.archivePath(id));
async function expectDownload(): Promise<void> {
  expect(isLocal()).toBe(false);
  await snapkeep.execute("snapshots.fetch", { id });
  await expect.poll(isLocal).toBe(true);
}
const refuseCopies = () => proxy.use(s3Refusal(403, "AccessDenied"), { method: "PUT", path: /\.snap/ });

beforeAll(async () => {
  [consul, s3] = await Promise.all([startConsulServer({ dev: true }), startS3Server()]);
  proxy = await startFaultProxy({ target: s3.endpoint });
});
afterAll(async () => {
  await proxy?.stop();
  s3?.stop();
  await consul?.stop();
});
beforeEach(async () => {
  passedMs = 0;
  bucket = `versions-${++buckets}`;
  // Object Lock turns on versions, and locks nothing without a period.
  await s3.createBucket(bucket, { isLocked: true });
  const clock = { nowMs: () => Date.now() + passedMs, monotonicMs: () => performance.now() + passedMs };
  snapkeep = await startRuntime({ consulAddress: consul.server.httpAddress, clock });
  const { accessKeyId, secretAccessKey } = s3;
  const config = { kind: "s3" as const, bucket, endpoint: proxy.address, accessKeyId, secretAccessKey };
  await snapkeep.execute("copies.saveDestination", {
    encryption: "none",
    name: bucket,
    config,
    giveUpDays: 1,
  });
  ({ id } = await snapkeep.take());
  await snapkeep.take();
  // The first listing and reading are at this time, so both are still recent when the archive is a day old.
  await copyAfter(20 * hourMs);
});
afterEach(async () => {
  await proxy.clear();
  await snapkeep.remove();
});

async function overwrite(): Promise<void> {
  for (const name of await s3.versions(bucket))
    if (name.endsWith(".snap")) await s3.put(bucket, name, Buffer.from("other bytes"));
}

it.each([
  ["deleted", () => s3.hide(bucket)],
  ["overwritten", overwrite],
])("an only copy that was %s is written again before its hidden version expires", async (_, accident) => {
  await copyAfter(5 * hourMs);
  expect(isLocal()).toBe(false);
  await accident();
  expect(await copyAfter(dayMs)).toMatchObject({ state: "good" });
  await s3.expireHidden(bucket);
  await expectDownload();
});

it.each([
  ["before the next listing", 5 * hourMs],
  ["after it", 2 * dayMs],
])("a hidden copy isn't good and removes no local archive %s", async (_, laterMs) => {
  await s3.hide(bucket, ".snap");
  await refuseCopies();
  expect(await copyAfter(laterMs)).toMatchObject({ state: "waiting" });
  expect(isLocal()).toBe(true);
  await proxy.clear();
  await copyAfter(hourMs);
  await s3.expireHidden(bucket);
  await expectDownload();
});

it("a hidden copy that can't be written again can still be downloaded", async () => {
  await copyAfter(5 * hourMs);
  await s3.hide(bucket, ".snap");
  await refuseCopies();
  expect(await copyAfter(dayMs)).toMatchObject({ state: "waiting" });
  await expectDownload();
});

it("the hidden copy of a deleted snapshot stays for its remaining days, and then leaves no version", async () => {
  await snapkeep.execute("snapshots.delete", { id });
  await s3.hide(bucket);
  expect(await copyAfter(dayMs)).toMatchObject({ state: "good" });
  const versions = async () => (await s3.versions(bucket)).filter((name) => name.includes(id));
  await s3.expireHidden(bucket);
  expect(await versions()).toHaveLength(1);
  await s3.hide(bucket);
  expect(await copyAfter(31 * dayMs)).toBeUndefined();
  expect(await versions()).toEqual([]);
});

async function openBucket() {
  const { accessKeyId, secretAccessKey } = s3;
  const config = driverConfig.parse({
    kind: "s3",
    bucket,
    endpoint: proxy.address,
    accessKeyId,
    secretAccessKey,
  });
  const driver = await openDriver(config, {
    targets: createTargetPolicy(true),
    signal: new AbortController().signal,
  });
  onTestFinished(() => driver.close());
  return driver;
}

it("only the last version of a deleted name counts as hidden", async () => {
  const driver = await openBucket();
  const put = (name: string) => driver.put(name, Readable.from([Buffer.from("x")]), { bytes: 1 });
  for (const name of ["a", "a", "a.deleted"]) await put(name);
  const { version } = await put("a.deleted");
  await s3.hide(bucket, ".deleted");
  expect(await findHiddenVersion(driver, "a.deleted")).toBe(version);
  expect(await findHiddenVersion(driver, "a")).toBeNull();
});

it("only storage classes that can't be read at once count as archived", async () => {
  const classes = { STANDARD: false, GLACIER_IR: false, GLACIER: true, DEEP_ARCHIVE: true };
  // The servers for tests have no such classes.
  const objects = Object.keys(classes).map(
    (name) => `<Contents><Key>snapkeep/${name}</Key><StorageClass>${name}</StorageClass></Contents>`,
  );
  const text = `<ListBucketResult>${objects.join("")}</ListBucketResult>`;
  await proxy.use({ kind: "answer-at-once", status: 200, text }, { path: /list-type=2/ });
  const listed = [];
  for await (const { name, isArchived } of (await openBucket()).list()) listed.push([name, isArchived]);
  expect(listed).toEqual(Object.entries(classes));
});
