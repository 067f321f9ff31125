import { readFileSync } from "node:fs";
import { request } from "node:http";
import type { AddressInfo } from "node:net";
import { afterAll, beforeAll, expect, it } from "vitest";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { clusterId, startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { openTestServer } from "#testing/test-server.ts";
import { createMetricsServer } from "./metrics.ts";

let consul: SingleServer;
let snapkeep: TestRuntime;
let server: Awaited<ReturnType<typeof openTestServer>>;
let token: string;

beforeAll(async () => {
  consul = await startConsulServer({ dev: true });
  snapkeep = await startRuntime({ consulAddress: consul.server.httpAddress });
  server = await openTestServer(snapkeep.runtime);
  await snapkeep.take();
  await snapkeep.execute("schedules.save", { clusterId, cron: "0 */6 * * *" });
  token = (
    await snapkeep.execute("tokens.create", { name: "prometheus", grants: [{ role: "viewer" }] }, server.user)
  ).text;
});
afterAll(async () => {
  await server?.close();
  await snapkeep?.remove();
  await consul?.stop();
});

const ask = async (headers: Record<string, string> = {}) => {
  const answer = await fetch(`${server.origin}/metrics`, { headers });
  return { status: answer.status, type: answer.headers.get("content-type"), text: await answer.text() };
};
const read = async (): Promise<string> => (await ask({ authorization: `Bearer ${token}` })).text;
const figureOf = (text: string, name: string): number =>
  Number(new RegExp(`^${name}\\{cluster="[^"]+",datacenter="dc1"\\} (\\S+)$`, "m").exec(text)?.[1]);

it("the metrics match the database, and need a token", async () => {
  expect((await ask()).status).toBe(401);
  expect((await ask({ authorization: "Bearer wrong" })).status).toBe(401);
  const { status, type, text } = await ask({ authorization: `Bearer ${token}` });
  expect([status, type]).toEqual([200, expect.stringMatching(/^text\/plain; version=0\.0\.4/)]);
  const [lastGood] = await snapkeep.listRows();
  const taken = Date.parse(lastGood?.takenAt ?? "") / 1_000;
  expect(figureOf(text, "snapkeep_snapshot_last_success_timestamp_seconds")).toBe(taken);
  expect(figureOf(text, "snapkeep_snapshot_size_bytes")).toBe(lastGood?.archiveBytes);
  expect(figureOf(text, "snapkeep_schedule_expected_interval_seconds")).toBe(6 * 3_600);
  expect(figureOf(text, "snapkeep_recoverable")).toBe(1);
  expect(text).toMatch(/^snapkeep_verdict\{cluster="[^"]+",datacenter="dc1",verdict="gap"\} 1$/m);
  expect(text).toMatch(/^snapkeep_http_responses_total\{class="4xx"\} [1-9]/m);
  expect(text).toContain("# TYPE snapkeep_http_responses_total counter");
  const diskBytes = Number(/^snapkeep_store_disk_bytes (\S+)$/m.exec(text)?.[1]);
  expect(diskBytes).toBeGreaterThan(Number(/^snapkeep_store_free_bytes (\S+)$/m.exec(text)?.[1]));
});

it("rules and dashboard use only existing metrics", async () => {
  await snapkeep.execute("snapshots.list", {});
  const known = new Set([...(await read()).matchAll(/^# TYPE (\w+)/gm)].map(([, name]) => name));
  for (const file of ["rules.yml", "dashboard.json"]) {
    const asked = readFileSync(`deploy/prometheus/${file}`, "utf8").match(/\bsnapkeep_\w+/g) ?? [];
    expect(asked.length).toBeGreaterThan(5);
    expect(asked.filter((name) => !known.has(name))).toEqual([]);
  }
});

it("a separate port serves only the metrics, without a token", async () => {
  const server = createMetricsServer(() => snapkeep.runtime);
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const { port } = server.address() as AddressInfo;
  const get = (path: string) =>
    new Promise<number | undefined>((resolve, reject) => {
      request({ port, path }, (answer) => {
        answer.resume();
        resolve(answer.statusCode);
      })
        .on("error", reject)
        .end();
    });
  expect([await get("/metrics"), await get("/"), await get("/api/v1/snapshots")]).toEqual([200, 404, 404]);
  server.close();
});
