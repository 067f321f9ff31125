import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { afterAll, beforeAll, expect, it } from "vitest";
import { createTargetPolicy } from "#core/kernel/network/target-policy.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import type { MonitoredDatacenter } from "../conditions/system-status.ts";
import type { ChannelRecord } from "../store.ts";
import { createHeartbeats } from "./heartbeats.ts";

type Deps = Parameters<typeof createHeartbeats>[0];
let pings = 0;
const monitor = createServer((_, res) => {
  pings += 1;
  res.end();
});
beforeAll(() => once(monitor.listen(0, "127.0.0.1"), "listening"));
afterAll(() => void monitor.close());

const nowMs = Date.UTC(2030, 0, 1);
const before = (ms: number) => new Date(nowMs - ms).toISOString();
const good = {
  clusterId: "c",
  datacenter: "dc1",
  health: { state: "ok" },
  objectiveMinutes: 60,
  removal: null,
  lastGood: { takenAt: before(0) },
};
const late = { ...good, datacenter: "dc2", lastGood: { takenAt: before(dayMs) } };
const emptied = (ms: number) => ({ ...good, removal: { before: before(ms), lost: "all keys" } });

it.each<[string, number, object[], { channel?: Partial<ChannelRecord>; deps?: Partial<Deps> }]>([
  ["all is well", 1, [good], {}],
  ["there is no datacenter", 0, [], {}],
  ["one datacenter misses its RPO", 0, [good, late], {}],
  ["one has no good snapshot", 0, [good, { ...good, lastGood: null }], {}],
  ["only another channel's datacenter is late", 1, [good, late], { channel: { datacenter: "dc1" } }],
  ["only another cluster is well", 0, [good], { channel: { clusterId: "other" } }],
  ["its only datacenter was just emptied", 0, [emptied(0)], {}],
  ["that was a month ago", 1, [emptied(30 * dayMs)], {}],
  ["one of two was emptied", 1, [emptied(0), good], {}],
  ["this is a rehearsal", 0, [good], { deps: { isRehearsal: true } }],
  ["this instance is a copy", 0, [good], { deps: { yieldedDestination: async () => "disk" } }],
])("if %s, a heartbeat sends %i pings", async (_, count, datacenters, { channel, deps }) => {
  pings = 0;
  const url = `http://127.0.0.1:${(monitor.address() as AddressInfo).port}/`;
  const heartbeats = createHeartbeats({
    deliveries: { readChannelConfig: () => ({ kind: "heartbeat", url }) },
    targets: createTargetPolicy(true),
    clock: { nowMs: () => nowMs, monotonicMs: () => 0 },
    isRehearsal: false,
    yieldedDestination: async () => null,
    ...deps,
  } as Deps);
  await heartbeats.pingChannel(
    { id: "n-1", ...channel } as ChannelRecord,
    datacenters as MonitoredDatacenter[],
  );
  expect(pings).toBe(count);
});
