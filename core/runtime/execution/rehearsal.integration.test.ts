import { existsSync, mkdirSync, readdirSync, statSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import path from "node:path";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { readEnv } from "#core/kernel/env.ts";
import { createLogger } from "#core/kernel/logger.ts";
import { hourMs, minuteMs } from "#core/kernel/time/durations.ts";
import { runInProcess } from "#testing/command-in-process.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { callConsul, writeKey } from "#testing/consul-http.ts";
import { noteSecret } from "#testing/evidence.ts";
import { copyDataFolder } from "#testing/fixtures/copy-fixture.ts";
import { partialRestoreWords } from "#testing/fixtures/partial-restore-fixture.ts";
import { migrationsFolder } from "#testing/fresh-records.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { clusterId, startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { openLocalRuntime } from "../commands/local.ts";

vi.setConfig({ testTimeout: 240_000, hookTimeout: 240_000 });

const fixture = makeTempFolder("snapkeep-rehearsal-");
/** Everything that production writes to on this host. */
const shared = path.join(fixture, "shared");
const disk = path.join(shared, "disk");
/** The paths of the requests to production's monitoring. */
const received: string[] = [];
const monitoring = createServer((request, response) => {
  received.push(request.url ?? "");
  response.setHeader("Connection", "close").end("OK");
});
const webhookSecret = noteSecret(`whsec_${btoa("the secret of a webhook in production")}`);
let passedMs = 0;
const clock = { nowMs: () => Date.now() + passedMs, monotonicMs: () => performance.now() + passedMs };
let consul: SingleServer;
let env: Record<string, string>;
let production: TestRuntime;
let destinationId: string;
const ids: string[] = [];

const start = (name: string, settings = env) =>
  startRuntime({
    consulAddress: consul.server.httpAddress,
    dataFolder: path.join(fixture, name),
    clock,
    env: settings,
  });
const backup = (name: string, args: string[]) =>
  runInProcess(path.join(fixture, name), ["backup", ...args], env);
async function pass(ms: number, ...instances: TestRuntime[]): Promise<void> {
  passedMs += ms;
  for (const { runtime } of instances) {
    await runtime.copy();
    await runtime.backUp();
    await runtime.watch();
  }
}
const sharedFiles = () =>
  readdirSync(shared, { recursive: true, encoding: "utf8" })
    .map((name) => `${name} ${statSync(path.join(shared, name)).mtimeMs}`)
    .sort();
const agentServices = async () => (await fetch(`${consul.server.httpAddress}/v1/agent/services`)).text();

beforeAll(async () => {
  consul = await startConsulServer({ dev: true });
  await new Promise<void>((resolve) => monitoring.listen(0, "127.0.0.1", resolve));
  const url = `http://127.0.0.1:${(monitoring.address() as AddressInfo).port}`;
  mkdirSync(disk, { recursive: true });
  env = {
    SNAPKEEP_SECRET: noteSecret("a-secret-of-production-0123456789abcdef"),
    SNAPKEEP_ARCHIVES: path.join(shared, "archives"),
    SNAPKEEP_AUDIT_ANCHOR_FILE: path.join(shared, "anchors.jsonl"),
    SNAPKEEP_AUDIT_ANCHOR_URL: `${url}/anchor`,
    SNAPKEEP_AUDIT_URL: `${url}/siem`,
  };
  production = await start("production");
  const config = { kind: "folder", path: disk } as const;
  destinationId = (
    await production.execute("copies.saveDestination", { encryption: "none", name: "disk", config })
  ).id;
  for (const channel of [
    { kind: "heartbeat", url: `${url}/ping` },
    { kind: "webhook", url: `${url}/alert`, secret: webhookSecret },
    { kind: "consul", service: "snapkeep" },
  ] as const)
    await production.execute("alerts.saveChannel", { name: channel.kind, config: channel });
  for (const value of ["1", "2", "3"]) {
    await writeKey(consul.target(), "k", value);
    ids.push((await production.take()).id);
    await pass(11 * minuteMs, production);
  }
  expect(received).toContain("/ping");
  expect(await agentServices()).toContain("snapkeep");
});
afterAll(async () => {
  await production?.stop();
  await consul?.stop();
  monitoring.close();
  removeTempFolder(fixture);
});

it("a copy that finds another instance in a destination stops its heartbeats", async () => {
  await production.stop();
  copyDataFolder(production.dataFolder, path.join(fixture, "copy"));
  const copy = await start("copy", {
    SNAPKEEP_SECRET: env.SNAPKEEP_SECRET ?? "",
    SNAPKEEP_NEW_ARCHIVES: "true",
  });
  const collectPings = async (instance: TestRuntime) => {
    received.length = 0;
    await instance.runtime.watch();
    return received.filter((url) => url === "/ping").length;
  };
  // As after a real loss of the host.
  await pass(minuteMs, copy);
  expect(await collectPings(copy)).toBeGreaterThan(0);
  production = await start("production");
  for (let look = 0; look < 3; look += 1) await pass(11 * minuteMs, production, copy);
  expect(await collectPings(production)).toBeGreaterThan(0);
  await production.stop();
  expect(await collectPings(copy)).toBe(0);
  await copy.stop();
  production = await start("production");
});

describe("a rehearsal with production's settings", () => {
  let rehearsal: TestRuntime;
  let before: string[];
  const isLocal = (id = "") => existsSync(path.join(rehearsal.dataFolder, "archives", `${id}.snap`));

  beforeAll(async () => {
    await production.stop();
    await callConsul(consul.target(), "PUT", "/v1/agent/service/deregister/snapkeep");
    received.length = 0;
    before = sharedFiles();
    env = { ...env, SNAPKEEP_DATABASE_URL_FILE: path.join(fixture, "only on production's host") };
    const done = await backup("rehearsal", ["--restore", disk, "--rehearsal"]);
    expect(done).toMatchObject({ code: 0, out: expect.stringContaining("This is a rehearsal") });
    rehearsal = await start("rehearsal");
    await pass(minuteMs, rehearsal);
  });
  afterAll(() => rehearsal?.stop());

  it("has the history, and downloads an archive only when it is needed", async () => {
    expect((await rehearsal.listRows()).map(({ state }) => state)).toEqual(ids.map(() => "verified"));
    expect(ids.filter(isLocal)).toEqual([]);
    await rehearsal.execute("contents.search", { id: ids[0] ?? "", pattern: "k" });
    expect(ids.filter(isLocal)).toEqual([ids[0]]);
  });

  it("downloads all archives when the removal of local ones is turned off", async () => {
    for (const giveUpDays of [30, null])
      await rehearsal.execute("copies.saveDestination", { id: destinationId, name: "disk", giveUpDays });
    await pass(minuteMs, rehearsal);
    expect(ids.filter(isLocal)).toEqual(ids);
  });

  it("plans a partial restore, but doesn't apply it", async () => {
    await callConsul(consul.target(), "DELETE", "/v1/kv/k");
    const words = partialRestoreWords(() => rehearsal, ids[0] ?? "");
    const { id, state } = await words.plan([{ prefix: "k" }]);
    expect(state).toBe("planned");
    await expect(words.apply(id)).rejects.toThrow("is a rehearsal");
  });

  it("has clients that change nothing in Consul, for every caller", async () => {
    const local = await openLocalRuntime({
      env: readEnv({ ...env, SNAPKEEP_DATA: rehearsal.dataFolder }),
      log: createLogger("silent"),
      migrationsFolder,
    });
    const client = await local.clusters.getClient(clusterId);
    const txn = (...verbs: string[]) => JSON.stringify(verbs.map((Verb) => ({ KV: { Verb, Key: "k" } })));
    const put = (route: string, body: string) => client.change(route, { method: "PUT", body });
    expect(await put("/v1/txn?dc=dc1", txn("get-tree"))).toMatchObject({ status: 200 });
    await expect(put("/v1/txn?dc=dc1", txn("get-tree", "set"))).rejects.toThrow("is a rehearsal");
    await expect(put("/v1/kv/k", txn("get"))).rejects.toThrow("is a rehearsal");
    await local.clusters.close();
    await local.close();
  });

  it("tests no channel and no destination, and writes no backup file", async () => {
    const config = { kind: "webhook", url: env.SNAPKEEP_AUDIT_URL ?? "", secret: webhookSecret } as const;
    await expect(rehearsal.execute("alerts.tryChannel", { name: "new", config })).rejects.toThrow(
      "is a rehearsal",
    );
    await expect(rehearsal.execute("copies.test", { id: destinationId })).rejects.toThrow("is a rehearsal");
    expect((await backup("rehearsal", [path.join(shared, "nightly.tar")])).errors).toContain(
      "is a rehearsal",
    );
  });

  it("runs no schedule and changes nothing outside, whatever its users do, also after a restart", async () => {
    await rehearsal.stop();
    rehearsal = await start("rehearsal");
    await rehearsal.execute("schedules.save", { clusterId, cron: "* * * * *", timeZone: "UTC" });
    await rehearsal.execute("copies.confirmDestination", { id: destinationId });
    await rehearsal.execute("retention.release", {});
    await rehearsal.execute("snapshots.delete", { id: ids[1] ?? "" });
    const manual = await rehearsal.take();
    for (const ms of [minuteMs, hourMs, 48 * hourMs, 2 * hourMs]) await pass(ms, rehearsal);
    const { alarms: alerts } = await rehearsal.execute("alerts.list", {});
    expect(alerts.map(({ condition }) => condition)).toContain("overdue");
    expect((await rehearsal.listRows()).map(({ id }) => id)).toEqual([manual.id, ids[2], ids[0]]);
    expect(await rehearsal.runtime.readiness.alive()).toEqual([]);
    await rehearsal.stop();
    expect(received).toEqual([]);
    expect(sharedFiles()).toEqual(before);
    expect(await agentServices()).not.toContain("snapkeep");
  });
});
