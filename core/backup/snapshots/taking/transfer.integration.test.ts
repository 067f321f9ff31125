import { randomBytes } from "node:crypto";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { isAtLeast } from "#core/kernel/consul/consul-version.ts";
import { findConsul } from "#testing/consul-binary.mjs";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { callConsul } from "#testing/consul-http.ts";
import { type FaultProxy, startFaultProxy } from "#testing/faults/fault-proxy.ts";
import { startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { isNearTransferLimit } from "../contract.ts";

const { version } = await findConsul({ fetch: true });
const hasLimits = isAtLeast(version, 2, 0);
/** More than all buffers between a server and a client that doesn't read. */
const archiveBytesLeast = 40_000_000;
const limitMs = 6_000;

let consul: SingleServer;
let proxy: FaultProxy;
let snapkeep: TestRuntime;
beforeAll(async () => {
  const limits = { read_timeout: `${limitMs}ms`, write_timeout: `${limitMs}ms` };
  consul = await startConsulServer({
    dev: true,
    ...(hasLimits ? { extraConfig: { http_config: limits } } : {}),
  });
  proxy = await startFaultProxy({ target: consul.server.httpAddress });
  snapkeep = await startRuntime({ consulAddress: proxy.address });
});
afterAll(async () => {
  await snapkeep?.remove();
  await proxy?.stop();
  await consul?.stop();
});
beforeEach(() => proxy.clear());

const onSnapshot = { path: "/v1/snapshot" };

it.skipIf(hasLimits)("a Consul before 1.22.5 has no time limit, so there is no warning", async () => {
  const row = await snapkeep.take();
  expect(row).toMatchObject({ state: "verified", transfer: null });
  expect(isNearTransferLimit(row)).toBe(false);
});

describe.skipIf(!hasLimits)("write_timeout of Consul 2.0 and later", () => {
  it("is stored with every snapshot, and those that needed more than half of it are marked", async () => {
    const quick = await snapkeep.take();
    expect(quick).toMatchObject({ state: "verified", transfer: { limitMs } });
    expect(isNearTransferLimit(quick)).toBe(false);
    await proxy.use({ kind: "delay-first-byte", delayMs: limitMs / 2 + 100 }, onSnapshot);
    const slow = await snapkeep.take();
    expect(slow).toMatchObject({ state: "verified", transfer: { limitMs } });
    expect(isNearTransferLimit(slow)).toBe(true);
  });

  it("interrupts a slow stream, which is reported with the name of the limit and a solution", async () => {
    const value = () => randomBytes(500_000);
    for (let at = 0; at < archiveBytesLeast / 500_000; at += 1)
      await callConsul(consul.target(), "PUT", `/v1/kv/big/${at}`, value());
    await proxy.use({ kind: "throttle-response", bytesPerSecond: 2_000_000 }, onSnapshot);
    const row = await snapkeep.take();
    expect(row).toMatchObject({ state: "failed", failureCode: "consul_broken_stream" });
    expect(row.failureText).toMatch(
      /^The snapshot was interrupted after \d+(?:\.\d)? s: http_config\.write_timeout on http:\/\/127\.0\.0\.1:\d+ limits each response to 6 s\. Set write_timeout to "1h" under http_config on that agent, restart it and try again\.$/,
    );
    expect(snapkeep.archiveFiles().filter((name) => name.startsWith(row.id))).toEqual([]);
  });
});
