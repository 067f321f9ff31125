import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { seedKeys } from "#testing/consul/consul-seed.ts";
import { findConsul } from "#testing/consul-binary.mjs";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { refuseWrites } from "#testing/faults/refuse-writes.ts";
import { refusal } from "#testing/refusal.ts";
import { startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { waitFor } from "#testing/wait-for.ts";

let consul: SingleServer;
let snapkeep: TestRuntime;

beforeAll(async () => {
  const program = await findConsul({ fetch: true });
  consul = await startConsulServer({ dev: true });
  await seedKeys({ client: consul.target(), count: 50 });
  const env = { CONSUL_BIN: program.path };
  snapkeep = await startRuntime({ consulAddress: consul.server.httpAddress, env });
});
afterAll(async () => {
  await snapkeep?.remove();
  await consul?.stop();
});

describe("a drill whose result can't be saved", () => {
  it("saves it as soon as possible, and then the next drill can start", async () => {
    const { id: snapshotId } = await snapkeep.take();
    const start = () => snapkeep.execute("drills.start", { snapshotId });
    const when = "OLD.state = 'running' AND NEW.state <> 'running'";
    const allow = await refuseWrites(snapkeep.dataFolder, { act: "UPDATE", table: "Drill", when });
    const { id } = await start();
    await waitFor("its end to be refused", async () =>
      snapkeep.logLines.filter((line) => line.includes("state of a drill could not be saved")).length > 1
        ? true
        : null,
    );
    expect((await snapkeep.execute("drills.get", { id })).state).toBe("running");
    expect(await refusal(start())).toMatch(/^conflict: A drill of /);
    await allow();
    const row = await waitFor("the drill to end", async () => {
      const found = await snapkeep.execute("drills.get", { id });
      return found.state === "running" ? null : found;
    });
    expect(row).toMatchObject({ state: "passed", phase: "done" });
    const { drill } = await snapkeep.execute("snapshots.get", { id: snapshotId });
    expect(drill).toMatchObject({ id, state: "passed" });
    const { id: next } = await start();
    await snapkeep.execute("drills.cancel", { id: next });
    expect((await snapkeep.execute("drills.get", { id: next })).state).toBe("cancelled");
  });
});
