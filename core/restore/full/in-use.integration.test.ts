import { existsSync } from "node:fs";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { createConsulClient, followConnectionFromEnv } from "#core/engine/consul/index.ts";
import { readEnv } from "#core/kernel/env.ts";
import { AppError } from "#core/kernel/errors.ts";
import { createTargetPolicy } from "#core/kernel/network/target-policy.ts";
import { type AppToken, aclWords } from "#testing/consul/consul-acls.ts";
import type { ConsulAgent } from "#testing/consul/consul-agent.ts";
import { type SingleServer, startConsulClient, startConsulServer } from "#testing/consul-cluster.ts";
import { callConsul } from "#testing/consul-http.ts";
import { type FaultProxy, startFaultProxy } from "#testing/faults/fault-proxy.ts";
import { partialRestoreWords } from "#testing/fixtures/partial-restore-fixture.ts";
import { quickRestores, restoreWords } from "#testing/fixtures/restore-fixture.ts";
import { startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { askRecords } from "#testing/test-records.ts";
import type { RestoreDetail } from "./contract.ts";
import { createCachedHealthCheckCounter } from "./run/check-counter.ts";

// Restores through a client agent, into a datacenter whose workloads come and go.

let consul: SingleServer;
let agent: ConsulAgent;
let proxy: FaultProxy;
let snapkeep: TestRuntime;
let acls: ReturnType<typeof aclWords>;
let words: ReturnType<typeof restoreWords>;
let tokens: { saved: AppToken; typed: AppToken; oldPod: AppToken | null };
const dc = { clusterId: "", datacenter: "dc1" };
let archiveDisk: "same" | "other" | "failing" = "same";

const put = (path: string, body: object) => callConsul(consul.target(), "PUT", `/v1/${path}`, body);
const connection = ({ SecretID }: AppToken) => ({
  name: "prod",
  addresses: [proxy.address],
  token: SecretID,
});
const save = (token: AppToken) =>
  snapkeep.execute("clusters.update", { id: dc.clusterId, ...connection(token) });
const page = () => snapkeep.execute("datacenters.get", dc);
const accessorOf = async (id = "") =>
  (await askRecords(snapkeep.dataFolder, 'SELECT "tokenAccessorId" FROM "Snapshot" WHERE "id" = ?', id))[0]
    ?.tokenAccessorId;
const keptBy = async ({ id }: RestoreDetail) =>
  (await snapkeep.execute("snapshots.list", {})).rows.filter(({ note }) => note === `after restore ${id}`);

/** As consul-k8s does it: on a node without an agent, and with a token from a login. */
async function startPod(name: string): Promise<AppToken | null> {
  await put("catalog/register", { Node: name, Address: "192.0.2.1", Service: { ID: name, Service: "web" } });
  return acls.logIn("pods");
}

beforeAll(async () => {
  consul = await startConsulServer({ acl: true, dev: true });
  agent = await startConsulClient(consul);
  proxy = await startFaultProxy({ target: agent.httpAddress });
  acls = aclWords(consul.target());
  await acls.authMethod("pods", "none");
  await acls.put("binding-rule", { AuthMethod: "pods", BindType: "service", BindName: "web" });
  const management = () => acls.token(["global-management"]);
  tokens = { saved: await management(), typed: await management(), oldPod: await startPod("old") };
  snapkeep = await startRuntime({
    consulAddress: "",
    env: quickRestores,
    aroundStore: (store) => ({
      ...store,
      async link(id, file) {
        if (archiveDisk === "failing") throw new AppError("storage_full", "The disk is full.");
        return archiveDisk === "same" ? store.link(id, file) : null;
      },
    }),
  });
  dc.clusterId = (await snapkeep.execute("clusters.create", connection(tokens.saved))).id;
  words = restoreWords(() => snapkeep, (await snapkeep.take(dc)).id);
});
afterAll(async () => {
  await snapkeep?.remove();
  await proxy?.stop();
  await agent?.stop();
  await consul?.stop();
});
beforeEach(async () => {
  archiveDisk = "same";
  await proxy.clear();
});

it("a restore indexes its snapshots only afterwards, also without an allowance for reading archives", async () => {
  const hasIndex = (id?: string) => existsSync(snapkeep.archivePath(id ?? "").replace(/snap$/, "contents"));
  const input = await words.input(dc);
  await snapkeep.runtime.summarize();
  const sending = await proxy.hold("answer", { method: "PUT", path: "/v1/snapshot" });
  const id = await words.begin(input);
  await sending.reached;
  const [safety] = await snapkeep.listRows();
  const hadIndex = hasIndex(safety?.id);
  sending.release();
  const [kept] = await keptBy(await words.ended(id));
  expect({ ...safety, hadIndex }).toMatchObject({ source: "safety", state: "verified", hadIndex: false });
  await snapkeep.runtime.summarize();
  expect([hasIndex(safety?.id), hasIndex(kept?.id)]).toEqual([true, true]);
});

it("a deleted token is named before and after a restore, and has to be accepted", async () => {
  const create = (Description: string) => acls.token(["global-management"], [], { Description });
  const [contractor, late] = [await create("contractor"), await create("revoked after the first preflight")];
  const snapshotId = (await snapkeep.take(dc)).id;
  await acls.remove(`token/${contractor.AccessorID}`);
  const input = await words.input({ ...dc, snapshotId });
  await expect(words.begin({ ...input, accepted: [] })).rejects.toThrow(
    '"deleted_tokens" (1 deleted ACL token becomes valid again)',
  );
  await acls.remove(`token/${late.AccessorID}`);
  const admin = await create("only in the safety snapshot");
  const { id, nextSteps } = await words.restore(await words.input({ ...dc, snapshotId }));
  const { text } = nextSteps.find(({ title }) => title.includes("revoked on purpose")) ?? {};
  expect(text).toContain(`management token contractor (${contractor.AccessorID.slice(0, 8)})`);
  expect(text).toContain("management token revoked after the first preflight");
  const back = await snapkeep.execute("restores.returnToSafety", {
    id,
    confirmDatacenter: "dc1",
    reason: "a test",
  });
  const rollbackSteps = JSON.stringify((await words.ended(back.id)).nextSteps);
  // Nobody has revoked the token that only the restore has removed.
  expect(rollbackSteps).not.toContain("revoked on purpose");
  await acls.remove(`token/${admin.AccessorID}`);
});

describe("workloads", () => {
  const warning = async () => (await words.preflight(dc)).lines.find(({ name }) => name === "workloads");
  const titlesOf = ({ nextSteps }: RestoreDetail) => nextSteps.map(({ title }) => title);

  it("cause no warning if their agent registers them again, or if a whole service comes back", async () => {
    await put("catalog/register", { Node: agent.name, SkipNodeUpdate: true, Service: { Service: "db" } });
    await put("catalog/deregister", { Node: "old" });
    expect(await warning()).toBeUndefined();
  });

  it("are named before a restore, after it and after its rollback, and have to be accepted", async () => {
    await acls.remove(`token/${tokens.oldPod?.AccessorID}`);
    await startPod("new");
    expect(await warning()).toMatchObject({
      title: "1 workload loses its ACL token or registration",
      detail: expect.stringMatching(/: web\. .* 1 token and 1 registration\. 1 stopped service instance/),
      todo: expect.stringContaining("partial restore"),
    });
    const input = await words.input(dc);
    await expect(words.begin({ ...input, accepted: [] })).rejects.toThrow('"workloads"');
    await startPod("after-the-preflight");
    const row = await words.restore(input);
    expect(titlesOf(row)).toEqual([
      expect.stringContaining("still has a value"),
      "Restart 2 workloads that started after the snapshot",
      "Remove 1 stopped service instance from the catalog",
    ]);
    const back = await snapkeep.execute("restores.returnToSafety", {
      id: row.id,
      confirmDatacenter: "dc1",
      reason: "a test",
    });
    expect(titlesOf(await words.ended(back.id))).toContain(
      "Restart 1 workload that started after the snapshot",
    );
  });

  it("can be refused by their agent's cache after an intention is back, which both kinds of restore say", async () => {
    const intention = { SourceName: "web", DestinationName: "db", SourceType: "consul", Action: "allow" };
    await callConsul(consul.target(), "POST", "/v1/connect/intentions", intention);
    const snapshotId = (await snapkeep.take(dc)).id;
    const step = expect.stringContaining("restart the client agent");
    expect(titlesOf(await words.restore(dc))).not.toContainEqual(step);
    const selections = (["intention", "config-entry"] as const).map((kind) => ({
      kind,
      onlyMissing: true as const,
    }));
    const partial = partialRestoreWords(() => snapkeep, snapshotId);
    const { id } = await snapkeep.execute("recoveries.plan", { ...dc, snapshotId, selections });
    await partial.settled(id);
    expect(await partial.apply(id)).toMatchObject({ nextSteps: [{ title: step }] });
    expect(await partial.undo(id)).toMatchObject({ nextSteps: [] });
    expect(titlesOf(await words.restore({ ...dc, snapshotId }))).toContainEqual(step);
  });

  it.each([
    ["a login token", "oldPod", 0],
    ["any other token", "typed", 1],
  ] as const)("deleting %s before the comparison (%s) leaves %i missing", async (_, token, missing) => {
    const input = await words.input(dc);
    const sending = await proxy.hold("answer", { method: "PUT", path: "/v1/snapshot" });
    const id = await words.begin(input);
    await sending.reached;
    await acls.remove(`token/${tokens[token]?.AccessorID}`);
    sending.release();
    const row = await words.ended(id);
    expect(row).toMatchObject({ state: "succeeded", againstSnapshot: { unexplained: missing } });
    expect(await keptBy(row)).toHaveLength(1);
    expect((await page()).lastGood?.id).not.toBe(row.safetySnapshot?.id);
  });
});

describe("the snapshot of the comparison", () => {
  it.each(["same", "other"] as const)(
    "becomes the latest good one, with archives on the %s disk",
    async (disk) => {
      archiveDisk = disk;
      const [kept] = await keptBy(await words.restore(dc));
      expect(kept).toMatchObject({ state: "verified", mode: "consistent", pinned: false });
      expect(await page()).toMatchObject({ lastGood: { id: kept?.id }, pickedId: kept?.id });
      expect(await accessorOf(kept?.id)).toBe(tokens.saved.AccessorID);
      // The preflight, the safety snapshot and the comparison.
      expect(
        proxy.requests.filter(({ method, url }) => method === "GET" && url.startsWith("/v1/snapshot")),
      ).toHaveLength(3);
      const { lines } = await words.preflight({ ...dc, snapshotId: kept?.id ?? "" });
      expect(lines.find(({ name }) => name === "archive")?.result).toBe("pass");
    },
  );

  it("can fail to be stored without changing the result, or making the safety snapshot the suggested one", async () => {
    const { lastGood } = await page();
    archiveDisk = "failing";
    const row = await words.restore(dc);
    expect(row.state).toBe("succeeded");
    expect(await keptBy(row)).toMatchObject([{ state: "failed", failureText: "The disk is full." }]);
    expect(await page()).toMatchObject({ lastGood, pickedId: lastGood?.id });
  });

  it("doesn't record an entered token, and doesn't hide that the saved one is gone", async () => {
    const newer = await acls.token(["global-management"]);
    await save(newer);
    // The alert of the restore changes the verdict, so it has to wait until the page was read without it.
    await askRecords(
      snapkeep.dataFolder,
      `CREATE TRIGGER "holdAlerts" BEFORE INSERT ON "Alarm" BEGIN SELECT RAISE(ABORT, 'held'); END`,
    );
    const row = await words.restore({ ...dc, tokenAfter: tokens.typed.SecretID });
    expect(row).toMatchObject({ state: "succeeded", openRepairs: { isTokenRejected: true } });
    const [kept] = await keptBy(row);
    expect(await accessorOf(kept?.id)).toBeNull();
    expect(await page()).toMatchObject({
      lastGood: { id: kept?.id },
      health: { tokenProblem: expect.stringContaining("ACL not found") },
    });
    expect((await page()).verdict.label).toBe("ACL token rejected");
    await askRecords(snapkeep.dataFolder, 'DROP TRIGGER "holdAlerts"');
    await snapkeep.runtime.watch();
    expect((await page()).verdict).toMatchObject({
      label: "Action needed after restore",
      sentence: "Consul rejects the cluster's saved ACL token, because it isn't in the snapshot.",
    });
    await save(tokens.saved);
  });

  it("doesn't end the failure of a saved token that can't take snapshots", async () => {
    const weak = await acls.token([]);
    const snapshotId = (await snapkeep.take(dc)).id;
    await save(weak);
    const input = await words.input({ ...dc, snapshotId, token: tokens.typed.SecretID });
    const sending = await proxy.hold("answer", { method: "PUT", path: "/v1/snapshot" });
    const id = await words.begin(input);
    await sending.reached;
    await snapkeep.take(dc);
    sending.release();
    expect(await keptBy(await words.ended(id))).toMatchObject([
      { failureCode: "consul_denied" },
      { state: "verified" },
    ]);
    await save(tokens.saved);
  });
});

describe("more than 16 MiB of health checks", () => {
  const register = (node: number, Status: string) => {
    const Node = `host-${node}`;
    const Checks = Array.from({ length: 10 }, (_, at) => ({
      Node,
      Name: `page-${at}`,
      Status,
      Output: "up ".repeat(14_000),
    }));
    return put("catalog/register", { Node, Address: "192.0.2.1", Checks });
  };
  beforeAll(async () => {
    for (let node = 0; node < 42; node++) await register(node, "passing");
  });

  it("don't hide the members from the preflight", async () => {
    expect((await words.preflight(dc)).lines.find(({ name }) => name === "nodes")?.result).toBe("pass");
  });

  it("are counted, and only downloaded again after a change and a pause", async () => {
    const direct = await startFaultProxy({ target: agent.httpAddress });
    const found = followConnectionFromEnv(readEnv({ CONSUL_HTTP_ADDR: direct.address }));
    if (found === null) throw new Error("An address was given.");
    const client = createConsulClient(found.read, createTargetPolicy(true));
    let nowMs = 0;
    const count = createCachedHealthCheckCounter({ nowMs: () => nowMs, monotonicMs: () => nowMs });
    async function countAt(seconds: number) {
      nowMs = seconds * 1_000;
      const counts = await count(client, { datacenter: "dc1", token: tokens.saved.SecretID });
      return { ...counts, downloads: direct.requests.filter(({ url }) => url.includes("/any")).length };
    }
    try {
      expect(await countAt(0)).toEqual({ total: 422, passing: 422, downloads: 1 });
      await register(0, "critical");
      expect(await countAt(5)).toEqual({ total: 422, passing: 422, downloads: 1 });
      expect(await countAt(10)).toEqual({ total: 422, passing: 412, downloads: 2 });
      expect(await countAt(600)).toEqual({ total: 422, passing: 412, downloads: 2 });
    } finally {
      await client.close();
      await direct.stop();
    }
  });
});
