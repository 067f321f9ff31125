import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from "vitest";
import { isAtLeast } from "#core/kernel/consul/consul-version.ts";
import type { ConsulAgent } from "#testing/consul/consul-agent.ts";
import { type SeededWorld, seedWorld } from "#testing/consul/consul-seed-world.ts";
import { type ConsulCluster, startConsulCluster, startConsulServer } from "#testing/consul-cluster.ts";
import { readKey, writeKey } from "#testing/consul-http.ts";
import { kvsEntry, writeArchive } from "#testing/data/archive-writer.ts";
import { seedBytes } from "#testing/data/seed-bytes.ts";
import { type FaultProxy, startFaultProxy } from "#testing/faults/fault-proxy.ts";
import { quickRestores } from "#testing/fixtures/restore-fixture.ts";
import { startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { uploadArchive } from "#testing/upload-archive.ts";
import { waitFor } from "#testing/wait-for.ts";
import { preflightNames, type RestoreDetail } from "./contract.ts";

// Three servers per cluster with ACLs, so that the data is replaced in one server and replicated through raft.

// A killed server stays a voter until it is back. Otherwise the next kill would end the quorum.
const extraConfig = { autopilot: { cleanup_dead_servers: false } };

let source: ConsulCluster;
let world: SeededWorld;
let snapkeep: TestRuntime;
let sourceId: string;
let snapshotId: string;

beforeAll(async () => {
  source = await startConsulCluster({ servers: 3, acl: true, extraConfig });
  world = await seedWorld({ client: source.target(), keys: 400, acl: true, tokens: 4 });
  snapkeep = await startRuntime({ consulAddress: "http://127.0.0.1:1", env: quickRestores });
  sourceId = await connect("source", source.target().httpAddress, source.managementToken);
  snapshotId = (await snapkeep.take({ clusterId: sourceId })).id;
});
afterAll(async () => {
  await snapkeep?.remove();
  await source?.stop();
});

async function connect(name: string, address: string, token: string | null): Promise<string> {
  return (await snapkeep.execute("clusters.create", { name, addresses: [address], token: token ?? "" })).id;
}

/** Until autopilot has checked them, the health of the servers is unknown and would cause another warning later. */
const healthy = (clusterId: string) =>
  waitFor("autopilot to have looked", async () => {
    const { datacenters } = await snapkeep.execute("clusters.datacenters", {});
    return datacenters.find((each) => each.clusterId === clusterId)?.serversHealthy === 3 ? true : null;
  });

async function restore(
  clusterId: string,
  more: { tokenAfter?: string; snapshotId?: string } = {},
): Promise<string> {
  await healthy(clusterId);
  const target = { snapshotId: more.snapshotId ?? snapshotId, clusterId, datacenter: "dc1" };
  const { id: preflightId } = await snapkeep.execute("restores.startPreflight", target);
  await waitFor("the preflight", async () => {
    const found = await snapkeep.execute("restores.preflight", { id: preflightId });
    return found.state === "ready" ? found : null;
  });
  const given = { preflightId, accepted: [...preflightNames], confirmDatacenter: "dc1", reason: "a test" };
  return (await snapkeep.execute("restores.start", { ...more, ...target, ...given })).id;
}

const ended = (id: string): Promise<RestoreDetail> =>
  waitFor("the restore", async () => {
    const row = await snapkeep.execute("restores.get", { id });
    return row.state === "running" || row.state === "interrupted" ? null : row;
  });

describe("into a fresh cluster of three servers", () => {
  let fresh: ConsulCluster;
  beforeAll(async () => {
    fresh = await startConsulCluster({ servers: 3, acl: true });
  });
  afterAll(() => fresh?.stop());

  it("gives equal contents by identity, in every server, and the old tokens work again", async () => {
    const clusterId = await connect(`fresh-${Date.now()}`, fresh.target().httpAddress, fresh.managementToken);
    const tokenAfter = source.managementToken ?? "";
    const row = await ended(await restore(clusterId, { tokenAfter }));
    expect(row).toMatchObject({
      state: "succeeded",
      verdict: "snapshot",
      againstSnapshot: { unexplained: 0 },
    });
    const kinds = Object.fromEntries((row.againstSnapshot?.kinds ?? []).map((each) => [each.kind, each]));
    // The seed's locks are keys, too.
    expect(kinds.kv?.wanted).toBeGreaterThanOrEqual(world.keys.length);
    const kept = ["kv", "acl-policy", "acl-role", "config-entry", "prepared-query"];
    // From 1.9 on intentions are config entries.
    if (!isAtLeast(fresh.servers[0]?.version ?? "", 1, 9)) kept.push("intention");
    for (const kind of kept)
      expect(kinds[kind], kind).toMatchObject({ equal: kinds[kind]?.wanted, unexplained: 0 });
    const [key] = world.keys;
    for (const server of fresh.servers) {
      const asked = { ...fresh.target(server), token: tokenAfter };
      const value = await waitFor("each server to have it", () => readKey(asked, key?.key ?? "", "stale="));
      expect(value).not.toBeNull();
    }
  });
});

describe("if the leader is killed, the result matches the data of the other servers:", () => {
  const put = { method: "PUT", path: "/v1/snapshot" };
  let target: ConsulCluster;
  let proxy: FaultProxy;
  let clusterId: string;
  let leader: ConsulAgent;
  /** All requests go to a follower, which survives. */
  let follower: ConsulAgent;
  beforeAll(async () => {
    target = await startConsulCluster({ servers: 3, extraConfig });
    proxy = await startFaultProxy({ target: target.target().httpAddress });
    clusterId = await connect(`killed-${Date.now()}`, proxy.address, null);
  });
  afterAll(async () => {
    await proxy?.stop();
    await target?.stop();
  });
  beforeEach(async () => {
    await proxy.clear();
    for (const server of target.servers) if (!server.isRunning()) await server.restart();
    await target.waitUntilReady();
    leader = await target.leader();
    const [first] = await target.followers();
    if (first === undefined) throw new Error("There is no follower.");
    follower = first;
    proxy.retarget(follower.httpAddress);
    await writeKey(target.target(follower), "before", "the restore");
  });

  const valueNow = async () =>
    (await waitFor("a new leader", async () => ({ value: await readKey(target.target(follower), "before") })))
      .value;

  it("the previous data, if it dies during the upload", async () => {
    // Larger than all buffers on the way, so that the rest can't have been sent when the leader dies.
    const records = Array.from({ length: 64 }, (_, at) => ({
      type: 2,
      value: kvsEntry(`large/${String(at).padStart(3, "0")}`, seedBytes(`large/${at}`, 500_000), at + 5),
    }));
    const large = await uploadArchive(snapkeep, writeArchive({ lastIndex: 80, records }), {
      clusterId,
      datacenter: "dc1",
    });
    const held = await proxy.hold({ afterBytes: 1_000_000 }, put);
    const id = await restore(clusterId, { snapshotId: large });
    await held.reached;
    const { bytesSent, bytesTotal, phase } = await snapkeep.execute("restores.get", { id });
    expect(phase).toBe("sending");
    expect(bytesSent).toBeGreaterThanOrEqual(1_000_000);
    expect(bytesSent).toBeLessThan(bytesTotal);
    await leader.kill();
    held.release();
    const row = await ended(id);
    expect(row, row.outcomeText ?? "").toMatchObject({ state: "failed", verdict: "safety" });
    expect(await valueNow()).toBe("the restore");
  });

  it("the previous or the restored data, if it dies after the upload and before its response", async () => {
    await proxy.use({ kind: "cut-request", when: "after-body" }, put);
    const held = await proxy.hold("answer", put);
    const id = await restore(clusterId);
    await held.reached;
    await leader.kill();
    held.release();
    const row = await ended(id);
    const isReplaced = (await valueNow()) === null;
    // The result depends on the leader's progress, but it must be true.
    expect(row.verdict).toBe(isReplaced ? "snapshot" : "safety");
    expect(row.state).toBe(isReplaced ? "succeeded" : "unknown");
  });

  /** The proxy holds the archive back until `held` is released. */
  async function killAfterLastByte() {
    const held = await proxy.hold({ afterBytes: 1 }, put);
    const id = await restore(clusterId);
    await held.reached;
    await waitFor(
      "the last byte",
      async () => (await snapkeep.execute("restores.get", { id })).phase === "applying" || null,
    );
    await leader.kill();
    return { id, held };
  }

  it("unknown, also after comparing again, if it dies after the whole archive was sent", async () => {
    const { id, held } = await killAfterLastByte();
    held.release();
    const doubted = {
      state: "unknown",
      verdict: "safety",
      mayServersDiffer: true,
      outcomeText: expect.stringContaining("A second restore makes the servers agree."),
    };
    expect(await ended(id)).toMatchObject(doubted);
    await snapkeep.execute("restores.checkAgain", { id });
    expect(await ended(id)).toMatchObject(doubted);
  });

  it("unknown, with servers that may differ, if the second comparison then fails", async () => {
    const other = await startConsulServer({ dev: true });
    onTestFinished(() => other.stop());
    const { id, held } = await killAfterLastByte();
    await waitFor("a new leader", () => readKey(target.target(follower), "before", "consistent="));
    const firstLook = await proxy.hold("answer", { method: "GET", path: "/v1/snapshot" });
    held.release();
    await firstLook.reached;
    proxy.retarget(other.server.httpAddress);
    firstLook.release();
    expect(await ended(id)).toMatchObject({
      state: "unknown",
      verdict: null,
      mayServersDiffer: true,
      outcomeText: expect.stringMatching(/could not be compared.* may have different data/),
    });
  });
});
