import { randomBytes } from "node:crypto";
import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { generateX25519Identity, identityToRecipient } from "age-encryption";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { driverConfig } from "#core/engine/storage/contract.ts";
import { createEncryptingDriver, openDriver } from "#core/engine/storage/index.ts";
import { createTargetPolicy } from "#core/kernel/network/target-policy.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import { applyRules } from "#testing/data/bucket-rules.ts";
import { type FaultProxy, startFaultProxy } from "#testing/faults/fault-proxy.ts";
import { startGuardedDrivers } from "#testing/fixtures/guarded-drivers.ts";
import { type S3Server, startS3Server } from "#testing/s3-server.ts";
import { testDriver } from "../copying/test-driver.ts";

/** Larger than one part of a multipart upload. */
const severalParts = 20 * 1024 * 1024;

describe("a bucket with object lock", () => {
  let s3: S3Server;
  let proxy: FaultProxy;
  let guarded: Awaited<ReturnType<typeof startGuardedDrivers>>;
  let bucket = "";
  let count = 0;
  beforeAll(async () => {
    s3 = await startS3Server();
    proxy = await startFaultProxy({ target: s3.endpoint });
    guarded = await startGuardedDrivers();
  });
  afterEach(() => proxy.clear());
  afterAll(async () => {
    await proxy?.stop();
    s3?.stop();
    await guarded?.stop();
  });
  beforeEach(() => {
    count += 1;
    bucket = `locked-${count}`;
  });

  const open = (config: object = {}) => {
    const { accessKeyId, secretAccessKey } = s3;
    const location = { kind: "s3", bucket, endpoint: proxy.address, accessKeyId, secretAccessKey };
    const signal = AbortSignal.timeout(30_000);
    return openDriver(driverConfig.parse({ ...location, ...config }), {
      targets: createTargetPolicy(true),
      signal,
    });
  };

  it.each([
    ["AWS, by its own default", "aws-lock", { lockDays: 7 }, {}],
    ["AWS, by Snapkeep", "aws-lock", {}, { lockDays: 7 }],
    ["AWS, by both", "aws-lock", { lockDays: 7 }, { lockDays: 2, lockMode: "COMPLIANCE" }],
    ["Backblaze, by Snapkeep", "b2", {}, { lockDays: 7 }],
    ["Backblaze, by its own default", "b2", { lockDays: 7 }, {}],
  ] as const)(
    "accepts small and large copies, extends their locks, and passes the test: %s",
    async (_words, rule, own, config) => {
      await s3.createBucket(bucket, { isLocked: true, ...own });
      await applyRules(proxy, rule);
      const driver = await open(config);
      for (const bytes of [10, severalParts]) {
        const content = randomBytes(bytes);
        const name = `dc1/of-${bytes}.snap`;
        const { version, lockedUntil } = await driver.put(name, Readable.from([content]), { bytes });
        expect(lockedUntil?.getTime()).toBeGreaterThan(Date.now());
        const found = await driver.open(name, version);
        expect(found !== null && (await buffer(found)).equals(content)).toBe(true);
        const later = new Date(Date.now() + 30 * dayMs);
        if ("lockDays" in config)
          expect((await driver.lock(name, version, later))?.getTime()).toBeCloseTo(later.getTime(), -4);
      }
      await testDriver(guarded.deletion, guarded.guard(driver), { isEncrypted: false });
      expect(proxy.requests.filter(({ faults }) => faults.length > 0)).toEqual([]);
      driver.close();
    },
  );

  it("keeps the mode that a copy has when the settings change to compliance, and extends its lock", async () => {
    await s3.createBucket(bucket, { isLocked: true });
    const before = await open({ lockDays: 2 });
    const { version } = await before.put("dc1/old.snap", Readable.from([Buffer.from("x")]), { bytes: 1 });
    const after = await open({ lockDays: 2, lockMode: "COMPLIANCE" });
    const later = new Date(Date.now() + 30 * dayMs);
    await after.lock("dc1/old.snap", version, later);
    const lock = await after.readLock?.("dc1/old.snap", version);
    expect(lock?.isFinal).toBe(false);
    expect(lock?.until.getTime()).toBeCloseTo(later.getTime(), -4);
    for (const driver of [before, after]) driver.close();
  });

  it("passes the test of an encrypted destination only if Snapkeep can decrypt its own copy", async () => {
    await s3.createBucket(bucket, { isLocked: true });
    const [own, other] = [await generateX25519Identity(), await generateX25519Identity()];
    const recipients = [await identityToRecipient(own)];
    const driver = await open({ lockDays: 2 });
    const trial = (identity: string) => {
      const encrypted = createEncryptingDriver(driver, { recipients, identities: [identity] });
      return testDriver(guarded.deletion, guarded.guard(encrypted), { isEncrypted: true });
    };
    await trial(own);
    await expect(trial(other)).rejects.toThrow();
    driver.close();
  });
});
