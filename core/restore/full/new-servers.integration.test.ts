/**
 * Only Linux has loopback addresses other than 127.0.0.1.
 *
 * @module-tag linux
 */
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { createToken, waitUntilServerKnowsToken } from "#testing/consul/consul-token.ts";
import {
  buildCluster,
  type Generation,
  holdLock,
  lookUp,
  newAddress,
  nodeNames,
  oldAddress,
} from "#testing/consul/rebuilt-cluster.ts";
import { askConsul, type ConsulTarget, callConsul } from "#testing/consul-http.ts";
import { quickRestores, restoreWords } from "#testing/fixtures/restore-fixture.ts";
import { startRuntime, type TestRuntime, userWith } from "#testing/runtime.ts";
import { waitFor } from "#testing/wait-for.ts";
import type { PreflightView } from "./contract.ts";

// One story in its order: a cluster is lost, rebuilt with the same node names, and restored.

let snapkeep: TestRuntime;
let rebuilt: Generation;
let words: ReturnType<typeof restoreWords>;
let clusterId: string;
let id: string;
/** The management token of the lost cluster, and Snapkeep's own there, which can't write nodes. */
const old = { management: "", own: "", session: "" };
let newerSession: string;

const rules =
  'acl = "write" operator = "read" node_prefix "" { policy = "read" } session_prefix "" { policy = "read" } service_prefix "" { policy = "read" }';
const connection = ({ client }: Generation, token: string) => ({
  name: "prod",
  addresses: [client.httpAddress],
  token,
});
const consul = (): ConsulTarget => ({ ...rebuilt.cluster.target(), token: old.management });
const warningsOf = ({ lines }: PreflightView) => lines.filter(({ result }) => result === "warning");
const sessions = async () =>
  (await callConsul<{ ID: string }[]>(consul(), "GET", "/v1/session/list?consistent"))
    .map(({ ID }) => ID)
    .sort();
const catalog = () => callConsul<{ Node: string }[]>(consul(), "GET", "/v1/catalog/nodes?consistent");
const repair = (more: { token?: string; endSessions?: boolean } = { token: old.management }) =>
  snapkeep.execute("restores.repairNodes", { id, reason: "new servers", ...more });

async function repairAlerts(): Promise<string[]> {
  await snapkeep.runtime.watch();
  const { alarms: alerts } = await snapkeep.execute("alerts.list", {});
  const open = alerts.filter(({ condition, endedAt }) => condition === "repairs" && endedAt === null);
  return open.map(({ severity, title }) => `${severity}: ${title}`);
}

beforeAll(async () => {
  const lost = await buildCluster(oldAddress);
  const target = lost.cluster.target();
  old.management = lost.token;
  old.own = await createToken(target, "snapkeep", rules);
  old.session = await holdLock(target, "client-1", "jobs/leader");
  await callConsul(target, "PUT", "/v1/catalog/register", { Node: "billing", Address: "192.0.2.7" });
  await callConsul(lost.cluster.target(lost.client), "PUT", "/v1/agent/service/register", {
    Name: "db",
    Address: oldAddress,
  });
  await waitFor("db", async () => ((await lookUp(target, "db")).length === 1 ? true : null));
  snapkeep = await startRuntime({ consulAddress: "", env: quickRestores });
  clusterId = (await snapkeep.execute("clusters.create", connection(lost, old.own))).id;
  const snapshotId = (await snapkeep.take({ clusterId })).id;
  words = restoreWords(() => snapkeep, snapshotId);
  await lost.stop();
  rebuilt = await buildCluster(newAddress);
  await snapkeep.execute("clusters.update", { id: clusterId, ...connection(rebuilt, rebuilt.token) });
});
afterAll(async () => {
  await snapkeep?.remove();
  await rebuilt?.stop();
});

describe("a restore onto new servers with the old names", () => {
  it("is warned of, which stops only callers that have asked for all warnings", async () => {
    const preflight = await words.preflight({ clusterId });
    expect(warningsOf(preflight).find(({ name }) => name === "node_ids")).toMatchObject({
      title: "4 nodes have the same name but a new ID",
      detail: expect.stringMatching(
        /^client-1, dc1-server-1, dc1-server-2 and 1 more\. Until they are repaired/,
      ),
    });
    const accepted = warningsOf(preflight)
      .map(({ name }) => name)
      .filter((name) => name !== "node_ids");
    const input = { clusterId, preflightId: preflight.id, accepted };
    await expect(words.begin({ ...input, strict: true })).rejects.toThrow(
      'Missing: "node_ids" (4 nodes have',
    );
    await expect(words.begin({ ...input, accepted: [], strict: true })).rejects.toThrow(
      /"token" \(The current token/,
    );
    id = await words.begin(input);
  });

  it("succeeds with only the new bootstrap token, and says at once what is still wrong", async () => {
    const row = await words.ended(id);
    expect(row).toMatchObject({
      state: "succeeded",
      unaccepted: [{ name: "node_ids" }],
      nodeSource: "members",
      openRepairs: { staleNodes: 4, isTokenRejected: true, whyNoPreviousToken: null },
    });
    expect(await lookUp(consul(), "web")).toEqual([oldAddress]);
    expect(row.steps.find(({ step }) => step === "token")?.text).toContain(
      "used the token that took the snapshot",
    );
    expect(row.nextSteps.map(({ title }) => title)).toContain(
      "If an agent or proxy logs a different trust domain, restart it",
    );
    const entry = (await snapkeep.auditRows()).findLast(({ action }) => action === "restore.run");
    expect(entry?.detail).toContain('Warnings that weren\'t accepted: "node_ids"');
  });

  it("raises a critical alert that outlasts the monitoring", async () => {
    await snapkeep.execute("restores.finishWatch", { id });
    expect(await repairAlerts()).toEqual([
      "critical: 4 nodes have old addresses in the catalog of dc1 in prod.",
    ]);
  });

  it("gets good snapshots again with the previous token, which only an administrator of the cluster can set", async () => {
    expect(await snapkeep.take({ clusterId })).toMatchObject({
      state: "failed",
      failureCode: "consul_denied",
    });
    for (const caller of [userWith("restorer"), userWith("administrator", { clusterId, datacenter: "dc1" })])
      await expect(snapkeep.execute("restores.usePreviousToken", { id }, caller)).rejects.toMatchObject({
        code: expect.stringMatching(/^(forbidden|not_found)$/),
      });
    await snapkeep.execute("restores.usePreviousToken", { id });
    expect((await words.read(id)).openRepairs).toMatchObject({ staleNodes: 4, isTokenRejected: false });
    expect(await snapkeep.take({ clusterId })).toMatchObject({ state: "verified" });
    await expect(snapkeep.execute("restores.usePreviousToken", { id })).rejects.toThrow("Snapkeep keeps it");
  });

  it("lists the nodes and the sessions of the dead hosts, and names missing permissions before it writes", async () => {
    newerSession = await holdLock(consul(), "client-1", "jobs/newer");
    expect(await snapkeep.execute("restores.planNodeRepair", { id })).toEqual({
      nodes: nodeNames.map((name) => ({ name, oldAddress, address: newAddress })),
      unsynced: [],
      source: "members",
      sessions: [
        {
          id: old.session,
          name: "holder of jobs/leader",
          node: "client-1",
          deletesKeys: false,
          locks: ["jobs/leader"],
        },
      ],
    });
    const before = await catalog();
    await expect(repair({ endSessions: true })).rejects.toThrow(
      /lacks node:write for client-1, .*, and session:write for client-1\. Nothing was changed/,
    );
    expect(await catalog()).toEqual(before);
  });

  it("is repaired without an empty lookup or an election, and nothing else changes", async () => {
    const raft = async () => {
      const self = await callConsul<{ Stats: { raft: { term: string } } }>(consul(), "GET", "/v1/agent/self");
      return [self.Stats.raft.term, await callConsul(consul(), "GET", "/v1/status/leader")];
    };
    const external = async () => (await catalog()).find(({ Node }) => Node === "billing");
    const before = [await raft(), await external(), await sessions()];
    const seen = new Set([String(await lookUp(consul(), "web"))]);
    let isRepairing = true;
    const repairing = repair().finally(() => {
      isRepairing = false;
    });
    while (isRepairing) seen.add(String(await lookUp(consul(), "web")));
    seen.add(String(await lookUp(consul(), "web")));
    expect(await repairing).toEqual({ repaired: nodeNames, endedSessions: 0 });
    expect([...seen]).toEqual([oldAddress, newAddress]);
    expect(await lookUp(consul(), "consul")).toEqual([newAddress, newAddress, newAddress]);
    expect([await raft(), await external(), await sessions()]).toEqual(before);
  });

  it("changes nothing in a second repair, and ends only the dead host's session on request", async () => {
    const before = await catalog();
    expect(await repair()).toEqual({ repaired: [], endedSessions: 0 });
    expect(await repair({ token: old.management, endSessions: true })).toEqual({
      repaired: [],
      endedSessions: 1,
    });
    expect([await catalog(), await sessions()]).toEqual([before, [newerSession]]);
  });

  it("isn't finished until the agent has corrected a service that has the old address as its own", async () => {
    expect(await lookUp(consul(), "db")).toEqual([oldAddress]);
    expect(await repairAlerts()).toEqual([
      "critical: 1 node is waiting for its agent in the catalog of dc1 in prod.",
    ]);
    const agent = { httpAddress: rebuilt.client.httpAddress, token: old.management };
    await callConsul(agent, "PUT", "/v1/agent/service/register", { Name: "db", Address: newAddress });
    await expect.poll(() => lookUp(consul(), "db")).toEqual([newAddress]);
    await repair();
    expect([(await words.read(id)).openRepairs, await repairAlerts()]).toEqual([null, []]);
  });

  it("leaves a cluster whose own snapshots restore without any of this", async () => {
    const snapshotId = (await snapkeep.take({ clusterId })).id;
    const preflight = await words.preflight({ clusterId, snapshotId });
    expect(preflight.lines.filter(({ name }) => name === "node_ids" || name === "datacenter_name")).toEqual(
      [],
    );
    const row = await words.restore({ clusterId, snapshotId, preflightId: preflight.id });
    expect(row).toMatchObject({ state: "succeeded", openRepairs: null, unaccepted: [] });
    expect(JSON.stringify(row.nextSteps)).not.toMatch(/trust domain|ACL token/);
  });

  it("raises the alert, too, if only the saved token is gone after a later restore", async () => {
    const snapshotId = (await snapkeep.take({ clusterId })).id;
    const later = await createToken(consul(), "later", rules);
    // The client asks any server about the token, and the followers may still be loading the previous restore.
    for (const { httpAddress } of rebuilt.cluster.servers)
      await waitUntilServerKnowsToken({ httpAddress }, later);
    await snapkeep.execute("clusters.update", { id: clusterId, ...connection(rebuilt, later) });
    const row = await words.restore({ clusterId, snapshotId });
    expect(row.state, row.outcomeText ?? "").toBe("succeeded");
    expect(await repairAlerts()).toEqual([
      "critical: Snapshots of dc1 in prod have been failing since its restore.",
    ]);
    await snapkeep.execute("restores.usePreviousToken", { id: row.id });
    expect(await repairAlerts()).toEqual([]);

    // Once a snapshot has succeeded, the restore isn't blamed for a later rejection.
    await snapkeep.take({ clusterId });
    await snapkeep.execute("clusters.update", { id: clusterId, ...connection(rebuilt, later) });
    await snapkeep.execute("restores.repairNodes", { id: row.id, reason: "a check", token: old.management });
    expect((await words.read(row.id)).openRepairs).toBeNull();
    await snapkeep.execute("clusters.update", { id: clusterId, ...connection(rebuilt, old.own) });
  });

  it("shows the previous token's secret in no log, audit entry or response", async () => {
    expect((await askConsul({ ...consul(), token: old.own }, "GET", "/v1/acl/token/self")).status).toBe(200);
    const shown = [
      snapkeep.logLines,
      await snapkeep.auditRows(),
      await words.read(id),
      await snapkeep.execute("clusters.list", {}),
    ];
    for (const secret of [old.own, old.management]) expect(JSON.stringify(shown)).not.toContain(secret);
  });

  it("doesn't claim that the saved token works while Consul can't be asked", async () => {
    await rebuilt.stop();
    await expect(snapkeep.execute("restores.usePreviousToken", { id })).rejects.toThrow(
      "Could not check the cluster's saved token.",
    );
  });
});
