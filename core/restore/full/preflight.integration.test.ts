import { readFileSync, writeFileSync } from "node:fs";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { isAtLeast } from "#core/kernel/consul/consul-version.ts";
import { createToken } from "#testing/consul/consul-token.ts";
import { findConsul } from "#testing/consul-binary.mjs";
import { type ConsulCluster, startConsulCluster, startConsulServer } from "#testing/consul-cluster.ts";
import { callConsul, fetchArchive, writeKey } from "#testing/consul-http.ts";
import { kvsEntry, writeArchive } from "#testing/data/archive-writer.ts";
import { configEntry } from "#testing/data/record-samples.ts";
import { takeWithGoneNode } from "#testing/fixtures/gone-node.ts";
import {
  createLookingToken,
  endedPreflight,
  openRestoreFixture,
  type RestoreFixture,
} from "#testing/fixtures/restore-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { clusterId, startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { uploadArchive } from "#testing/upload-archive.ts";
import { waitFor } from "#testing/wait-for.ts";
import type { PreflightCheckName, PreflightView, StartPreflightInput } from "./contract.ts";

const { version } = await findConsul({ fetch: true });

let fixture: RestoreFixture;
let typedToken: string;

beforeAll(async () => {
  fixture = await openRestoreFixture(async ({ primary }) => {
    typedToken = await createLookingToken(primary.target(), "typed");
  });
});
afterAll(() => fixture?.close());
beforeEach(() => fixture.proxy.clear());

const dc = { clusterId, datacenter: "dc1" };
const dc1 = () => fixture.consul.primary.target();
const look = (more: Partial<StartPreflightInput> = {}) => fixture.preflight(more);
const line = (found: PreflightView, name: PreflightCheckName) =>
  found.lines.find((each) => each.name === name);
const upload = (records: Parameters<typeof writeArchive>[0]) =>
  uploadArchive(fixture.snapkeep(), writeArchive(records), dc);
describe("a preflight where nothing is wrong", () => {
  it("passes every check except the age, and shows the changes by type and by name", async () => {
    await writeKey(dc1(), "kept", "changed since");
    await writeKey(dc1(), "new-one", "since");
    await waitFor("autopilot to have looked", async () => {
      const { datacenters } = await fixture.snapkeep().execute("clusters.datacenters", {});
      return datacenters.find(({ datacenter }) => datacenter === "dc1")?.serversHealthy === 1 ? true : null;
    });
    const found = await look();
    expect(found).toMatchObject({ state: "ready", phase: "done", failureText: null });
    const results = Object.fromEntries(found.lines.map(({ name, result }) => [name, result]));
    expect(results).toEqual({
      age: "warning",
      archive: "pass",
      impact: "pass",
      edition: "pass",
      version: "pass",
      records: "pass",
      target: "pass",
      servers: "pass",
      token: "pass",
      administrators: "pass",
      same_cluster: "pass",
      sessions: "pass",
      nodes: "pass",
      others: "pass",
      room: "pass",
      way_back: "pass",
    });
    expect(found.lines[0]?.name).toBe("age");
    expect(line(found, "age")?.detail).toMatch(/^\d+ raft entries have been committed since\./);
    expect(found.impact?.groups.find(({ group }) => group === "kv")).toEqual({
      group: "kv",
      comesBack: 0,
      reverts: 1,
      disappears: 1,
    });
    expect(found.impact?.keys).toMatchObject([
      { label: "kept", change: "reverts", liveBytes: 13, snapshotBytes: 17 },
      { label: "new-one", change: "disappears", liveBytes: 5, snapshotBytes: null },
    ]);
    const comparison = await fixture
      .snapkeep()
      .execute("comparisons.get", { id: found.impact?.comparisonId ?? "" });
    expect(comparison).toMatchObject({ state: "ready", b: { snapshotId: fixture.snapshotId } });
    expect(fixture.putRequests()).toEqual([]);
  });

  it("names reverted and removed keys before those that come back", async () => {
    const names = ["order/a/0", ...Array.from({ length: 41 }, (_, number) => `order/b/${number}`)];
    for (const name of names) await writeKey(dc1(), name, "old");
    const { id: snapshotId } = await fixture.snapkeep().take();
    for (const name of [...names, "order/hotfix"]) await writeKey(dc1(), name, "new");
    await callConsul(dc1(), "DELETE", "/v1/kv/order/a/?recurse");
    const { impact } = await look({ snapshotId });
    await callConsul(dc1(), "DELETE", "/v1/kv/order/?recurse");
    expect(impact?.keys.map(({ change }) => change)).toEqual([...Array(39).fill("reverts"), "disappears"]);
  });

  it("is recorded in the audit log, and is the same for every user", async () => {
    const found = await look();
    const rows = (await fixture.snapkeep().auditRows()).filter(({ targetId }) => targetId === found.id);
    expect(rows.at(-1)).toMatchObject({ action: "restore.preflight", outcome: "ok" });
    const again = await fixture.snapkeep().execute("restores.preflight", { id: found.id });
    expect(again.lines).toEqual(found.lines);
    expect(again.impact).toEqual(found.impact);
  });
});

describe("the archive", () => {
  it("blocks when a byte of it has changed on the disk", async () => {
    const file = fixture.snapkeep().archivePath(fixture.snapshotId);
    const good = readFileSync(file);
    const bad = Buffer.from(good);
    bad[bad.length >> 1] = (bad[bad.length >> 1] ?? 0) ^ 1;
    writeFileSync(file, bad);
    const found = await look();
    writeFileSync(file, good);
    expect(found.lines[0]).toMatchObject({
      name: "archive",
      result: "block",
      title: "The archive failed verification",
    });
    expect(found.impact).toBeNull();
  });

  it("with a record type that the target's version doesn't know: blocks", async () => {
    const snapshotId = await upload({ records: [{ type: 63, value: { A: 1 } }] });
    expect(line(await look({ snapshotId }), "version")).toMatchObject({
      result: "block",
      title: `Consul ${version} can't load this snapshot`,
      detail: expect.stringMatching(/Unknown\(63\) \(type 63, 1\)/),
    });
  });

  it("with a kind of config entry that it doesn't know: blocks", async () => {
    const snapshotId = await upload({
      records: [configEntry("brand-new", { Name: "default", CreateIndex: 1, ModifyIndex: 1 })],
    });
    expect(line(await look({ snapshotId }), "version")).toMatchObject({
      result: "block",
      detail: expect.stringMatching(/brand-new/),
    });
  });

  it("with records of Enterprise, into the community edition: blocks, or warns where it can leave them out", async () => {
    const snapshotId = await upload({ records: [{ type: 65, value: { Name: "team-a" } }] });
    expect(line(await look({ snapshotId }), "edition")).toMatchObject({
      result: isAtLeast(version, 1, 19) ? "warning" : "block",
      title: "Enterprise snapshot, Community Edition target",
    });
  });

  it("from a newer version: warns, and names the fields that are dropped", async () => {
    const node = {
      Node: "consul-1",
      Address: "10.0.0.1",
      Datacenter: "dc1",
      ID: "a577b288-0000-0000-0000-000000000000",
      Locality: { Region: "eu" },
      NodeMeta: { "consul-version": "9.0.0" },
      CreateIndex: 1,
      ModifyIndex: 1,
    };
    const service = {
      ...node,
      Service: {
        ID: "consul",
        Service: "consul",
        Meta: { version: "9.0.0" },
        CreateIndex: 1,
        ModifyIndex: 1,
      },
    };
    const snapshotId = await upload({
      records: [
        { type: 0, value: node },
        { type: 0, value: service },
      ],
      meta: { Configuration: { Servers: [{ Suffrage: 0, ID: node.ID, Address: "127.0.0.1:8300" }] } },
    });
    expect(line(await look({ snapshotId }), "version")).toMatchObject({
      result: "warning",
      title: `Downgrade from Consul 9.0.0 to ${version}`,
      detail: expect.stringMatching(
        isAtLeast(version, 1, 16) ? /supports all record types/ : /drops these fields: node Locality/,
      ),
    });
  });
});

describe("the token", () => {
  it("created after the snapshot disappears with the restore: warns; one of the snapshot can be checked", async () => {
    const later = await createLookingToken(dc1(), "later");
    const found = await look({ token: later });
    expect(line(found, "token")).toMatchObject({
      result: "warning",
      title: "The current token stops working after the restore",
    });
    const check = (token: string) =>
      fixture.snapkeep().execute("restores.checkToken", { id: found.id, token });
    expect(await check(later)).toMatchObject({ inSnapshot: false, accessorId: null, isManagement: false });
    expect(await check(typedToken)).toMatchObject({ inSnapshot: true, isManagement: true });
    const input = await fixture.input({ preflightId: found.id, token: later });
    expect(await refusal(fixture.begin({ ...input, tokenAfter: later }))).toMatch(
      /^invalid_input: This token isn't in the snapshot/,
    );
    // With a token from the snapshot, no manual check is needed.
    const row = await fixture.restore({ ...input, tokenAfter: typedToken });
    expect(row).toMatchObject({ state: "succeeded", verdict: "snapshot" });
    // Only the typed token is gone. The token that Snapkeep has saved is in the snapshot.
    expect(row.nextSteps.map(({ title }) => title)).not.toContain("Update Snapkeep's ACL token");
    for (const secret of [later, typedToken])
      expect(fixture.snapkeep().logLines.join("")).not.toContain(secret);
  });

  it("that may not restore blocks", async () => {
    const reader = await createToken(dc1(), "reader", 'key_prefix "" { policy = "read" }');
    expect((await look({ token: reader })).lines[0]).toMatchObject({ name: "token", result: "block" });
    expect((await look({ token: "00000000-dead-beef-0000-000000000000" })).lines[0]).toMatchObject({
      name: "token",
      result: "block",
    });
  });

  it("warns if the snapshot has no management token", async () => {
    const snapshotId = await upload({ records: [{ type: 2, value: kvsEntry("a", Buffer.from("1"), 5) }] });
    const found = await look({ snapshotId });
    expect(line(found, "administrators")).toMatchObject({
      result: "warning",
      title: "No management token after the restore",
      detail: "The snapshot contains no ACL tokens.",
    });
    expect(line(found, "token")?.result).toBe("warning");
  });
});

describe("restored records", () => {
  it("another datacenter or cluster: warns", async () => {
    expect(line(await look({ datacenter: "dc2" }), "same_cluster")).toMatchObject({
      result: "warning",
      detail: expect.stringMatching(/^dc2 loses its data, and gets all secrets and tokens of dc1\./),
    });
    const other = await startConsulServer({ dev: true });
    const archive = await fetchArchive(other.target());
    await other.stop();
    const snapshotId = await uploadArchive(fixture.snapkeep(), archive, dc);
    expect(line(await look({ snapshotId }), "same_cluster")).toMatchObject({
      result: "warning",
      title: "The snapshot has another cluster ID than the target",
    });
  });

  it("Vault's storage, active or not; sessions and locks; removed nodes: each warns", async () => {
    const agent = await callConsul<{ Member: { Name: string } }>(dc1(), "GET", "/v1/agent/self");
    const { ID: session } = await callConsul<{ ID: string }>(dc1(), "PUT", "/v1/session/create", {
      Node: agent.Member.Name,
      TTL: "3600s",
    });
    await writeKey(dc1(), "secret/vault/core/seal-config", "{}");
    await callConsul(dc1(), "PUT", `/v1/kv/secret/vault/core/lock?acquire=${session}`, "active");
    const snapshotId = await takeWithGoneNode(fixture, "gone-1");
    const found = await look({ snapshotId });
    expect(line(found, "vault")).toMatchObject({
      result: "warning",
      detail: expect.stringMatching(/^Under secret\/vault\/\. Vault is active: it holds its lock\./),
      todo: "Stop Vault before the restore, and start it again afterwards.",
    });
    expect(line(found, "sessions")).toMatchObject({
      result: "warning",
      title: "1 session will be restored with a full TTL",
      detail: expect.stringMatching(/^1 key stays locked/),
    });
    expect(line(found, "nodes")).toMatchObject({
      result: "warning",
      detail: expect.stringMatching(/^gone-1\. Consul reaps it/),
    });
    await callConsul(dc1(), "PUT", `/v1/session/destroy/${session}`);
    expect(line(await look({ snapshotId }), "vault")?.detail).toMatch(/Its lock is not held\./);
  });

  it("the age check passes if the live data already matches", async () => {
    const { id: snapshotId } = await fixture.snapkeep().take();
    expect(line(await look({ snapshotId }), "age")).toMatchObject({
      result: "pass",
      detail: "nothing would change",
    });
  });
});

describe("the target", () => {
  it("that can't be reached blocks, and the archive is verified all the same", async () => {
    await fixture.proxy.use({ kind: "refuse-connections" });
    const found = await look();
    expect(found.lines[0]).toMatchObject({ name: "target", result: "block", title: "dc1 is unreachable" });
    expect(line(found, "archive")?.result).toBe("pass");
    expect(found.impact).toBeNull();
    expect(await refusal(fixture.begin(await fixture.input({ preflightId: found.id })))).toBe(
      "conflict: Blockers can't be overridden: dc1 is unreachable.",
    );
  });

  it("without a possible snapshot: warns that the changes are unknown", async () => {
    const fault = { kind: "answer-at-once", status: 500, text: "disk is full" } as const;
    await fixture.proxy.use(fault, { method: "GET", path: "/v1/snapshot" });
    const found = await look();
    expect(line(found, "impact")).toMatchObject({
      result: "warning",
      detail: expect.stringMatching(/disk is full/),
    });
    expect(line(found, "archive")?.result).toBe("pass");
  });

  it("that can't open its snapshots blocks, but only while the preflight's own snapshot fails", async () => {
    const text = "failed to open snapshot: open raft/snapshots/1-79-1/meta.json: no such file or directory";
    await fixture.proxy.use({ kind: "answer-at-once", status: 500, text }, { path: "/v1/snapshot" });
    const input = await fixture.input({ withoutSafetyReason: "All snapshots fail." });
    expect(await refusal(fixture.begin(input))).toMatch(/^conflict: Blockers .* would crash it/);
    expect((await fixture.snapkeep().take()).state).toBe("failed");
    await fixture.proxy.clear();
    expect(line(await look(), "impact")?.result).toBe("pass");
  });

  it("in which a restore runs blocks; in which a snapshot is taken warns", async () => {
    const input = await fixture.input();
    const answer = await fixture.proxy.hold("answer", { method: "PUT", path: "/v1/snapshot" });
    const id = await fixture.begin(input);
    expect(line(await look(), "others")).toMatchObject({
      result: "block",
      title: "Another restore is running",
    });
    answer.release();
    await fixture.ended(id);
    await fixture.proxy.clear();
    // Lets the preflight read the live state.
    const held = await fixture.proxy.hold("answer", { method: "GET", path: "/v1/snapshot", times: 1 });
    const taking = await fixture.snapkeep().beginTake();
    await held.reached;
    expect(line(await look(), "others")).toMatchObject({
      result: "warning",
      title: "A snapshot is being taken",
    });
    held.release();
    await fixture.snapkeep().waitForSnapshot(taking);
  });
});

describe("three servers without ACLs", () => {
  let cluster: ConsulCluster;
  let snapkeep: TestRuntime;
  let snapshotId: string;

  beforeAll(async () => {
    // Otherwise, autopilot can remove the dead server between two preflights, and the other two are then healthy.
    const extraConfig = { autopilot: { cleanup_dead_servers: false } };
    cluster = await startConsulCluster({ servers: 3, extraConfig });
    await writeKey(cluster.target(), "a", "1");
    // Uses a server that stays available, even if the leader changes.
    snapkeep = await startRuntime({
      consulAddress: cluster.target().httpAddress,
      aroundStore: (store) => ({ ...store, readFreeBytes: async () => 1_000 }),
    });
    snapshotId = (await snapkeep.take()).id;
  });
  afterAll(async () => {
    await snapkeep?.remove();
    await cluster?.stop();
  });

  const runPreflight = () => endedPreflight(snapkeep, { snapshotId, ...dc });

  it("ACLs off passes; too little disk space warns", async () => {
    const found = await runPreflight();
    expect(line(found, "token")).toMatchObject({ result: "pass", title: "ACLs are disabled in the target" });
    expect(found.isWithoutAcls).toBe(true);
    expect(line(found, "room")).toMatchObject({
      result: "warning",
      title: "The safety snapshot may not fit on the disk",
    });
  });

  it("one server down warns, two down and no leader block", async () => {
    const [first, second, third] = cluster.servers;
    const kept = [first, second, third].find(
      (server) => cluster.target().httpAddress === server?.httpAddress,
    );
    const others = cluster.servers.filter((server) => server !== kept);
    await others[0]?.kill();
    const warned = await waitFor("autopilot to see it", async () => {
      const found = await runPreflight();
      return line(found, "servers")?.result === "warning" ? found : null;
    });
    expect(line(warned, "servers")?.title).toMatch(/unhealthy|unknown/);
    await others[1]?.kill();
    const blocked = await waitFor("the leader to be missed", async () => {
      const found = await runPreflight();
      return found.lines[0]?.title === "The target has no leader" ? found : null;
    });
    expect(blocked.lines[0]).toMatchObject({
      name: "target",
      result: "block",
      todo: "Start the servers that are down, or follow the steps on the datacenter's page. Then run the checks again.",
    });
    expect(blocked.target).toMatchObject({ state: "no_leader" });
  });
});

describe("a restore is bound to its preflight", () => {
  it("which must be finished, for the same snapshot and target, and have each warning accepted", async () => {
    await writeKey(dc1(), "kept", "changed again");
    const found = await look();
    const input = await fixture.input({ preflightId: found.id });
    const { id: other } = await fixture.snapkeep().take();
    expect(await refusal(fixture.begin({ ...input, snapshotId: other }))).toBe(
      "conflict: This preflight is for another snapshot or target. Run the checks again.",
    );
    expect(await refusal(fixture.begin({ ...input, datacenter: "dc2", confirmDatacenter: "dc2" }))).toMatch(
      /^conflict: This preflight is for another/,
    );
    expect(await refusal(fixture.begin({ ...input, preflightId: "p-nothing" }))).toMatch(/^not_found: /);
    expect(await refusal(fixture.begin({ ...input, accepted: [], strict: true }))).toMatch(
      /^invalid_input: Accept the warnings first\. Missing: "age" \(The snapshot is .* older than the live data/,
    );
  });

  it("a warning that came up since stops it before anything is sent", async () => {
    const found = await look();
    const accepted = found.lines.filter(({ result }) => result === "warning").map(({ name }) => name);
    const input = await fixture.input({ preflightId: found.id });
    const held = await fixture.proxy.hold("answer", { method: "GET", path: "/v1/snapshot", times: 1 });
    const taking = await fixture.snapkeep().beginTake();
    await held.reached;
    const row = await fixture.restore({ ...input, accepted });
    expect(row).toMatchObject({ state: "failed", bytesSent: 0, safetySnapshot: null });
    expect(row.outcomeText).toMatch(
      /^The target has changed since the preflight: A snapshot is being taken\./,
    );
    held.release();
    await fixture.snapkeep().waitForSnapshot(taking);
  });
});
