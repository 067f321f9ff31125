import { setTimeout as pause } from "node:timers/promises";
import { afterEach, describe, expect, it } from "vitest";
import { isAtLeast } from "#core/kernel/consul/consul-version.ts";
import { seedKeys } from "#testing/consul/consul-seed.ts";
import { findConsul } from "#testing/consul-binary.mjs";
import { startConsulServer } from "#testing/consul-cluster.ts";
import { readKey, writeKey } from "#testing/consul-http.ts";
import { startFaultProxy } from "#testing/faults/fault-proxy.ts";
import { quickRestores, restoreWords } from "#testing/fixtures/restore-fixture.ts";
import { startRuntime } from "#testing/runtime.ts";

const { version } = await findConsul({ fetch: true });
const limitMs = 5_000;

const opened: (() => Promise<void>)[] = [];
afterEach(async () => {
  for (const close of opened.splice(0).reverse()) await close();
});

/** A datacenter whose agent has this limit, with a key that was changed after the snapshot. */
async function openFixture(setting: "read_timeout" | "write_timeout") {
  const limits = { read_timeout: "10m", write_timeout: "10m", [setting]: `${limitMs}ms` };
  const consul = await startConsulServer({ dev: true, extraConfig: { http_config: limits } });
  opened.push(() => consul.stop());
  const dc1 = consul.target();
  await seedKeys({ client: dc1, count: 300 });
  await writeKey(dc1, "kept", "from the snapshot");
  const proxy = await startFaultProxy({ target: dc1.httpAddress });
  opened.push(() => proxy.stop());
  const snapkeep = await startRuntime({ consulAddress: proxy.address, env: quickRestores });
  opened.push(() => snapkeep.remove());
  const { id } = await snapkeep.take();
  await writeKey(dc1, "kept", "written later");
  return { proxy, kept: () => readKey(dc1, "kept"), ...restoreWords(() => snapkeep, id) };
}

/** Delays the upload until the limit has passed. */
async function restoreSlowly(fixture: Awaited<ReturnType<typeof openFixture>>) {
  const held = await fixture.proxy.hold({ afterBytes: 5_000 }, { method: "PUT", path: "/v1/snapshot" });
  const id = await fixture.begin();
  await held.reached;
  await pause(limitMs + 500);
  held.release();
  return fixture.ended(id);
}

describe.skipIf(!isAtLeast(version, 2, 0))("a restore that a time limit of Consul 2.0 or later cuts", () => {
  it("during the upload is decided by a comparison, and names read_timeout", async () => {
    const fixture = await openFixture("read_timeout");
    const row = await restoreSlowly(fixture);
    expect(row).toMatchObject({ state: "failed", verdict: "safety" });
    expect(row.outcomeText).toMatch(
      /^(?:Consul responded with 500|Consul's response was lost) \(http_config\.read_timeout on \S+ limits each upload to 5 s\)\. Two comparisons show that dc1 .* Nothing was replaced\.$/,
    );
    expect(row.log.map(({ text }) => text).join("\n")).toContain(
      'Set read_timeout and write_timeout to "1h"',
    );
    expect(await fixture.kept()).toBe("written later");
  });

  it("during the response is decided by a comparison, and names write_timeout", async () => {
    const fixture = await openFixture("write_timeout");
    const row = await restoreSlowly(fixture);
    expect(row).toMatchObject({ state: "succeeded", verdict: "snapshot", consulStatus: null });
    expect(row.outcomeText).toMatch(
      /^Consul's response was lost \(http_config\.write_timeout on \S+ limits each response to 5 s\), and a new snapshot confirms that dc1 has the restored data/,
    );
    expect(await fixture.kept()).toBe("from the snapshot");
  });
});
