import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { seedKeys } from "#testing/consul/consul-seed.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { refuseWrites } from "#testing/faults/refuse-writes.ts";
import { clusterId, startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { waitFor } from "#testing/wait-for.ts";

let consul: SingleServer;
let snapkeep: TestRuntime;

beforeAll(async () => {
  consul = await startConsulServer({ dev: true });
  await seedKeys({ client: consul.target(), count: 50 });
  snapkeep = await startRuntime({ consulAddress: consul.server.httpAddress });
});
afterAll(async () => {
  await snapkeep?.remove();
  await consul?.stop();
});

/** The database rejects the final update of the row until `allow`, as with a full disk or a lock. */
async function refused(noun: string, when: { table: string; when: string }, begin: () => Promise<string>) {
  const allow = await refuseWrites(snapkeep.dataFolder, { act: "UPDATE", ...when });
  const id = await begin();
  await waitFor("its end to be refused twice", async () =>
    snapkeep.logLines.filter((line) => line.includes(`state of a ${noun} could not be saved`)).length > 1
      ? true
      : null,
  );
  return { id, allow };
}

describe("successful work that can't be recorded", () => {
  it("a snapshot keeps its archive, and its row follows as soon as possible", async () => {
    const when = { table: "Snapshot", when: "NEW.state = 'verified'" };
    const { id, allow } = await refused("snapshot", when, snapkeep.beginTake);
    expect(await snapkeep.snapshotRow(id)).toMatchObject({ state: "taking" });
    expect(snapkeep.archiveFiles()).toContain(`${id}.snap`);
    await allow();
    expect(await snapkeep.waitForSnapshot(id)).toMatchObject({ state: "verified" });
    const outcomes = (await snapkeep.auditRows()).filter(({ targetId }) => targetId === id);
    expect(outcomes.map(({ outcome }) => outcome)).toContain("ok");
  });

  it("a preflight is complete as soon as its row can be written", async () => {
    const { id: snapshotId } = await snapkeep.take();
    const target = { snapshotId, clusterId, datacenter: "dc1" };
    const when = { table: "RestorePreflight", when: "NEW.state = 'ready'" };
    const begin = async () => (await snapkeep.execute("restores.startPreflight", target)).id;
    const { id, allow } = await refused("preflight", when, begin);
    expect((await snapkeep.execute("restores.preflight", { id })).state).toBe("running");
    await allow();
    await waitFor("the preflight to be ready", async () =>
      (await snapkeep.execute("restores.preflight", { id })).state === "ready" ? true : null,
    );
  });
});
