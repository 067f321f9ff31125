import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { readKey, writeKey } from "#testing/consul-http.ts";
import { startFaultProxy } from "#testing/faults/fault-proxy.ts";
import { isWrite } from "#testing/faults/is-write.ts";
import { quickRestores, restoreWords } from "#testing/fixtures/restore-fixture.ts";
import { startRuntime } from "#testing/runtime.ts";

let servers: { checked: SingleServer; other: SingleServer };

beforeAll(async () => {
  const [checked, other] = await Promise.all([
    startConsulServer({ dev: true }),
    startConsulServer({ dev: true }),
  ]);
  servers = { checked, other };
  await writeKey(other.target(), "owner", "other");
});
afterAll(() => Promise.all([servers?.checked.stop(), servers?.other.stop()]));

// The cluster has two addresses. Once the first one stops answering for autopilot, a read that may use any address gets
// the checked servers from the second. The archive still goes to the first.
it.each([
  ["checked", { state: "succeeded", hasMetOtherServers: false }, 1],
  ["other", { state: "failed", hasMetOtherServers: true, bytesSent: 0 }, 0],
] as const)("the address that gets the archive leads to the %s servers", async (name, outcome, putCount) => {
  const { httpAddress } = servers.checked.server;
  const first = await startFaultProxy({ target: httpAddress });
  onTestFinished(first.stop);
  const snapkeep = await startRuntime({ consulAddress: "", env: quickRestores });
  onTestFinished(snapkeep.remove);
  const cluster = { name: "production", addresses: [first.address, httpAddress] };
  const { id: clusterId } = await snapkeep.execute("clusters.create", cluster);
  const words = restoreWords(() => snapkeep, (await snapkeep.take({ clusterId })).id);
  const input = await words.input({ clusterId });

  const safetySnapshot = await first.hold("answer", { method: "GET", path: "/v1/snapshot" });
  const id = await words.begin(input);
  await safetySnapshot.reached;
  // Snapkeep reads the agent's time limits after it has chosen the address, and right before it checks the servers.
  async function moveBeforeSending(): Promise<void> {
    if ((await words.read(id)).phase !== "sending") return;
    await first.use({ kind: "cut-request", when: "before-body" }, { path: "/v1/operator/autopilot/health" });
    first.retarget(servers[name].server.httpAddress);
  }
  await first.use(
    { kind: "at-response-byte", atByte: 0, run: moveBeforeSending },
    { path: "/v1/agent/self" },
  );
  safetySnapshot.release();

  expect(await words.ended(id)).toMatchObject(outcome);
  expect(first.requests.flatMap(({ faults }) => faults)).toContain("cut-request");
  expect(first.requests.filter(isWrite)).toHaveLength(putCount);
  expect(await readKey(servers.other.target(), "owner")).toBe("other");
});
