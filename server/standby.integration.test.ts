/**
 * Only Linux has loopback addresses other than 127.0.0.1.
 *
 * @module-tag linux
 */
import { createHmac, randomBytes } from "node:crypto";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { type IncomingMessage, request, type Server } from "node:http";
import { type AddressInfo, connect, createServer } from "node:net";
import { text } from "node:stream/consumers";
import { afterAll, afterEach, beforeAll, beforeEach, expect, it } from "vitest";
import { createLogger } from "#core/kernel/logger.ts";
import { tunnelAddressSuffix } from "#core/runtime/index.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { fetchArchive, writeKey } from "#testing/consul-http.ts";
import { seedBytes } from "#testing/data/seed-bytes.ts";
import { exchangeRaw } from "#testing/faults/raw-exchange.ts";
import { startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { openTestServer, type TestServer } from "#testing/test-server.ts";
import { waitFor } from "#testing/wait-for.ts";
import { changesPath } from "./changes.ts";
import { buildForwardedHeader, forwardedHeader } from "./forwarded.ts";
import { createConfiguredServer, createListener, type PageHandler } from "./http-server.ts";
import { clientAddressHeader } from "./request-context.ts";
import { createStandby, type Standby } from "./standby.ts";
import { acceptTunnels } from "./tunnel.ts";

const key = randomBytes(32);
const sign = (text: string) => createHmac("sha256", key).update(text).digest("hex");

const proxies = { trustedHops: 1, proxyAddresses: ["127.0.0.64/26", "::1"] };

let consul: SingleServer;
let snapkeep: TestRuntime;
let http: TestServer;
let activeServer: Server;
let active: string;
/** A page that shows the address of its client. */
const pages: PageHandler = async (req, res) =>
  void res.end(`${req.url} for ${req.headers[clientAddressHeader]}`);

const listen = async (server: Server): Promise<string> => {
  await once(server.listen(0, "127.0.0.1"), "listening");
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
};

beforeAll(async () => {
  consul = await startConsulServer({ dev: true });
  snapkeep = await startRuntime({ consulAddress: consul.server.httpAddress });
  const { runtime } = snapkeep;
  http = await openTestServer(runtime);
  const withOthers = { ...runtime, web: { ...runtime.web, ...proxies, signForwarded: sign } };
  activeServer = createConfiguredServer(createListener(withOthers, pages, { dev: false }));
  acceptTunnels(activeServer, () => sign);
  active = await listen(activeServer);
});
afterAll(async () => {
  activeServer?.closeAllConnections();
  activeServer?.close();
  await http?.close();
  await snapkeep?.remove();
  await consul?.stop();
});

let standby: Standby;
let server: Server;
let origin: string;
let logged: string[];
beforeEach(async () => {
  logged = [];
  const log = createLogger("warn", { write: (line) => void logged.push(line) });
  standby = createStandby({ ...proxies, signature: () => sign, log });
  server = createConfiguredServer(standby.listener);
  origin = await listen(server);
  standby.updateActiveInstance({ active: `${active}${tunnelAddressSuffix}`, fault: null });
});
afterEach(() => {
  server.closeAllConnections();
  server.close();
});

const headers = () => ({ Cookie: http.cookie, Origin: origin });

async function upload(body: Buffer) {
  const input = { fileName: "backup.snap", bytes: body.length };
  const { url, snapshotId } = await snapkeep.execute("snapshots.beginUpload", input, http.user);
  return { url: `${origin}${url}`, snapshotId };
}

it("forwards uploads, downloads and open streams unchanged", async () => {
  for (const name of ["a", "b", "c"]) await writeKey(consul.target(), name, seedBytes(name, 500_000));
  const body = await fetchArchive(consul.target());
  const { url, snapshotId } = await upload(body);
  const changes = await fetch(`${origin}${changesPath}`, { headers: headers() });
  const told = changes.body?.getReader().read();
  const sent = { ...headers(), "Content-Length": String(body.length) };
  expect((await exchangeRaw(url, { method: "PUT", headers: sent, body })).status).toBe(201);
  expect(new TextDecoder().decode((await told)?.value)).not.toBe("");
  expect(readFileSync(snapkeep.archivePath(snapshotId)).equals(body)).toBe(true);
  const download = await snapkeep.execute("snapshots.download", { id: snapshotId }, http.user);
  const answer = await fetch(`${origin}${download.url}`, { headers: headers() });
  expect(Number(answer.headers.get("content-length"))).toBe(body.length);
  expect(Buffer.from(await answer.arrayBuffer()).equals(body)).toBe(true);
});

it("cancels a forwarded request when the client closes its connection", async () => {
  const { url, snapshotId } = await upload(Buffer.alloc(1_000));
  const cut = request(url, { method: "PUT", headers: { ...headers(), "Content-Length": "1000" } });
  cut.on("error", () => undefined).write("half");
  await waitFor("the upload to begin", async () =>
    (await snapkeep.snapshotRow(snapshotId))?.state === "uploading" ? true : null,
  );
  cut.destroy();
  await waitFor("the upload to fail", async () =>
    (await snapkeep.snapshotRow(snapshotId)) === null ? true : null,
  );
});

it("explains a rejected upload to a client that is still sending", async () => {
  const body = Buffer.alloc(20_000_000);
  const sent = { ...headers(), "Content-Length": String(body.length) };
  const answer = await exchangeRaw(`${origin}/stream/uploads/no-such-ticket`, {
    method: "PUT",
    headers: sent,
    body,
  });
  expect(answer).toMatchObject({ status: 403, errorCode: null });
});

/** @returns status and text. */
async function ask(
  url: string,
  more: Record<string, string> = {},
  localAddress = "127.0.0.9",
): Promise<[number, string]> {
  const asked = request(url, { localAddress, agent: false, headers: more }).end();
  const [answer] = (await once(asked, "response")) as [IncomingMessage];
  return [answer.statusCode ?? 0, await text(answer)];
}

it("the active instance sees the client's own address, and trusts no other server that sends one", async () => {
  expect(await ask(`${origin}/some/../page?a=b`)).toEqual([200, "/page?a=b for 127.0.0.9"]);
  const forged = { [forwardedHeader]: `10.0.0.1 ${"0".repeat(64)}`, "X-Forwarded-For": "10.0.0.1" };
  expect(await ask(`${active}/page`, forged)).toEqual([200, "/page for 127.0.0.9"]);
  // A signature is valid for only one request.
  const other = buildForwardedHeader(sign, { method: "GET", url: "/other" }, "10.0.0.1");
  expect(await ask(`${active}/page`, { [forwardedHeader]: other })).toEqual([200, "/page for 127.0.0.9"]);
});

it.each([
  ["one of the proxies", "127.0.0.65", "10.0.0.1"],
  ["any other client", "127.0.0.9", "127.0.0.9"],
])("X-Forwarded-For counts on both instances only from a proxy: %s", async (_, from, address) => {
  for (const instance of [origin, active])
    expect(await ask(`${instance}/page`, { "X-Forwarded-For": "10.0.0.1" }, from)).toEqual([
      200,
      `/page for ${address}`,
    ]);
});

it.each([
  ["is encrypted", tunnelAddressSuffix, false],
  ["is encrypted for an active instance of 1.10, too", "#tunnel-or-plain", false],
  ["is plain HTTP if the active instance has turned encryption off", "", true],
])("what is passed on %s", async (_, mark, isReadable) => {
  let seen = "";
  const tap = createServer((from) => {
    const to = connect(Number(new URL(active).port), "127.0.0.1");
    for (const socket of [from, to])
      socket.on("data", (bytes) => (seen += bytes)).on("error", () => undefined);
    from.pipe(to).pipe(from);
  });
  await once(tap.listen(0, "127.0.0.1"), "listening");
  standby.updateActiveInstance({
    active: `http://127.0.0.1:${(tap.address() as AddressInfo).port}${mark}`,
    fault: null,
  });
  expect(await ask(`${origin}/page`, { Cookie: "a-secret" })).toEqual([200, "/page for 127.0.0.9"]);
  expect([seen.includes("a-secret"), seen.includes("/page for")]).toEqual([isReadable, isReadable]);
  standby.updateActiveInstance({ active: null, fault: null });
  tap.close();
});

it.each([
  ["has another key", (other: Server) => acceptTunnels(other, () => (text) => sign(`other ${text}`))],
  ["has no key", (other: Server) => acceptTunnels(other, () => null)],
  ["accepts no tunnel", () => undefined],
])("a server at the active instance's address gets no request if it %s", async (_, prepare) => {
  let requests = 0;
  const other = createConfiguredServer((_req, res) => void res.end(String(++requests)));
  prepare(other);
  standby.updateActiveInstance({
    active: `${await listen(other)}${tunnelAddressSuffix}`,
    fault: null,
  });
  expect([(await ask(`${origin}/page`))[0], (await ask(`${origin}/readyz`))[0], requests]).toEqual([
    503, 503, 0,
  ]);
  other.close();
});

it.each([
  ["refuses CONNECT", "HTTP/1.1 403 Forbidden\r\nContent-Length: 0\r\n\r\n"],
  ["closes the connection at CONNECT", ""],
])(
  "behind a proxy that %s, nothing is passed on in plain HTTP, and the log names the setting",
  async (_, refusal) => {
    let requests = 0;
    const mesh = createConfiguredServer((_req, res) => void res.end(String(++requests)));
    mesh.on("connect", (_req, socket) => socket.end(refusal));
    standby.updateActiveInstance({ active: `${await listen(mesh)}${tunnelAddressSuffix}`, fault: null });
    expect([(await ask(`${origin}/page`))[0], requests]).toEqual([503, 0]);
    expect(logged).toEqual([expect.stringContaining("SNAPKEEP_INSTANCE_ENCRYPTION=false")]);
    standby.updateActiveInstance({ active: null, fault: null });
    mesh.close();
  },
);

it("names the database's fault while it waits, and while it is active without its database", async () => {
  let fault: string | null = "Can't use the database: the server is read-only.";
  async function expectFault(): Promise<void> {
    for (const path of ["/readyz", "/readyz?pages", "/api/v1/snapshots"])
      expect(await ask(`${origin}${path}`)).toEqual([
        503,
        expect.stringContaining("the server is read-only"),
      ]);
    expect(await ask(`${origin}/healthz`)).toEqual([200, "ok\n"]);
  }
  standby.updateActiveInstance({ active: null, fault });
  await expectFault();
  standby.updateActiveInstance({ active: null, fault: null });
  standby.serveWith(
    (_req, res) => res.end("served here"),
    () => fault,
  );
  await expectFault();
  fault = null;
  expect(await ask(`${origin}/page`)).toEqual([200, "served here"]);
});

it("an address that is no longer the active one's causes an error instead of a forwarding loop", async () => {
  standby.updateActiveInstance({ active: origin, fault: null });
  const [status, said] = await ask(`${origin}/page`);
  expect([status, JSON.parse(said).detail]).toEqual([
    503,
    expect.stringContaining("The active Snapkeep instance can't be reached"),
  ]);
  expect(await ask(`${origin}/readyz`)).toEqual([503, "The active instance can't be reached.\n"]);
});

it("reports that it is on standby, and that it can't forward without an active instance", async () => {
  expect(await ask(`${origin}/readyz`)).toEqual([200, "standing by\n"]);
  expect(await ask(`${origin}/healthz`)).toEqual([200, "ok\n"]);
  standby.updateActiveInstance({ active: null, fault: null });
  expect(await ask(`${origin}/readyz`)).toEqual([503, "No instance is active.\n"]);
  expect(await ask(`${origin}/healthz`)).toEqual([200, "ok\n"]);
  const answer = await fetch(`${origin}/api/v1/snapshots`, { method: "POST" });
  expect([answer.status, answer.headers.get("retry-after")]).toEqual([503, "5"]);
});

it("a page requested without an active instance is served by the next one", async () => {
  standby.updateActiveInstance({ active: null, fault: null });
  const asked = ask(`${origin}/page`, { Accept: "text/html,*/*" });
  const meanwhile = await ask(`${origin}/page`);
  expect(meanwhile[0]).toBe(503);
  standby.serveWith(
    (_req, res) => res.end("served here"),
    () => null,
  );
  expect(await asked).toEqual([200, "served here"]);
});

it("open connections end when another instance becomes the active one", async () => {
  const changes = await fetch(`${origin}${changesPath}`, { headers: headers() });
  const rest = changes.text();
  standby.updateActiveInstance({ active: null, fault: null });
  await expect(rest).rejects.toThrow();
});

it("reuses its connections, and leaks no listeners on them", async () => {
  const warnings: string[] = [];
  const note = ({ message }: Error) => void warnings.push(message);
  process.on("warning", note);
  const ports = new Set<number | undefined>();
  const count = (socket: { remotePort?: number | undefined }) => ports.add(socket.remotePort);
  activeServer.on("connection", count);
  for (let time = 0; time < 15; time += 1) expect((await ask(`${origin}/page`))[0]).toBe(200);
  // Node reports a warning after the current work.
  await new Promise(setImmediate);
  activeServer.off("connection", count);
  process.off("warning", note);
  expect([warnings, ports.size]).toEqual([[], 1]);
});
