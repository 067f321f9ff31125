import { randomUUID } from "node:crypto";
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from "vitest";
import type { FoundKey, FoundKeys } from "#core/inspect/changes/contract.ts";
import { systemClock } from "#core/kernel/time/clock.ts";
import { seedKeys } from "#testing/consul/consul-seed.ts";
import { startFleetFront } from "#testing/consul/fleet-front.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { callConsul, writeKey } from "#testing/consul-http.ts";
import { clusterId, startRuntime, type TestRuntime, userWith } from "#testing/runtime.ts";
import { waitFor } from "#testing/wait-for.ts";

let consul: SingleServer;
let front: Awaited<ReturnType<typeof startFleetFront>>;
let snapkeep: TestRuntime;
/** How much longer each reading of the clock makes a search seem. */
let stepMs = 0;
let skippedMs = 0;

beforeAll(async () => {
  consul = await startConsulServer({ dev: true, acl: { managementToken: randomUUID() } });
  front = await startFleetFront(consul.server.httpAddress, 22);
  const monotonicMs = () => {
    skippedMs += stepMs;
    return systemClock.monotonicMs() + skippedMs;
  };
  const clock = { ...systemClock, monotonicMs };
  snapkeep = await startRuntime({ consulAddress: front.address, token: consul.target().token, clock });
});
afterAll(async () => {
  await snapkeep?.remove();
  await front?.stop();
  await consul?.stop();
});

it("finds a key in the last of many datacenters, also if that takes several requests", async () => {
  for (const datacenter of front.names) {
    if (datacenter === "site-22") await writeKey(consul.target(), "only/here", "x");
    expect((await snapkeep.take({ datacenter })).state).toBe("verified");
  }
  const rows: FoundKey[] = [];
  let [cursor, requests]: [string | null | undefined, number] = [undefined, 0];
  // Longer than the time for one datacenter.
  stepMs = 1_100;
  for (; cursor !== null; requests += 1) {
    const page: FoundKeys = await snapkeep.execute("changes.findKeys", { q: "only/", cursor });
    rows.push(...page.rows);
    cursor = page.nextCursor;
  }
  stepMs = 0;
  expect(requests).toBeGreaterThan(1);
  expect(rows).toMatchObject([{ datacenter: "site-22", text: "only/" }]);
  expect((await snapkeep.execute("changes.findKeys", { q: "only/", datacenter: "site-21" })).rows).toEqual(
    [],
  );
});

it("finds the last key of a snapshot, however slow the host is", async () => {
  await seedKeys({ client: consul.target(), count: 600 });
  await writeKey(consul.target(), "zz/needle", "x");
  const datacenter = "site-22";
  await snapkeep.take({ datacenter });
  let nowMs = performance.now();
  const slowClock = vi.spyOn(performance, "now").mockImplementation(() => {
    nowMs += 200;
    return nowMs;
  });
  onTestFinished(() => slowClock.mockRestore());
  const { rows } = await snapkeep.execute("changes.findKeys", { q: "needle", datacenter });
  expect(rows).toMatchObject([{ text: "zz/needle" }]);
});

it("has cards only for a user who can see a few datacenters", async () => {
  expect(await snapkeep.execute("datacenters.cards", {})).toEqual({ datacenters: null });
  const viewer = userWith("viewer", { clusterId, datacenter: "site-03" });
  expect((await snapkeep.execute("datacenters.cards", {}, viewer)).datacenters).toMatchObject([
    { datacenter: "site-03" },
  ]);
});

it("names the token if Consul doesn't know it or denies snapshots, and groups its alerts", async () => {
  const made = await callConsul<{ SecretID: string }>(consul.target(), "PUT", "/v1/acl/token", {});
  const tokens = { unknown: randomUUID(), weak: made.SecretID };
  for (const [name, token] of Object.entries(tokens)) {
    const { id } = await snapkeep.execute("clusters.create", {
      name,
      token,
      addresses: [consul.server.httpAddress],
    });
    if (name === "weak") await snapkeep.take({ clusterId: id });
  }
  const list = (caller = userWith("viewer")) => snapkeep.execute("datacenters.list", {}, caller);
  const titles = Object.keys(tokens).map((name) => `Consul rejected the ACL token of cluster ${name}.`);
  await expect
    .poll(async () => (await list()).groups.map(({ title }) => title).sort(), { timeout: 90_000 })
    .toEqual(titles);
  expect((await list()).datacenters.slice(0, 2).map(({ verdict }) => verdict.label)).toEqual(
    Array(2).fill("ACL token rejected"),
  );
  expect(await list(userWith("viewer", { clusterId, datacenter: "site-03" }))).toMatchObject({
    datacenters: [{ datacenter: "site-03" }],
    groups: [],
  });
});

it("more silent datacenters than a cluster has connections don't make a healthy one unreachable", async () => {
  for (const name of front.names) front.down.set(name, "silent");
  front.down.delete("site-22");
  const last = await waitFor("the last datacenter to be checked after the first has timed out", async () => {
    const { datacenters } = await snapkeep.execute("clusters.datacenters", {});
    const [first, last] = ["site-01", "site-22"].map((name) =>
      datacenters.find((one) => one.datacenter === name),
    );
    return first?.state === "unreachable" && (last?.checkedAt ?? "") >= (first.since ?? "") ? last : null;
  });
  expect(last).toMatchObject({ state: "ok", problem: null });
});
