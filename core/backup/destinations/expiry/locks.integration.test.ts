import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { dayMs, hourMs } from "#core/kernel/time/durations.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { s3Refusal } from "#testing/data/bucket-rules.ts";
import { startFaultProxy } from "#testing/faults/fault-proxy.ts";
import { clusterId, startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { type S3Server, startS3Server } from "#testing/s3-server.ts";
import type { SaveDestinationInput } from "../contract.ts";

describe("a bucket whose locks follow the rules", () => {
  let consul: SingleServer;
  let s3: S3Server;
  let snapkeep: TestRuntime;
  let nowMs: number;
  let bucket: string;
  let count = 0;

  beforeAll(async () => {
    [consul, s3] = await Promise.all([startConsulServer({ dev: true }), startS3Server()]);
  });
  afterAll(async () => {
    s3?.stop();
    await consul?.stop();
  });
  beforeEach(async () => {
    nowMs = Date.now();
    count += 1;
    bucket = `locked-${count}`;
    await s3.createBucket(bucket, { isLocked: true });
    snapkeep = await startRuntime({
      consulAddress: consul.server.httpAddress,
      clock: { nowMs: () => nowMs, monotonicMs: () => performance.now() + nowMs },
    });
  });
  afterEach(() => snapkeep.remove());

  const add = (change: Partial<SaveDestinationInput>, config: object = {}) => {
    const { accessKeyId, secretAccessKey, endpoint } = s3;
    const location = {
      kind: "s3" as const,
      bucket,
      endpoint,
      accessKeyId,
      secretAccessKey,
      lockBy: "rules" as const,
    };
    return snapkeep.execute("copies.saveDestination", {
      encryption: "none",
      name: "far",
      config: { ...location, ...config },
      ...change,
    });
  };
  const copies = async () => {
    await snapkeep.runtime.copy();
    return (await snapkeep.execute("copies.list", {})).rows;
  };
  const archives = async () => (await s3.versions(bucket)).filter((name) => name.endsWith(".snap"));
  const midnight = (afterDays: number): string =>
    new Date((Math.floor(nowMs / dayMs) + afterDays) * dayMs).toISOString();
  const daysLocked = (until: string | null | undefined): number => (Date.parse(until ?? "") - nowMs) / dayMs;

  it.each([
    ["its own, for good", { rules: { daily: 7, leastDays: 2 } }, { lockMode: "COMPLIANCE" }, true],
    ["those of the datacenter", {}, {}, false],
  ])(
    "start with the minimum age, and are extended after the period: %s",
    async (_words, own, config, isFinal) => {
      if (!("rules" in own))
        await snapkeep.execute("retention.save", { clusterId, datacenter: null, daily: 7, leastDays: 2 });
      const { id } = await add(own, config);
      await snapkeep.execute("copies.test", { id });
      await snapkeep.take();
      const [first] = await copies();
      expect(first).toMatchObject({ state: "good", isLockFinal: isFinal });
      expect(daysLocked(first?.lockedUntil)).toBeCloseTo(2, 1);
      const end = midnight(7);
      nowMs = Date.parse(midnight(1)) + 2 * hourMs;
      expect(await copies()).toMatchObject([{ lockedUntil: end, isLockFinal: isFinal, text: null }]);
    },
  );

  it("keeps the mode that a copy has when the settings change to compliance, and extends its lock", async () => {
    const { id } = await add({ rules: { daily: 7, leastDays: 2 } });
    await snapkeep.take();
    await copies();
    await snapkeep.execute("copies.saveDestination", {
      id,
      name: "far",
      rules: { daily: 7, leastDays: 2 },
      placeChanges: { lockMode: "COMPLIANCE" },
    });
    const end = midnight(7);
    nowMs = Date.parse(midnight(1)) + 2 * hourMs;
    expect(await copies()).toMatchObject([{ lockedUntil: end, isLockFinal: false, text: null }]);
  });

  it("raises an alert before a lock ends that can't be extended, and ends it with the fault", async () => {
    const proxy = await startFaultProxy({ target: s3.endpoint });
    await add({ rules: { daily: 7, leastDays: 2 } }, { endpoint: proxy.address });
    await snapkeep.take();
    await copies();
    await proxy.use(s3Refusal(403, "AccessDenied"), { method: "PUT", path: /retention/ });
    const alerts = async () => {
      await snapkeep.runtime.watch();
      const { alarms: alerts } = await snapkeep.execute("alerts.list", {});
      return alerts.filter(({ condition, endedAt }) => condition === "locks" && endedAt === null);
    };
    nowMs = Date.parse(midnight(1)) + 2 * hourMs;
    expect(await copies()).toMatchObject([
      { state: "good", text: expect.stringContaining("Can't lock a copy") },
    ]);
    nowMs += dayMs;
    await copies();
    expect(await alerts()).toMatchObject([{ title: expect.stringContaining("can't be extended") }]);
    await proxy.clear();
    nowMs += 2 * hourMs;
    expect(await copies()).toMatchObject([{ text: null }]);
    expect(await alerts()).toEqual([]);
    await proxy.stop();
  });

  it("is refused where there are no rules", async () => {
    await expect(add({})).rejects.toThrow(/the lock would have no end date/);
    await snapkeep.execute("retention.save", { clusterId, datacenter: "dc1", daily: 7, leastDays: 0 });
    await expect(add({})).rejects.toThrow(/all datacenters in default/);
    await add({ clusterId, datacenter: "dc1" });
  });

  it("deletes a copy by its version when its lock ends, also if someone has extended it", async () => {
    await add({ rules: { last: 1, leastDays: 0 } });
    const taken = await snapkeep.take();
    await copies();
    nowMs += hourMs;
    await snapkeep.take();
    // No rule wants the first any more, and the bucket would refuse.
    expect(await copies()).toMatchObject([{ state: "good" }, { state: "good", text: null }]);
    const later = new Date(Date.now() + 40 * dayMs);
    await s3.lockAll(bucket, later);
    nowMs += 2 * dayMs;
    const [, locked] = await copies();
    expect(locked).toMatchObject({ snapshotId: taken.id, state: "good" });
    expect(locked?.text).toMatch(/someone extended its lock/);
    expect(Math.abs(Date.parse(locked?.lockedUntil ?? "") - later.getTime())).toBeLessThan(1_000);
    expect(await archives()).toHaveLength(2);

    await s3.endLocks(bucket);
    nowMs += 40 * dayMs;
    await expect
      .poll(() => {
        nowMs += 2 * hourMs;
        return copies();
      })
      .toHaveLength(1);
    const left = await archives();
    expect(left).toHaveLength(1);
    expect(left[0]).not.toContain(taken.id);
  });
});
