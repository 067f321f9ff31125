import { afterEach, expect, it, vi } from "vitest";
import { type ConsulCluster, startConsulServer } from "#testing/consul-cluster.ts";
import { fetchArchive } from "#testing/consul-http.ts";
import { type FaultProxy, startFaultProxy } from "#testing/faults/fault-proxy.ts";
import { verifyRestoreWithNewSnapshot } from "./check.ts";
import { connectAndCheckRestoreTarget } from "./target.ts";

let server: ConsulCluster | undefined;
let proxy: FaultProxy | undefined;
afterEach(async () => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
  await proxy?.stop();
  await server?.stop();
});

it("a large datacenter has more than ten minutes to be read", async () => {
  server = await startConsulServer({ dev: true });
  proxy = await startFaultProxy({ target: server.target().httpAddress });
  vi.stubEnv("CONSUL_HTTP_ADDR", proxy.address);
  const archive = await fetchArchive(server.target());
  const notYet = { kind: "answer-at-once", status: 500, text: "not yet" } as const;
  await proxy.use(notYet, { method: "GET", path: "/v1/snapshot", times: 2 });
  const began = performance.now();
  const isRetried = vi.fn();
  const clock = vi.spyOn(performance, "now").mockImplementation(() => began);
  const found = await verifyRestoreWithNewSnapshot({
    target: await connectAndCheckRestoreTarget(null),
    open: async function* () {
      yield archive;
    },
    safetyFile: null,
    liveIndex: 1,
    sentIndex: 1,
    stateBytes: 6_000_000_000,
    tokens: [undefined],
    isAnswered: true,
    printStep: async (text) => {
      isRetried(text);
      clock.mockImplementation(() => began + 11 * 60_000);
    },
  });
  expect(isRetried).toHaveBeenCalledWith(expect.stringContaining("not yet"));
  expect(found).toMatchObject({ verdict: "snapshot" });
});
