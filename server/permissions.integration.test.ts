import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { isRoleOnlyForAllClusters, type Role, roles } from "#core/platform/access/contract.ts";
import type { ApiEndpoint } from "#core/runtime/api/endpoints.ts";
import { createTokenInProcess } from "#testing/command-in-process.ts";
import { inputsFor } from "#testing/data/operation-inputs.ts";
import { mayRole, operationTable, sampleRoles } from "#testing/data/operation-table.ts";
import { listEndpoints } from "#testing/endpoints.ts";
import { buildAccessWorld, type ClusterWorld } from "#testing/fixtures/access-world.ts";
import { reservePorts } from "#testing/free-ports.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { startRuntime } from "#testing/runtime.ts";
import { type ServerProcess, startServerProcess } from "#testing/server-process.ts";

// The permission matrix from outside: the built server, and each endpoint over HTTP, with a command-line token for one
// role in one cluster. Allowed changes are left out, because they would be made; the matrix in core/runtime
// covers them.

const limitedRoles = roles.filter((role) => !isRoleOnlyForAllClusters(role));
const endpoints = await listEndpoints();
let server: ServerProcess;
let dataFolder: string;
let release: () => void;
let worlds: Record<"own" | "foreign", ClusterWorld>;
const tokens = new Map<Role, string>();

beforeAll(async () => {
  const block = await reservePorts(1);
  release = block.release;
  dataFolder = makeTempFolder("snapkeep-matrix-");
  const before = await startRuntime({ consulAddress: "", dataFolder });
  worlds = await buildAccessWorld(before, `http://127.0.0.1:${block.ports[0]}`);
  await before.stop();
  server = await startServerProcess({ SNAPKEEP_DATA: dataFolder });
  for (const role of limitedRoles)
    tokens.set(
      role,
      await createTokenInProcess(dataFolder, role, [
        "--cluster",
        "own",
        ...(role === "folder" ? ["--datacenter", "dc1", "--folder", "app/"] : []),
      ]),
    );
  const everything = await createTokenInProcess(dataFolder, "administrator");
  // Comparisons are stored in the process that created them.
  for (const side of ["own", "foreign"] as const) {
    const { snapshotId } = worlds[side];
    const body = JSON.stringify({ a: { snapshotId }, b: { snapshotId } });
    const answer = await fetch(`${server.origin}/api/v1/comparisons`, {
      method: "POST",
      headers: { Authorization: `Bearer ${everything}` },
      body,
    });
    const { id } = (await answer.json()) as { id: string };
    worlds[side] = { ...worlds[side], comparisonId: id };
  }
}, 180_000);
afterAll(async () => {
  await server?.stop();
  if (dataFolder !== undefined) removeTempFolder(dataFolder);
  release?.();
});

/** Requests an object of that cluster from this endpoint. */
async function ask({ method, path, operation, bytes }: ApiEndpoint, role: Role, side: "own" | "foreign") {
  const rest: Record<string, unknown> = { ...inputsFor(worlds[side])[operation] };
  const filled = path.replaceAll(/\{(\w+)\}/g, (_all, name: string) => {
    const value = String(rest[name]);
    delete rest[name];
    return encodeURIComponent(value);
  });
  const isUpload = bytes?.requestType !== undefined;
  const inBody = (method === "POST" || method === "PUT") && !isUpload;
  const query = new URLSearchParams(
    Object.entries(rest).map(([name, value]) => [name, String(value)]),
  ).toString();
  const answer = await fetch(`${server.origin}/api/v1${filled}${inBody || query === "" ? "" : `?${query}`}`, {
    method,
    headers: { Authorization: `Bearer ${tokens.get(role)}` },
    ...(inBody ? { body: JSON.stringify(rest) } : {}),
    ...(isUpload ? { body: new Uint8Array(10) } : {}),
  });
  await answer.arrayBuffer();
  return answer.status;
}

const byName = endpoints.map(
  (endpoint) => [`${endpoint.method} ${endpoint.path}`, endpoint] as [string, ApiEndpoint],
);
function sample({ operation }: ApiEndpoint): { may: Role[]; mayNot: Role[] } {
  const sampled = sampleRoles(limitedRoles, operation);
  return {
    may: sampled.filter((role) => mayRole(role, operation)),
    mayNot: sampled.filter((role) => !mayRole(role, operation)),
  };
}

const scopeOf = ({ operation }: ApiEndpoint) => operationTable[operation][3];

it("there are endpoints to test", () => {
  expect(byName.length).toBeGreaterThan(40);
  expect(byName.filter(([, endpoint]) => scopeOf(endpoint) === "target").length).toBeGreaterThan(25);
});

describe("with a role for one cluster", () => {
  it.each(byName.filter(([, endpoint]) => scopeOf(endpoint) === "target"))(
    "%s: an object in another cluster looks missing with the permission, and is denied without it",
    async (_name, endpoint) => {
      const { may, mayNot } = sample(endpoint);
      for (const role of may) expect(await ask(endpoint, role, "foreign"), role).toBe(404);
      for (const role of mayNot) expect(await ask(endpoint, role, "foreign"), role).toBe(403);
    },
  );

  it.each(byName.filter(([, endpoint]) => scopeOf(endpoint) === "target"))(
    "%s: in the own cluster it is refused to the other roles, and open to read",
    async (_name, endpoint) => {
      const { may, mayNot } = sample(endpoint);
      for (const role of mayNot) expect(await ask(endpoint, role, "own"), role).toBe(403);
      if (endpoint.method !== "GET" && endpoint.method !== "HEAD") return;
      for (const role of may) expect([401, 403], role).not.toContain(await ask(endpoint, role, "own"));
    },
  );

  it.each(byName.filter(([, endpoint]) => scopeOf(endpoint) === "everywhere"))(
    "%s: objects without a cluster are denied for every role",
    async (_name, endpoint) => {
      for (const role of Object.values(sample(endpoint)).flat())
        expect([403, 404], role).toContain(await ask(endpoint, role, "own"));
    },
  );
});

describe("with a folder's token", () => {
  it.each(byName.filter(([, { operation }]) => !operation.startsWith("folders.")))(
    "%s is refused",
    async (_name, endpoint) => {
      expect(await ask(endpoint, "folder", "own")).toBe(403);
    },
  );

  it.each([
    ["GET /stream/changes", 403],
    ...["downloads", "exports", "audit-exports", "folder-exports"].map((kind) => [
      `GET /stream/${kind}/ticket`,
      403,
    ]),
    ["PUT /stream/uploads/ticket", 403],
    ["GET /metrics", 403],
    ...["snapshot", "agent/self", "status/leader", "catalog/datacenters"].flatMap((path) => [
      [`GET /v1/${path}`, 403],
      [`GET /consul/own/v1/${path}`, 403],
    ]),
    ["GET /api/v1/session", 401],
    ["GET /", 307],
    ["GET /snapshots", 307],
  ] as [string, number][])("%s gets %i", async (route, status) => {
    const [method, path] = route.split(" ");
    const headers = { Authorization: `Bearer ${tokens.get("folder")}` };
    const answer = await fetch(`${server.origin}${path}`, { method, headers, redirect: "manual" });
    await answer.body?.cancel();
    expect(answer.status).toBe(status);
  });
});
