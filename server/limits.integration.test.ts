import { afterAll, beforeAll, expect, it } from "vitest";
import { type Load, limits } from "#core/kernel/limits.ts";
import { listEndpoints } from "#testing/endpoints.ts";
import { noteSecret } from "#testing/evidence.ts";
import { startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { openTestServer, type TestServer } from "#testing/test-server.ts";
import { changesPath } from "./changes.ts";

const endpoints = await listEndpoints();
let snapkeep: TestRuntime;
let server: TestServer;
let token: string;

beforeAll(async () => {
  snapkeep = await startRuntime({ consulAddress: "" });
  server = await openTestServer(snapkeep.runtime);
  const made = await snapkeep.execute(
    "tokens.create",
    { name: "ci", grants: [{ role: "administrator" }] },
    server.user,
  );
  token = noteSecret(made.text);
});
afterAll(async () => {
  await server?.close();
  await snapkeep?.remove();
});

type Connection = [method: string, path: string, load: Load, by: "cookie" | "token"];
/** Each type of long connection: with a ticket from browsers, and with a token from programs. */
const connections: Connection[] = [
  ["GET", changesPath, "events", "cookie"],
  ["GET", "/stream/downloads/ticket", "transfer", "cookie"],
  ["PUT", "/stream/uploads/ticket", "transfer", "cookie"],
  ["GET", "/stream/exports/ticket", "transfer", "cookie"],
  ["GET", "/stream/audit-exports/ticket", "transfer", "cookie"],
  ...endpoints
    .filter(({ bytes, method }) => bytes !== undefined && method !== "HEAD")
    .map(({ method, path }): Connection => {
      const query = "fileName=a.snap&format=csv";
      return [method, `/api/v1${path.replace("{id}", "s-1")}?${query}`, "transfer", "token"];
    }),
];

it.each(connections)(
  "%s %s is answered with 429 when its user has enough of them",
  async (method, path, load, by) => {
    const userId = server.user.kind === "person" ? server.user.userId : "";
    const { each, words } = limits[load];
    const shares = Array.from({ length: each }, () => snapkeep.runtime.limits.take(load, userId));
    const headers: Record<string, string> =
      by === "cookie"
        ? { cookie: server.cookie, origin: server.origin }
        : { authorization: `Bearer ${token}` };
    const answer = await fetch(`${server.origin}${path}`, {
      method,
      headers,
      ...(method === "GET" ? {} : { body: "x" }),
    });
    for (const giveBack of shares) giveBack();
    expect(answer.status).toBe(429);
    expect(answer.headers.get("retry-after")).toBe("5");
    expect(await answer.json()).toMatchObject({
      code: "rate_limited",
      detail: `You already have ${each} ${words} in progress. Try again when one of them has finished.`,
    });
  },
);

it("three hundred event streams of one user are ten, and a closed one makes room", async () => {
  const open = (signal: AbortSignal) =>
    fetch(`${server.origin}${changesPath}`, { headers: { cookie: server.cookie }, signal });
  const stop = new AbortController();
  const statuses = (await Promise.all(Array.from({ length: 300 }, () => open(stop.signal)))).map(
    ({ status }) => status,
  );
  expect(statuses.filter((status) => status === 200).length).toBe(limits.events.each);
  expect(new Set(statuses)).toEqual(new Set([200, 429]));
  stop.abort();
  const last = new AbortController();
  await expect.poll(async () => (await open(last.signal)).status).toBe(200);
  last.abort();
});
