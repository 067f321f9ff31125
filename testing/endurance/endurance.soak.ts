// Snapkeep runs for months, so whatever a cut request leaves behind adds up. Only Linux lists descriptors and threads.
import { readdirSync } from "node:fs";
import { tmpdir } from "node:os";
import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, beforeAll, expect, it } from "vitest";
import { idleMs as threadIdleMs } from "#core/engine/archive/thread/pool.ts";
import { changesPath } from "#server/changes.ts";
import { seedKeys } from "../consul/consul-seed.ts";
import { type SingleServer, startConsulServer } from "../consul-cluster.ts";
import { exchangeRaw } from "../faults/raw-exchange.ts";
import { startRuntime, type TestRuntime } from "../runtime.ts";
import { openTestServer, type TestServer } from "../test-server.ts";
import { usedLimits } from "../used-limits.ts";
import { cutRequest } from "./cut-request.ts";

const cycles = 600;
const uploadPath = "/api/v1/snapshots/upload?fileName=cycle.snap";

let consul: SingleServer;
let snapkeep: TestRuntime;
let server: TestServer;
let token: Record<string, string>;

beforeAll(async () => {
  consul = await startConsulServer();
  await seedKeys({ client: consul.target(), count: 1_000 });
  snapkeep = await startRuntime({
    consulAddress: consul.server.httpAddress,
    env: { SNAPKEEP_REQUESTS_PER_MINUTE: "100000" },
  });
  server = await openTestServer(snapkeep.runtime);
  const { text } = await snapkeep.execute(
    "tokens.create",
    { name: "endurance", grants: [{ role: "administrator" }] },
    server.user,
  );
  token = { Authorization: `Bearer ${text}` };
});
afterAll(async () => {
  await server?.close();
  await snapkeep?.remove();
  await consul?.stop();
});

const urlOf = (path: string): URL => new URL(path, server.origin);

async function runCycle(cycle: number, keptId: string): Promise<void> {
  const { id, state, archiveBytes } = await snapkeep.take();
  expect(state).toBe("verified");
  const archiveUrl = urlOf(`/api/v1/snapshots/${id}/archive`);
  const { status, body } = await exchangeRaw(archiveUrl.href, { headers: token });
  expect([status, body.length], `download ${cycle}`).toEqual([200, archiveBytes]);
  await Promise.all([
    cutRequest(archiveUrl, token),
    cutRequest(urlOf(uploadPath), token, body),
    cutRequest(urlOf(changesPath), { Cookie: server.cookie }),
    cycle % 10 === 0 && cutRequest(urlOf("/v1/snapshot"), token),
    cycle % 10 === 0 && cutRequest(urlOf("/api/v1/audit/export?format=csv"), token),
  ]);
  const headers = { ...token, "Content-Length": String(body.length) };
  const upload = await exchangeRaw(urlOf(uploadPath).href, { method: "POST", headers, body });
  expect(upload.status, `upload ${cycle}`).toBe(201);
  await deleteAllBut(keptId);
}

/** A snapshot that is still running is left to the next call. */
async function deleteAllBut(keptId: string): Promise<void> {
  for (const { id, state } of await snapkeep.listRows())
    if (id !== keptId && state === "verified") await snapkeep.execute("snapshots.delete", { id });
}

function readResources() {
  const dataFiles = readdirSync(snapkeep.dataFolder, { recursive: true, encoding: "utf8" });
  return {
    descriptors: readdirSync("/proc/self/fd").length,
    threads: readdirSync("/proc/self/task").length,
    // The audit log is meant to grow.
    files: [...dataFiles.filter((name) => !name.startsWith("audit")), ...readdirSync(tmpdir())].sort(),
  };
}

/** Waits until every limit is free, and idle threads and connections have ended. */
async function settle(keptId: string): Promise<void> {
  await expect.poll(() => usedLimits(snapkeep.runtime.limits), { timeout: 90_000 }).toEqual([]);
  await deleteAllBut(keptId);
  await snapkeep.runtime.summarize();
  await sleep(2 * threadIdleMs);
}

it(`${cycles} cycles with cut requests leave no slot, listener, descriptor, thread or file behind`, async () => {
  const kept = await snapkeep.takeIndexed();
  // The first cycle opens what stays open.
  await runCycle(0, kept.id);
  await settle(kept.id);
  const before = readResources();

  for (let cycle = 1; cycle <= cycles; cycle += 1) {
    await runCycle(cycle, kept.id);
    if (cycle % 50 === 0) process.stdout.write(`${cycle} of ${cycles} cycles\n`);
  }
  await settle(kept.id);

  expect(snapkeep.runtime.events.isFollowed()).toBe(false);
  for (const resource of ["descriptors", "threads"] as const) {
    // A health check can have a connection open at any moment.
    await expect
      .poll(() => readResources()[resource], { timeout: 90_000, message: resource })
      .toBeLessThanOrEqual(before[resource]);
    process.stdout.write(`${resource}: ${before[resource]} before, ${readResources()[resource]} after\n`);
  }
  expect(readResources().files).toEqual(before.files);
});
