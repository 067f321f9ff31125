import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { dayMs, minuteMs } from "#core/kernel/time/durations.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { writeKey } from "#testing/consul-http.ts";
import { startFaultProxy } from "#testing/faults/fault-proxy.ts";
import { startRuntime } from "#testing/runtime.ts";
import { type S3Server, startS3Server } from "#testing/s3-server.ts";

let consul: SingleServer;
let s3: S3Server;
beforeAll(async () => {
  [consul, s3] = await Promise.all([startConsulServer({ dev: true }), startS3Server()]);
});
afterAll(async () => {
  s3?.stop();
  await consul?.stop();
});

/** A bucket with versions, behind a proxy that can lose the response to an upload. */
async function openBucket(bucket: string) {
  await s3.createBucket(bucket, { isLocked: true });
  const proxy = await startFaultProxy({ target: s3.endpoint });
  let passedMs = 0;
  const clock = { nowMs: () => Date.now() + passedMs, monotonicMs: () => performance.now() + passedMs };
  const snapkeep = await startRuntime({ consulAddress: consul.server.httpAddress, clock });
  onTestFinished(async () => {
    await snapkeep.remove();
    await proxy.stop();
  });
  const { accessKeyId, secretAccessKey } = s3;
  const config = { kind: "s3", bucket, endpoint: proxy.address, accessKeyId, secretAccessKey } as const;
  const { id: destinationId } = await snapkeep.execute("copies.saveDestination", {
    encryption: "none",
    name: "far",
    config,
  });

  async function copyAfter(days: number): Promise<void> {
    passedMs += days * dayMs;
    for (let round = 0; round < 4; round += 1) {
      await snapkeep.runtime.copy();
      passedMs += 20 * minuteMs;
    }
  }
  async function takeSnapshot(): Promise<string> {
    await writeKey(consul.target(), "k", String(clock.nowMs()));
    return (await snapkeep.take()).id;
  }
  return {
    snapkeep,
    destinationId,
    copyAfter,
    takeSnapshot,
    loseResponses: (times: number) =>
      proxy.use({ kind: "cut-request", when: "after-body" }, { method: "PUT", path: /\.snap/, times }),
    listVersions: async (id: string) => (await s3.versions(bucket)).filter((name) => name.includes(id)),
    async deleteAndLetExpire(id: string): Promise<void> {
      await takeSnapshot();
      await copyAfter(0);
      await snapkeep.execute("snapshots.delete", { id });
      for (const days of [0, 16, 16]) await copyAfter(days);
    },
  };
}

type Bucket = Awaited<ReturnType<typeof openBucket>>;

async function encrypt({ snapkeep, destinationId: id }: Bucket): Promise<void> {
  const { recoveryKey } = await snapkeep.execute("copies.beginKeys", { id });
  await snapkeep.execute("copies.confirmKeys", { id, recoveryKey });
}

it.each([
  ["repeated-request", 2, false],
  ["repeated-encrypted-copy", 4, true],
])("all versions of a %s expire with it", async (name, lostResponses, isEncrypted) => {
  const bucket = await openBucket(name);
  if (isEncrypted) await encrypt(bucket);
  await bucket.loseResponses(lostResponses);
  const id = await bucket.takeSnapshot();
  await bucket.copyAfter(0);
  expect(await bucket.listVersions(id)).toHaveLength(lostResponses + 1);
  await bucket.deleteAndLetExpire(id);
  expect(await bucket.listVersions(id)).toEqual([]);
});

it("an earlier version with other contents stays", async () => {
  const bucket = await openBucket("other-contents");
  const id = await bucket.takeSnapshot();
  await bucket.copyAfter(0);
  const [name = ""] = await bucket.listVersions(id);
  await s3.put("other-contents", name, Buffer.from("another program's file"));
  // The daily check finds the copy overwritten, and writes it again on top.
  await bucket.copyAfter(8);
  await bucket.deleteAndLetExpire(id);
  expect(await bucket.listVersions(id)).toEqual([name]);
});

it("a locked duplicate stays a listed copy until its lock has ended", async () => {
  const bucket = await openBucket("locked-duplicate");
  await bucket.loseResponses(4);
  const id = await bucket.takeSnapshot();
  await bucket.snapkeep.runtime.copy();
  const lockEnd = new Date(Math.floor((Date.now() + 40 * dayMs) / 1000) * 1000);
  await s3.lockAll("locked-duplicate", lockEnd);
  await bucket.copyAfter(0);
  await bucket.deleteAndLetExpire(id);
  expect(await bucket.listVersions(id)).toHaveLength(4);
  const { rows } = await bucket.snapkeep.execute("copies.list", {});
  expect(rows.filter(({ snapshotId }) => snapshotId === id)).toMatchObject([
    { state: "good", lockedUntil: lockEnd.toISOString() },
  ]);
  await s3.endLocks("locked-duplicate");
  await expect
    .poll(async () => {
      await bucket.copyAfter(10);
      return bucket.listVersions(id);
    })
    .toEqual([]);
});
