import { afterAll, beforeAll, expect, it } from "vitest";
import { type ConsulCluster, startConsulCluster } from "#testing/consul-cluster.ts";
import { readKey, writeKey } from "#testing/consul-http.ts";
import { type FaultProxy, startFaultProxy } from "#testing/faults/fault-proxy.ts";
import { endedPreflight, quickRestores } from "#testing/fixtures/restore-fixture.ts";
import { clusterId, startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { waitFor } from "#testing/wait-for.ts";
import { type PreflightView, preflightNames, type RestoreDetail } from "./contract.ts";

// Five servers, so that there is a leader with two down.
let cluster: ConsulCluster;
let proxy: FaultProxy;
let snapkeep: TestRuntime;
let snapshotId: string;
const dc = { clusterId, datacenter: "dc1" };

beforeAll(async () => {
  // Otherwise autopilot removes an unavailable server, and all others are healthy.
  const extraConfig = { autopilot: { cleanup_dead_servers: false } };
  cluster = await startConsulCluster({ servers: 5, extraConfig });
  await writeKey(cluster.target(), "kept", "from the snapshot");
  proxy = await startFaultProxy({ target: cluster.target().httpAddress });
  snapkeep = await startRuntime({ consulAddress: proxy.address, env: quickRestores });
  snapshotId = (await snapkeep.take()).id;
});
afterAll(async () => {
  await snapkeep?.remove();
  await proxy?.stop();
  await cluster?.stop();
});

const look = () => endedPreflight(snapkeep, { snapshotId, ...dc });

const serversIn = (found: PreflightView) => found.lines.find(({ name }) => name === "servers")?.title;

/** Waits for a preflight with this result for the servers. */
const examineUntil = (title: string): Promise<PreflightView> =>
  waitFor(`the preflight to say ${title}`, async () => {
    const found = await look();
    return serversIn(found) === title ? found : null;
  });

/** Restores, and accepts all warnings of this preflight. */
async function restore(found: PreflightView): Promise<RestoreDetail> {
  const { id } = await snapkeep.execute("restores.start", {
    snapshotId,
    ...dc,
    preflightId: found.id,
    accepted: [...preflightNames],
    confirmDatacenter: "dc1",
    reason: "a test",
  });
  return waitFor(`restore ${id} to end`, async () => {
    const row = await snapkeep.execute("restores.get", { id });
    return row.state === "running" || row.state === "interrupted" ? null : row;
  });
}

it("another unavailable server or another reason invalidates an accepted warning, but a recovered server doesn't", async () => {
  // The first server is behind the proxy, and an election would only take time.
  const others = (await cluster.followers()).filter((server) => server !== cluster.servers[0]);
  const [first, second] = others;
  await writeKey(cluster.target(), "kept", "changed since");
  const denied = { kind: "answer-at-once", status: 403, text: "Permission denied" } as const;
  await proxy.use(denied, { path: /^\/v1\/operator\/autopilot\/health/ });
  const notKnown = await look();
  expect(serversIn(notKnown)).toBe("Server health unknown");
  await proxy.clear();

  await first?.kill();
  const oneDown = await examineUntil("1 of 5 servers unhealthy");
  expect(await restore(notKnown)).toMatchObject({
    state: "failed",
    bytesSent: 0,
    outcomeText: expect.stringMatching(
      /^The target has changed since the preflight: 1 of 5 servers unhealthy\./,
    ),
  });

  await second?.kill();
  const twoDown = await examineUntil("2 of 5 servers unhealthy");
  expect(await restore(oneDown)).toMatchObject({
    state: "failed",
    bytesSent: 0,
    outcomeText: expect.stringMatching(
      /^The target has changed since the preflight: 2 of 5 servers unhealthy\./,
    ),
  });
  expect(await readKey(cluster.target(), "kept")).toBe("changed since");

  await second?.restart();
  await examineUntil("1 of 5 servers unhealthy");
  const row = await restore(twoDown);
  expect(row.outcomeText).not.toMatch(/The target has changed/);
  expect(row).toMatchObject({ state: "succeeded", verdict: "snapshot" });
}, 180_000);
