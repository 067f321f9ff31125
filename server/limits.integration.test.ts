import { once } from "node:events";
import { type AddressInfo, connect, type Socket } from "node:net";
import { text } from "node:stream/consumers";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { concurrencyLimits, type LimitedResource } from "#core/kernel/operations/limits.ts";
import { listEndpoints } from "#testing/endpoints.ts";
import { noteSecret } from "#testing/evidence.ts";
import { startRuntime, type TestRuntime, testRequest } from "#testing/runtime.ts";
import { openTestServer, type TestServer } from "#testing/test-server.ts";
import { usedLimits } from "#testing/used-limits.ts";
import { changesPath } from "./changes.ts";
import { createConfiguredServer } from "./http-server.ts";
import { handleStream } from "./streams.ts";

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

const requiredQueries: Record<string, string> = {
  "/snapshots/upload": "fileName=a.snap",
  "/snapshots/{id}/keys/export": "path=app&reason=test",
  "/audit/export": "format=csv",
};

type Connection = [method: string, path: string, load: LimitedResource, by: "cookie" | "token"];
/** Each type of long connection: with a ticket from browsers, and with a token from programs. */
const connections: Connection[] = [
  ["GET", changesPath, "events", "cookie"],
  ["GET", "/stream/downloads/ticket", "transfer", "cookie"],
  ["PUT", "/stream/uploads/ticket", "transfer", "cookie"],
  ["GET", "/stream/exports/ticket", "transfer", "cookie"],
  ["GET", "/stream/audit-exports/ticket", "transfer", "cookie"],
  ["GET", "/stream/folder-exports/ticket", "transfer", "cookie"],
  ...endpoints
    .filter(({ bytes, method }) => bytes !== undefined && method !== "HEAD")
    .map(({ method, path }): Connection => {
      return [
        method,
        `/api/v1${path.replace("{id}", "s-1")}?${requiredQueries[path] ?? ""}`,
        "transfer",
        "token",
      ];
    }),
];

it.each(connections)(
  "%s %s is answered with 429 when its user has reached the limit",
  async (method, path, load, by) => {
    const userId = server.user.kind === "person" ? server.user.userId : "";
    const { each, words } = concurrencyLimits[load];
    const shares = Array.from({ length: each }, () => snapkeep.runtime.limits.acquireSlot(load, userId));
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

it.each(connections)(
  "%s %s uses no slot if its client has left before it is handled",
  async (method, path, _load, by) => {
    const { runtime } = snapkeep;
    const handled: Promise<void>[] = [];
    const late = createConfiguredServer((req, res) => {
      const left = new Promise((resolve) => req.socket.once("close", resolve));
      handled.push(left.then(() => handleStream(runtime, req, res, testRequest())));
    });
    await once(late.listen(0, "127.0.0.1"), "listening");
    onTestFinished(() => void late.close());
    const credential = by === "cookie" ? `Cookie: ${server.cookie}` : `Authorization: Bearer ${token}`;
    const request = `${method} ${path} HTTP/1.1\r\nHost: localhost\r\n${credential}\r\nContent-Length: 1\r\n\r\nx`;
    // The second response waits behind the first, and Node never closes it.
    connect((late.address() as AddressInfo).port, "127.0.0.1").end(request.repeat(2));
    await expect.poll(() => handled.length).toBe(2);
    await Promise.all(handled);
    await expect.poll(() => usedLimits(runtime.limits)).toEqual([]);
    expect(runtime.events.isFollowed()).toBe(false);
  },
);

it("a user gets ten of three hundred event streams, and closing one frees a slot", async () => {
  const open = (signal: AbortSignal) =>
    fetch(`${server.origin}${changesPath}`, { headers: { cookie: server.cookie }, signal });
  const stop = new AbortController();
  const statuses = (await Promise.all(Array.from({ length: 300 }, () => open(stop.signal)))).map(
    ({ status }) => status,
  );
  expect(statuses.filter((status) => status === 200).length).toBe(concurrencyLimits.events.each);
  expect(new Set(statuses)).toEqual(new Set([200, 429]));
  stop.abort();
  const last = new AbortController();
  await expect.poll(async () => (await open(last.signal)).status).toBe(200);
  last.abort();
});

/** Sends a text that no HTTP client would. */
function sendRaw(request: string): Socket {
  const { hostname, port } = new URL(server.origin);
  const socket = connect(Number(port), hostname).setEncoding("utf8");
  onTestFinished(() => void socket.destroy());
  socket.write(request);
  return socket;
}

it.each([20_000, 2_000_000])("a URL of %i characters is refused with the limit", async (length) => {
  const answer = await fetch(`${server.origin}/api/v1/keys?q=${"a".repeat(length)}`);
  expect(answer.status).toBe(431);
  expect(await answer.json()).toMatchObject({
    code: "too_large",
    detail: "The URL and the headers of a request can have at most 16 KB together.",
  });
});

it("a request that isn't HTTP gets 400, and its connection is closed", async () => {
  expect(await text(sendRaw("hello\r\n\r\n"))).toBe("HTTP/1.1 400 Bad Request\r\nconnection: close\r\n\r\n");
});

it("an upload that announces more bytes than a number can hold is refused with the limit", async () => {
  const { host } = new URL(server.origin);
  const headers = `Host: ${host}\r\nAuthorization: Bearer ${token}\r\nContent-Length: 9007199254740997`;
  const socket = sendRaw(`POST /api/v1/snapshots/upload?fileName=a.snap HTTP/1.1\r\n${headers}\r\n\r\n`);
  const [answer] = await once(socket, "data");
  expect(answer).toMatch(/^HTTP\/1.1 400 .*9,?007,?199,?254,?740,?991/s);
});
