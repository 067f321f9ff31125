import { Readable } from "node:stream";
import { afterAll, afterEach, beforeAll, expect, it } from "vitest";
import { type FaultProxy, startFaultProxy } from "#testing/faults/fault-proxy.ts";
import type { Fault } from "#testing/faults/fault-types.ts";
import { startGuardedDrivers } from "#testing/fixtures/guarded-drivers.ts";
import { refusal } from "#testing/refusal.ts";
import { type S3Server, startS3Server } from "#testing/s3-server.ts";
import { testDriver } from "./test-driver.ts";

const bucket = "tested";
let s3: S3Server;
let proxy: FaultProxy;
let guarded: Awaited<ReturnType<typeof startGuardedDrivers>>;

beforeAll(async () => {
  [s3, guarded] = await Promise.all([startS3Server(), startGuardedDrivers()]);
  await s3.createBucket(bucket, { isLocked: true });
  proxy = await startFaultProxy({ target: s3.endpoint });
});
afterEach(() => proxy.clear());
afterAll(async () => {
  await proxy?.stop();
  s3?.stop();
  await guarded?.stop();
});

function openBucket(settings: object = {}) {
  const { accessKeyId, secretAccessKey } = s3;
  return guarded.open({
    kind: "s3",
    bucket,
    endpoint: proxy.address,
    accessKeyId,
    secretAccessKey,
    ...settings,
  });
}

const answer = (status: number, text: string): Fault => ({ kind: "answer-at-once", status, text });
const denied = answer(403, "<Error><Code>AccessDenied</Code></Error>");
const otherFile = answer(
  200,
  "<ListBucketResult><Contents><Key>snapkeep/other</Key></Contents></ListBucketResult>",
);
const listing = { method: "GET", path: /^\/tested\/?(\?|$)/ };
const reading = { method: "GET", path: "/tested/snapkeep/" };
const impatient = { listingMs: 200 };

it.each<[string, RegExp, () => unknown, typeof impatient?]>([
  ["everything works", /^ok$/, () => null],
  ["the listing lags", /^ok$/, () => proxy.use(otherFile, { ...listing, times: 1 })],
  ["the listing never has the file", /no listing showed it/, () => proxy.use(otherFile, listing), impatient],
  ["the listing hangs", /no listing showed it/, () => proxy.hold("answer", listing), impatient],
  ["the listing is denied", /list tested/, () => proxy.use(denied, listing)],
  ["the file reads back wrong", /doesn't match/, () => proxy.use(answer(200, "other"), reading)],
])(
  "if %s, the test of a destination ends with %s, and leaves no file",
  async (_, outcome, addFault, limit = undefined) => {
    const driver = await openBucket();
    await addFault();
    expect(await refusal(testDriver(guarded.deletion, driver, { isEncrypted: false, ...limit }))).toMatch(
      outcome,
    );
    expect(await s3.versions(bucket)).toEqual([]);
    driver.close();
  },
);

it("hides its file if the key can't see the file's lock", async () => {
  await s3.createBucket("unseen-locks", { isLocked: true });
  const driver = await openBucket({ bucket: "unseen-locks", lockDays: 2 });
  await proxy.use(answer(200, ""), { method: "HEAD" });
  await proxy.use(answer(200, "<Retention/>"), { method: "GET", path: "/unseen-locks/snapkeep/", times: 1 });
  expect(await refusal(testDriver(guarded.deletion, driver, { isEncrypted: false }))).toContain(
    "shows no lock",
  );
  expect(await Readable.from(driver.list()).toArray()).toEqual([]);
  driver.close();
});
