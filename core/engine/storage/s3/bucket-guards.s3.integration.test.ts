import { randomUUID } from "node:crypto";
import { Readable } from "node:stream";
import { afterAll, afterEach, beforeAll, expect, it, onTestFinished } from "vitest";
import { createTargetPolicy } from "#core/kernel/network/target-policy.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import { tidyCases } from "#testing/data/tidy-cases.ts";
import { type FaultProxy, startFaultProxy } from "#testing/faults/fault-proxy.ts";
import type { FaultScope } from "#testing/faults/fault-types.ts";
import { refusal } from "#testing/refusal.ts";
import { type S3Server, startS3Server } from "#testing/s3-server.ts";
import { driverConfig } from "../contract.ts";
import { openDriver } from "../open-driver.ts";

let s3: S3Server;
let proxy: FaultProxy;
beforeAll(async () => {
  s3 = await startS3Server();
  proxy = await startFaultProxy({ target: s3.endpoint });
});
afterEach(() => proxy.clear());
afterAll(async () => {
  await proxy?.stop();
  s3?.stop();
});

/** A new bucket with versions, and a driver for its prefix `snapkeep/`. */
async function openBucket(settings: object = {}) {
  const bucket = randomUUID();
  await s3.createBucket(bucket, { isLocked: true });
  const { accessKeyId, secretAccessKey } = s3;
  const config = driverConfig.parse({
    kind: "s3",
    bucket,
    endpoint: proxy.address,
    accessKeyId,
    secretAccessKey,
    ...settings,
  });
  const driver = await openDriver(config, {
    targets: createTargetPolicy(true),
    signal: new AbortController().signal,
  });
  onTestFinished(driver.close);
  return { bucket, driver, put: () => driver.put("one", Readable.from([Buffer.from("x")]), { bytes: 1 }) };
}

const respond = (scope: FaultScope, status: number, text = "") =>
  proxy.use({ kind: "answer-at-once", status, text }, scope);
const noFault = async () => undefined;
/** Some services only show a lock in a separate request. */
const omitLockHeaders = () => respond({ method: "HEAD" }, 200);
const refuseLockRequest = (code: string) => async () => {
  await omitLockHeaders();
  await respond({ path: /retention/ }, 403, `<Error><Code>${code}</Code></Error>`);
};
const disableLocks = () => respond({ path: /object-lock/ }, 200, "<ObjectLockConfiguration/>");

it.each(tidyCases)("tidying up %s %s", async (verb, _, name, laterMs) => {
  const { bucket, driver } = await openBucket();
  await s3.put(bucket, name, Buffer.from("x"));
  await driver.tidyUp?.({ isOwn: () => true, trialPrefix: "test-", before: new Date(Date.now() + laterMs) });
  expect(await s3.versions(bucket)).toEqual(verb === "keeps" ? [name] : []);
});

it.each([
  ["locks objects", /^ok$/, noFault],
  ["doesn't say that locks are enabled", /has no Object Lock/, disableLocks],
  ["doesn't let the key read locks", /shows no lock/, refuseLockRequest("AccessDenied")],
  ["fails to read the lock", /Can't write/, refuseLockRequest("AccountProblem")],
])("the test of a bucket that %s says %s", async (_, result, addFault) => {
  const { driver, put } = await openBucket({ lockDays: 1 });
  await addFault();
  async function testBucket() {
    await driver.check?.();
    await driver.endTrial?.("one", await put());
  }
  expect(await refusal(testBucket())).toMatch(result);
});

it.each([
  ["COMPLIANCE", "the headers", true, noFault],
  ["GOVERNANCE", "the headers", false, noFault],
  ["COMPLIANCE", "a separate response", true, omitLockHeaders],
  ["GOVERNANCE", "a separate response", false, omitLockHeaders],
])("a %s lock in %s is final: %s", async (lockMode, _, isFinal, addFault) => {
  const { driver, put } = await openBucket({ lockDays: 1, lockMode });
  const { version } = await put();
  await addFault();
  expect(await driver.readLock?.("one", version)).toMatchObject({ isFinal });
});

it("a lock isn't reported as longer if the bucket ignores the request", async () => {
  const { driver, put } = await openBucket({ lockDays: 1 });
  const { version, lockedUntil } = await put();
  await respond({ method: "PUT" }, 200);
  expect(await driver.lock("one", version, new Date(Date.now() + 2 * dayMs))).toEqual(lockedUntil);
});

it("a longer lock keeps its mode, whatever the settings say now", async () => {
  const { bucket, driver } = await openBucket({ lockDays: 1, lockMode: "COMPLIANCE" });
  await s3.put(bucket, "snapkeep/one", Buffer.from("x"));
  await s3.lockAll(bucket, new Date(Date.now() + dayMs));
  await driver.lock("one", null, new Date(Date.now() + 2 * dayMs));
  expect(await driver.readLock?.("one", null)).toMatchObject({ isFinal: false });
});

it.each<[string, boolean, (bucket: string) => Promise<void>]>([
  ["untouched", false, noFault],
  ["deleted", true, (bucket) => s3.hide(bucket)],
  ["overwritten", true, (bucket) => s3.put(bucket, "snapkeep/one", Buffer.from("y"))],
])("a version whose name was %s is hidden: %s", async (_, isHidden, change) => {
  const { bucket, driver, put } = await openBucket();
  const { version } = await put();
  await change(bucket);
  expect(await driver.versions?.isHidden("one", version ?? "")).toBe(isHidden);
});

it("deleting a version keeps a later one", async () => {
  const { driver, put } = await openBucket();
  const [earlier, later] = [await put(), await put()];
  await driver.remove("one", earlier.version);
  expect(await driver.versions?.isHidden("one", later.version ?? "")).toBe(false);
});

it("an object that the key can't read isn't reported as deleted", async () => {
  const { driver, put } = await openBucket();
  await put();
  await respond({ method: "HEAD", path: /one/ }, 403);
  await expect(driver.remove("one")).rejects.toThrow("Can't delete");
});

it("a listing has only the names that begin as requested", async () => {
  const { bucket, driver } = await openBucket();
  for (const name of ["snapkeep/one", "snapkeep/two", "stranger/one"])
    await s3.put(bucket, name, Buffer.from("x"));
  expect(await Readable.from(driver.list("on")).toArray()).toMatchObject([{ name: "one" }]);
});

it.each([
  [[{ name: "one" }], "the service drops the slash from names", noFault],
  [[], "that object belongs to the prefix without the slash", () => respond({ method: "HEAD" }, 404)],
  [[], "the name with the slash is another object", () => respond({ method: "HEAD" }, 200)],
])("a prefix with a leading slash lists %j if %s", async (listed, _, fault) => {
  const { bucket, driver } = await openBucket({ prefix: "/consul/" });
  await s3.put(bucket, "consul/one", Buffer.from("x"));
  await fault();
  expect(await Readable.from(driver.list()).toArray()).toMatchObject(listed);
});

it("a prefix that ends in a dot lists only its own names, also among the hidden ones", async () => {
  const { bucket, driver } = await openBucket({ prefix: "." });
  for (const name of [".one", "stranger"]) await s3.put(bucket, name, Buffer.from("x"));
  expect(await Readable.from(driver.list()).toArray()).toMatchObject([{ name: "one" }]);
  await s3.hide(bucket);
  expect(await hiddenIn(driver, "")).toMatchObject([{ name: "one" }]);
});

const hiddenIn = (driver: Awaited<ReturnType<typeof openDriver>>, start: string) =>
  Readable.from(driver.versions?.listHidden(start) ?? []).toArray();

it("a listing of hidden versions has only the names that begin as requested", async () => {
  const { bucket, driver } = await openBucket();
  for (const name of ["snapkeep/one", "snapkeep/two", "stranger/one"])
    await s3.put(bucket, name, Buffer.from("x"));
  await s3.hide(bucket);
  expect(await hiddenIn(driver, "on")).toMatchObject([{ name: "one" }]);
});

it("a listing of hidden versions continues on the next page, and leaves out what has no version", async () => {
  const { driver } = await openBucket();
  const entry = (name: string, version = "<VersionId>1</VersionId>") =>
    `<Version><Key>snapkeep/${name}</Key><IsLatest>false</IsLatest>${version}</Version>`;
  const page = (...parts: string[]) => `<ListVersionsResult>${parts.join("")}</ListVersionsResult>`;
  const markers = "<NextKeyMarker>snapkeep/a</NextKeyMarker><NextVersionIdMarker>1</NextVersionIdMarker>";
  // A real second page needs a thousand versions.
  await respond(
    { path: /^(?!.*marker).*versions/, times: 1 },
    200,
    page(entry("a"), "<IsTruncated>true</IsTruncated>", markers),
  );
  await respond(
    { path: /key-marker=.*version-id-marker=1/ },
    200,
    page(entry("a"), entry("b", ""), entry("c")),
  );
  expect(await hiddenIn(driver, "")).toMatchObject([{ name: "a" }, { name: "c" }]);
});
