import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";
import { hourMs } from "#core/kernel/time/durations.ts";
import { findConsul } from "../consul-binary.mjs";
import type { SingleServer } from "../consul-cluster.ts";
import { writeKey } from "../consul-http.ts";
import { startFaultProxy } from "../faults/fault-proxy.ts";
import { newDataFolder, startRuntime } from "../runtime.ts";
import type { S3Server } from "../s3-server.ts";

export type BucketWorld = Awaited<ReturnType<typeof startBucketWorld>>;

async function startInbox() {
  /** Such as `alarm.raised backup/e-1`. */
  const messages: string[] = [];
  const server = createServer(async (request, response) => {
    const { type, data } = (await json(request)) as { type: string; data: { alarms: { key: string }[] } };
    messages.push(...data.alarms.map(({ key }) => `${type} ${key}`));
    response.end();
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  return { messages, server, url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/` };
}

/**
 * A Snapkeep with a default channel, and a bucket with versions behind a fault proxy.
 * @param keeps `all in the bucket`: no rule deletes snapshots, but local archives are removed after a day.
 */
export async function startBucketWorld(
  consul: SingleServer,
  s3: S3Server,
  keeps: "as suggested" | "all in the bucket",
  startMs = Date.now(),
) {
  const bucket = `never-lose-${Date.now()}`;
  // Object Lock turns on versions, and locks nothing without a period.
  await s3.createBucket(bucket, { isLocked: true });
  const proxy = await startFaultProxy({ target: s3.endpoint });
  const { messages, server, url } = await startInbox();
  let passedMs = 0;
  const clock = { nowMs: () => startMs + passedMs, monotonicMs: () => performance.now() + passedMs };
  const options = {
    consulAddress: consul.server.httpAddress,
    dataFolder: newDataFolder(),
    clock,
    env: { CONSUL_BIN: (await findConsul({ fetch: true })).path },
    scheduleEveryMs: 20,
    // Each of these rounds reads the database.
    drillScheduleEveryMs: 400,
  };

  const world = {
    s3,
    bucket,
    proxy,
    messages,
    snapkeep: await startRuntime(options),
    taken: [] as string[],
    consulAddress: options.consulAddress,
    nowMs: clock.nowMs,
    async pass(ms: number): Promise<void> {
      await writeKey(consul.target(), "k", String(passedMs));
      passedMs += ms;
      await world.snapkeep.runtime.watch();
    },
    /** Time passes, a snapshot is taken, and all background work runs. */
    async live(hours: number): Promise<void> {
      await world.pass(hours * hourMs);
      world.taken.push((await world.snapkeep.take()).id);
      await world.work();
    },
    async work(): Promise<void> {
      const { runtime } = world.snapkeep;
      for (const work of [runtime.checkLive, runtime.copy, runtime.backUp, runtime.sweep, runtime.watch])
        await work();
    },
    async restart(): Promise<void> {
      await world.snapkeep.stop();
      world.snapkeep = await startRuntime(options);
      await world.snapkeep.runtime.watch();
    },
    async end(): Promise<void> {
      await world.snapkeep.remove();
      await proxy.stop();
      server.close();
    },
  };

  const { snapkeep } = world;
  const { accessKeyId, secretAccessKey } = s3;
  const config = { kind: "s3" as const, bucket, endpoint: proxy.address, accessKeyId, secretAccessKey };
  await snapkeep.execute("copies.saveDestination", {
    encryption: "none",
    name: "bucket",
    config,
    giveUpDays: keeps === "as suggested" ? null : 1,
  });
  const secret = `whsec_${Buffer.alloc(24, "s").toString("base64")}`;
  await snapkeep.execute("alerts.saveChannel", { name: "ops", config: { kind: "webhook", url, secret } });
  await world.live(0);
  return world;
}
