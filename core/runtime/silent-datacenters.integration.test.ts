import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { startFleetFront } from "#testing/consul/fleet-front.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { writeKey } from "#testing/consul-http.ts";
import { startFaultProxy } from "#testing/faults/fault-proxy.ts";
import { clusterId, startRuntime, systemCaller } from "#testing/runtime.ts";

let consul: SingleServer;
beforeAll(async () => {
  consul = await startConsulServer({ dev: true });
  await writeKey(consul.target(), "a", "b");
});
afterAll(() => consul?.stop());

async function openFleet(sites: number, takesAtOnce: number) {
  const front = await startFleetFront(consul.server.httpAddress, sites);
  const proxy = await startFaultProxy({ target: `http://${front.address}` });
  const env = { SNAPKEEP_TAKES_AT_ONCE: String(takesAtOnce) };
  const snapkeep = await startRuntime({ consulAddress: proxy.address, env, liveChecksEveryMs: 100 });
  onTestFinished(async () => {
    await snapkeep.remove();
    await proxy.stop();
    await front.stop();
  });
  const readPhase = async (id: string) => (await snapkeep.snapshotRow(id))?.progress?.phase;
  return { front, proxy, snapkeep, phaseOf: readPhase };
}

function createGate() {
  let open: () => void = () => undefined;
  const opened = new Promise<void>((resolve) => {
    open = resolve;
  });
  onTestFinished(open);
  return { open, opened };
}

it("twenty silent datacenters don't use up the queue slots or connections that a healthy one needs", async () => {
  const { front, snapkeep, phaseOf } = await openFleet(21, 20);
  const silent: string[] = [];
  for (const datacenter of front.names.slice(1)) {
    front.down.set(datacenter, "silent");
    silent.push(await snapkeep.beginTake({ datacenter }));
  }
  expect(await snapkeep.take({ datacenter: "site-01" })).toMatchObject({ state: "verified" });
  for (const id of silent) expect(await phaseOf(id)).toBe("asking");
});

it("a stalled transfer lets users, schedules and unreachable datacenters pass in this order, and is kept", async () => {
  const { front, proxy, snapkeep, phaseOf } = await openFleet(4, 1);
  front.down.set("site-02", "unreachable");
  const health = async () => (await snapkeep.execute("clusters.datacenters", {})).datacenters[1]?.state;
  await expect.poll(health).toBe("unreachable");
  const gate = createGate();
  const stall = { kind: "at-response-byte", atByte: 100, run: () => gate.opened } as const;
  await proxy.use(stall, { path: /snapshot\?dc=site-01/ });
  const stalled = await snapkeep.beginTake({ datacenter: "site-01" });
  const schedule = (datacenter: string) =>
    snapkeep.execute("snapshots.take", { clusterId, datacenter }, systemCaller);
  const last = await schedule("site-02");
  await schedule("site-03");
  await snapkeep.beginTake({ datacenter: "site-04" });
  await snapkeep.waitForSnapshot(last.id);

  const requestedDatacenters = proxy.requests.flatMap(
    ({ url }) => /snapshot\?dc=([^&]*)/.exec(url)?.[1] ?? [],
  );
  expect(requestedDatacenters).toEqual(["site-01", "site-04", "site-03", "site-02"]);
  expect(await phaseOf(stalled)).toBe("streaming");
  gate.open();
  expect(await snapkeep.waitForSnapshot(stalled)).toMatchObject({ state: "verified" });
});

it("a datacenter gets its deletion check while four others don't send their lists", async () => {
  const { front, proxy, snapkeep } = await openFleet(5, 2);
  const hold = { kind: "hold", at: "answer", onHeld: () => undefined, until: createGate().opened } as const;
  await proxy.use(hold, { path: /^\/v1\/kv\/.*dc=site-0[1-4]/ });
  const listHeldRequests = () => proxy.requests.filter(({ faults }) => faults.includes("hold"));
  for (const datacenter of front.names.slice(0, 4)) await snapkeep.take({ datacenter });
  await snapkeep.runtime.summarize();
  await expect.poll(listHeldRequests).toHaveLength(4);

  await snapkeep.take({ datacenter: "site-05" });
  await snapkeep.runtime.summarize();
  const states = async () =>
    (await snapkeep.execute("losses.list", {})).datacenters.map(({ check }) => check.state);
  await expect.poll(states).toContain("checked");
  expect(await states()).not.toContain("failed");
});
