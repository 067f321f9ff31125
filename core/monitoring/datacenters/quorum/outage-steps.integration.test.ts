/**
 * Only Linux has loopback addresses other than 127.0.0.1.
 *
 * @module-tag linux
 */
import { writeFileSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { type ConsulAgent, reserveAgent, startAgent } from "#testing/consul/consul-agent.ts";
import { createToken } from "#testing/consul/consul-token.ts";
import { lookUp, newAddress, oldAddress } from "#testing/consul/rebuilt-cluster.ts";
import { type ConsulCluster, startConsulCluster } from "#testing/consul-cluster.ts";
import { type ConsulTarget, callConsul, readKey, writeKey } from "#testing/consul-http.ts";
import { quickRestores, restoreWords } from "#testing/fixtures/restore-fixture.ts";
import { readPage } from "#testing/manual.ts";
import { startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { waitFor } from "#testing/wait-for.ts";
import type { DatacenterPage, OutageStep } from "../contract.ts";

// One story in its order. Names, paths and files come from the texts that the page shows.

let snapkeep: TestRuntime;
let cluster: ConsulCluster;
let dc: { clusterId: string; datacenter: string };
let page: DatacenterPage;
let staleId: string;
const tokens = { management: "", own: "" };
const started: { stop: () => Promise<void> }[] = [];

const rules = /<<'RULES'\n(.*?)\nRULES/s.exec(readPage("consul-token.md"))?.[1] ?? "";
const acl = { management: "bootstrapped" } as const;
const connection = (token: string) => ({
  name: "prod",
  addresses: cluster.servers.map((one) => one.httpAddress),
  token,
});
const consul = (token = tokens.management): ConsulTarget => ({ ...cluster.target(), token });
const findStep = (name: OutageStep["name"]) => page.steps.find((one) => one.name === name) as OutageStep;
/** The servers that a part of a text names. */
function serversIn(text: string, pattern: RegExp): ConsulAgent[] {
  const part = pattern.exec(text)?.[1] ?? "";
  const found = cluster.servers.filter(({ name }) => part.includes(name));
  expect(found, `${pattern} in "${text}"`).not.toEqual([]);
  return found;
}

async function open(what: string, isWanted: (found: DatacenterPage) => boolean): Promise<void> {
  page = await waitFor(what, async () => {
    const found = await snapkeep.execute("datacenters.check", dc);
    if (!isWanted(found)) throw new Error(JSON.stringify([found.verdict.headline, found.now.servers]));
    return found;
  });
}
/** While the remaining server's `agent/self` is slow, the page already has the file, but only knows that server from gossip. */
const openWithFile = () =>
  open(
    "peers.json",
    ({ steps, now }) =>
      steps.some(({ name, code }) => name === "peers" && code !== null) &&
      now.servers.some(({ state }) => state === "responds"),
  );
const openWithLeader = () => open("a leader", ({ health }) => health.state === "ok");
const waitForValue = (key: string, target = consul()) => waitFor(key, () => readKey(target, key));

beforeAll(async () => {
  cluster = await startConsulCluster({ address: oldAddress, acl });
  started.push(cluster);
  tokens.management = cluster.managementToken ?? "";
  tokens.own = await createToken(consul(), "snapkeep", rules);
  snapkeep = await startRuntime({ consulAddress: "", env: quickRestores });
  dc = {
    clusterId: (await snapkeep.execute("clusters.create", connection(tokens.own))).id,
    datacenter: "dc1",
  };
  expect(await snapkeep.take(dc)).toMatchObject({ state: "verified" });
  await writeKey(consul(), "later", "after the snapshot");
  await waitFor("every server to have the key", async () => {
    const values = await Promise.all(
      cluster.servers.map((one) => readKey(cluster.target(one), "later", "stale")),
    );
    return values.includes(null) ? null : true;
  });
});
afterAll(async () => {
  await snapkeep?.remove();
  await Promise.all(started.map((one) => one.stop()));
});

describe("a datacenter that loses two of its three servers", { timeout: 240_000 }, () => {
  it("shows its leader by name, and no steps, before that", async () => {
    await open("three healthy servers", ({ health }) => health.serversHealthy === 3);
    const { name } = await cluster.leader();
    expect(page.now.healthText).toMatch(
      new RegExp(`^Leader ${name} · 3 of 3 servers healthy · staleness [\\d,]+ ms · Consul \\d`),
    );
    expect(page.steps).toEqual([]);
  });

  it("names the servers that don't respond", async () => {
    await Promise.all(cluster.servers.slice(1).map((one) => one.kill()));
    await openWithFile();
    expect(page.verdict).toMatchObject({
      kind: "no_leader",
      headline: "dc1 has no leader: dc1-server-2 and dc1-server-3 aren't responding",
    });
    expect(page.now).toMatchObject({
      title: "1 of 3 servers is responding",
      servers: [{ name: "dc1-server-1", state: "responds" }, { state: "silent" }, { state: "silent" }],
    });
    expect(page.steps.map(({ name }) => name)).toEqual(["stale", "start", "peers", "new_servers"]);
    expect((await snapkeep.execute("datacenters.get", dc)).steps).toEqual(page.steps);
  });

  it("step 1 takes a stale snapshot", async () => {
    const { action } = findStep("stale");
    const taken = await snapkeep.take({
      ...dc,
      ...(action?.kind === "take" ? { mode: action.mode } : {}),
    });
    expect(taken).toMatchObject({ state: "stale", knownLeader: false });
    staleId = taken.id;
    await open("the step to be done", ({ steps }) => steps[0]?.title === "A stale snapshot is saved");
  });

  it("step 2 gets a leader with one more server, and loses nothing", async () => {
    expect(findStep("start").text).toContain("needs 1 more server");
    const [one] = serversIn(findStep("start").title, /^Start (.+ or .+)$/);
    await one?.restart();
    await openWithLeader();
    expect(await waitForValue("later")).toBe("after the snapshot");
    await one?.kill();
    await openWithFile();
  });

  it("keeps peers.json after consul force-leave", async () => {
    const { code } = findStep("peers");
    for (const { name } of cluster.servers.slice(1))
      await callConsul(consul(), "PUT", `/v1/agent/force-leave/${name}`);
    const statuses = async () =>
      (await callConsul<{ Status: number }[]>(consul(), "GET", "/v1/agent/members"))
        .map(({ Status }) => Status)
        .sort();
    await expect.poll(statuses).toEqual([1, 3, 3]);
    const leftAt = new Date().toISOString();
    await open("a later check", ({ now }) => (now.checkedAt ?? "") > leftAt);
    expect(findStep("peers").code).toBe(code);
  });

  it("step 3 gets a leader with peers.json, and takes a new server", async () => {
    const { text, code } = findStep("peers");
    await Promise.all(serversIn(text, /Make sure that (.+?) can't start again/).map((one) => one.stop()));
    const left = serversIn(text, /Stop (.+?), save/);
    for (const server of left) {
      await server.kill("SIGTERM");
      writeFileSync(path.join(server.dataFolder, /save this as (\S+) in/.exec(text)?.[1] ?? ""), code ?? "");
      await server.restart();
    }
    await openWithLeader();
    expect(await waitForValue("later")).toBe("after the snapshot");
    expect(await snapkeep.take(dc)).toMatchObject({ state: "verified" });

    expect(text).toContain("Then add servers with empty data folders.");
    const added = await startAgent(await reserveAgent(), {
      name: "dc1-server-4",
      datacenter: "dc1",
      address: oldAddress,
      mode: "server",
      bootstrapExpect: 3,
      joinLan: left.map(({ ports }) => `${oldAddress}:${ports.serfLan}`),
      joinWan: [],
      acl: { defaultPolicy: "deny", managementToken: null },
      tls: null,
      extra: undefined,
    });
    started.push(added);
    expect(await waitForValue("later", { ...consul(), httpAddress: added.httpAddress })).toBe(
      "after the snapshot",
    );
  });

  it("step 4 restores the stale snapshot onto new servers with the old names", async () => {
    await Promise.all(started.splice(0).map((one) => one.stop()));
    await open("no response", ({ verdict }) => verdict.kind === "unreachable");
    const { text, action } = findStep("new_servers");
    expect(action).toMatchObject({ href: `/restores/new?snapshot=${page.lastGood?.id}&servers=new` });
    cluster = await startConsulCluster({ address: newAddress, acl });
    started.push(cluster);
    expect(text).toContain(
      `Start Consul ${cluster.servers[0]?.version} with empty data folders; the old node names are fine`,
    );
    await snapkeep.execute("clusters.update", {
      id: dc.clusterId,
      ...connection(cluster.managementToken ?? ""),
    });
    await open("the new servers", ({ health }) => health.serversHealthy === 3);

    const { rows } = await snapkeep.execute("datacenters.timeline", dc);
    expect(rows.find(({ snapshot }) => snapshot?.state === "stale")?.snapshotId).toBe(staleId);
    const restore = await restoreWords(() => snapkeep, staleId).restore({ ...dc, repair: true });
    expect(restore).toMatchObject({ state: "succeeded", openRepairs: null });

    expect(await lookUp(consul(), "consul")).toEqual([newAddress, newAddress, newAddress]);
    expect(await waitForValue("later", consul(tokens.own))).toBe("after the snapshot");
    expect(await callConsul(consul(tokens.own), "GET", "/v1/acl/token/self")).toMatchObject({
      Policies: [{ Name: "snapkeep" }],
    });
    expect(await snapkeep.take(dc)).toMatchObject({ state: "verified" });
  });
});
