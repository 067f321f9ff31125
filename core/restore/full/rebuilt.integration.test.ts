import { hash } from "node:crypto";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { seedKeys } from "#testing/consul/consul-seed.ts";
import { createToken } from "#testing/consul/consul-token.ts";
import { startConsulServer } from "#testing/consul-cluster.ts";
import { callConsul } from "#testing/consul-http.ts";
import { createLookingToken, quickRestores, restoreWords } from "#testing/fixtures/restore-fixture.ts";
import { readPage } from "#testing/manual.ts";
import { runPeriodically } from "#testing/periodic-rounds.ts";
import { startRuntime, type TestRuntime, userWith } from "#testing/runtime.ts";
import { askRecords } from "#testing/test-records.ts";
import { waitFor } from "#testing/wait-for.ts";
import type { RestoreDetail } from "./contract.ts";

runPeriodically("summaries");

// One story in its order: a server is rebuilt at its address. Its configuration has the management token.

let consul: Awaited<ReturnType<typeof startConsulServer>>;
let snapkeep: TestRuntime;
let words: ReturnType<typeof restoreWords>;
let dc: { clusterId: string; datacenter: string };
const tokens = { management: "", documented: "", older: "" };

const connection = (token: string) => ({ name: "prod", addresses: [consul.server.httpAddress], token });
const save = (token: string, more = {}) =>
  snapkeep.execute("clusters.update", { id: dc.clusterId, ...connection(token), ...more });
const checkStatus = async () => (await snapkeep.execute("datacenters.check", dc)).verdict;
const repairsOf = ({ steps }: RestoreDetail) =>
  steps.filter(({ step }) => step === "previous_token" || step === "nodes").map(({ title }) => title);
const untilHealthy = () =>
  waitFor("a healthy server", async () => {
    const { Healthy } = await callConsul<{ Healthy: boolean }>(
      consul.target(),
      "GET",
      "/v1/operator/autopilot/health",
    );
    return Healthy || null;
  });

beforeAll(async () => {
  consul = await startConsulServer({ acl: true });
  await seedKeys({ client: consul.target(), count: 30 });
  await callConsul(consul.target(), "PUT", "/v1/session/create", { Checks: [], NodeChecks: [] });
  const rules = /<<'RULES'\n(.*?)\nRULES/s.exec(readPage("consul-token.md"))?.[1] ?? "";
  tokens.management = consul.managementToken ?? "";
  tokens.documented = await createToken(consul.target(), "snapkeep", rules);
  tokens.older = await createLookingToken(consul.target(), "older");
  await untilHealthy();
  snapkeep = await startRuntime({ consulAddress: "", env: quickRestores });
  dc = {
    clusterId: (await snapkeep.execute("clusters.create", connection(tokens.documented))).id,
    datacenter: "dc1",
  };
  words = restoreWords(() => snapkeep, (await snapkeep.take(dc)).id);
  await waitFor(
    "Snapkeep to know the server",
    async () => (await snapkeep.execute("datacenters.check", dc)).health.serversTotal,
  );
  await snapkeep.stop();
  await consul.server.kill("SIGKILL");
  for (const name of ["raft", "serf", "node-id"])
    rmSync(path.join(consul.server.dataFolder, name), { recursive: true });
  await consul.server.restart();
  await untilHealthy();
  snapkeep = await startRuntime({ consulAddress: "", env: quickRestores, dataFolder: snapkeep.dataFolder });
});
afterAll(async () => {
  await snapkeep?.remove();
  await consul?.stop();
});

describe("a datacenter that was rebuilt while Snapkeep was stopped", () => {
  const offer = { tone: "bad", actions: [{ label: "Restore onto new servers…" }, {}] };

  it("is red while it rejects the token, and stays red with a token that works", async () => {
    await expect.poll(checkStatus).toMatchObject({ ...offer, label: "ACL token rejected" });
    await save(tokens.management);
    await snapkeep.take(dc);
    await snapkeep.runtime.summarize();
    await expect
      .poll(checkStatus)
      .toMatchObject({ ...offer, headline: "dc1 has new servers that are missing 30 of 30 keys" });
    await save(tokens.documented);
  });

  const ID = "6f1c9a52-0b7e-4d38-a1c4-92e5d07b3f18";
  it.each<[string, string, object, (created: { ID: string }) => [string, string, object?]]>([
    ["a key", "kv/new", {}, () => ["DELETE", "kv/new"]],
    ["a token", "acl/token", { AccessorID: ID }, () => ["DELETE", `acl/token/${ID}`]],
    ["a policy", "acl/policy", { Name: "new" }, (created) => ["DELETE", `acl/policy/${created.ID}`]],
    [
      "a config entry",
      "config",
      { Kind: "service-defaults", Name: "web" },
      () => ["DELETE", "config/service-defaults/web"],
    ],
    [
      "an external node",
      "catalog/register",
      { Node: "db", Address: "192.0.2.7" },
      () => ["PUT", "catalog/deregister", { Node: "db" }],
    ],
  ])("isn't empty with %s", async (_, route, record, toRemoval) => {
    const [method, removal, body] = toRemoval(
      await callConsul(consul.target(), "PUT", `/v1/${route}`, record),
    );
    const { impact } = await words.preflight({ ...dc, token: tokens.management });
    await callConsul(consul.target(), method, `/v1/${removal}`, body);
    expect(impact?.isTargetEmpty).toBe(false);
  });

  it("leaves nothing to decide, except for a strict caller", async () => {
    const { id, impact, lines } = await words.preflight({ ...dc, token: tokens.management });
    expect(impact?.isTargetEmpty).toBe(true);
    expect(lines.filter(({ result, isExpected }) => result !== "pass" && !isExpected)).toEqual([]);
    await expect(words.begin({ ...dc, preflightId: id, accepted: [], strict: true })).rejects.toThrow(
      '"age"',
    );
  });

  it("has the counts and keys of the comparison, which runs when someone opens it", async () => {
    const { impact } = await words.preflight({ ...dc, token: tokens.management });
    const id = impact?.comparisonId ?? "";
    const [{ rows }, { state, summary }] = await Promise.all([
      snapkeep.execute("comparisons.differences", { id, kind: "kv", limit: 40 }),
      snapkeep.execute("comparisons.get", { id }),
    ]);
    expect([state, impact?.keysTotal, rows.length]).toEqual(["ready", 30, 30]);
    expect(impact?.keys).toMatchObject(
      rows.map(({ label, after }) => ({ label, snapshotBytes: after?.bytes })),
    );
    expect(impact?.kinds).toEqual(
      summary?.kinds.map(({ kind, typeName, added, changed, removed }) => ({
        kind,
        typeName,
        comesBack: added,
        reverts: changed,
        disappears: removed,
      })),
    );
  });

  it.each([
    ["with a changed byte", false],
    ["that is known to be corrupt, although it matches its checksum", true],
  ])("still blocks an archive %s", async (_, isKnown) => {
    const { id: snapshotId } = await snapkeep.takeIndexed({ ...dc, token: tokens.management });
    const bytes = readFileSync(snapkeep.archivePath(snapshotId));
    bytes.writeUInt8(bytes.readUInt8(200) ^ 1, 200);
    writeFileSync(snapkeep.archivePath(snapshotId), bytes);
    if (isKnown)
      await askRecords(
        snapkeep.dataFolder,
        `UPDATE "Snapshot" SET "state" = 'corrupt', "archiveSha256" = ? WHERE "id" = ?`,
        hash("sha256", bytes),
        snapshotId,
      );
    const { lines, impact } = await words.preflight({ ...dc, snapshotId, token: tokens.management });
    expect([lines[0], impact]).toMatchObject([{ name: "archive", result: "block" }, null]);
    await snapkeep.execute("snapshots.delete", { id: snapshotId });
  });

  it("is restored and repaired by a restorer in one request, which keeps a snapshot with the new nodes", async () => {
    const input = await words.input({ ...dc, token: tokens.management, repair: true });
    const row = await words.ended((await snapkeep.execute("restores.start", input, userWith("restorer"))).id);
    expect(row).toMatchObject({
      state: "succeeded",
      openRepairs: null,
      removed: { wasEmpty: true, count: 1 },
      safetySnapshot: { state: "verified" },
    });
    expect(repairsOf(row)).toEqual(["Nodes repaired"]);
    // Ending the old host's session can delete keys, so only a user decides that.
    expect(await callConsul(consul.target(), "GET", "/v1/session/list")).toHaveLength(1);
    await expect.poll(checkStatus).toMatchObject({ isInTrouble: false });
    const { lastGood } = await snapkeep.execute("datacenters.check", dc);
    const { lines } = await words.preflight({ ...dc, snapshotId: lastGood?.id ?? "" });
    expect(lines.map(({ name }) => name)).not.toContain("node_ids");
  });

  it("leaves the repair to be repeated if the token can't write nodes, and doesn't speak of old addresses", async () => {
    await save(tokens.older);
    const row = await words.restore({ ...dc, repair: true });
    expect([row.state, repairsOf(row)]).toEqual(["succeeded", ["Nodes not repaired"]]);
    await snapkeep.runtime.watch();
    const { alarms: alerts } = await snapkeep.execute("alerts.list", {});
    expect(alerts.find(({ condition }) => condition === "repairs")).toMatchObject({
      severity: "warning",
      title: "1 node has an old ID in the catalog of dc1 in prod.",
    });
    await snapkeep.execute("restores.repairNodes", { id: row.id, reason: "again", token: tokens.management });
    expect((await words.read(row.id)).openRepairs).toBeNull();
  });

  it("is repaired with the permissions of the requester, not those of the approver", async () => {
    await save(await createLookingToken(consul.target(), "newer"), { restoreApproval: "second-person" });
    const input = await words.input({ ...dc, repair: true });
    await snapkeep.storeUsers(userWith("restorer"));
    const { id } = await snapkeep.execute("restores.request", input, userWith("restorer"));
    await snapkeep.execute(
      "restores.approve",
      { id },
      { ...userWith("administrator"), userId: "u-approver" },
    );
    const row = await words.ended(id);
    expect(repairsOf(row)).toEqual(["Snapshot's ACL token not saved", "Nodes repaired"]);
    expect(row.openRepairs).toMatchObject({ staleNodes: 0, isTokenRejected: true });
    const entry = (await snapkeep.auditRows()).findLast(({ action }) => action === "restore.previous_token");
    expect(entry?.outcome).toBe("denied");
  });
});
