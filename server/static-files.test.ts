import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer, get, type IncomingMessage, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import path from "node:path";
import { text } from "node:stream/consumers";
import { gzipSync } from "node:zlib";
import { afterAll, beforeAll, expect, it } from "vitest";
import { createStaticFileHandler } from "./static-files.ts";

let folder: string;
let server: Server;
beforeAll(async () => {
  folder = mkdtempSync(path.join(tmpdir(), "snapkeep-static-"));
  mkdirSync(path.join(folder, "static", "chunks"), { recursive: true });
  writeFileSync(path.join(folder, "secret.js"), "of the server");
  writeFileSync(path.join(folder, "static", "chunks", "a.js"), "code");
  writeFileSync(path.join(folder, "static", "chunks", "a.js.gz"), gzipSync("code"));
  const give = createStaticFileHandler(path.join(folder, "static"));
  server = createServer((req, res) => {
    if (!give(req, res)) res.writeHead(404).end(`for somebody else: ${req.url}`);
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
});
afterAll(() => {
  server.close();
  rmSync(folder, { recursive: true });
});

const ask = (address: string, headers: Record<string, string> = {}): Promise<IncomingMessage> =>
  new Promise((resolve, reject) => {
    const { port } = server.address() as AddressInfo;
    get({ host: "127.0.0.1", port, path: address, headers }, resolve).on("error", reject);
  });

it("returns a compressed file with permanent caching, and the uncompressed one to clients without support", async () => {
  const packed = await ask("/_next/static/chunks/a.js?v=1", { "accept-encoding": "gzip, br" });
  expect(packed.headers).toMatchObject({
    "content-encoding": "gzip",
    "content-length": String(gzipSync("code").length),
    "cache-control": "public,max-age=31536000,immutable",
    vary: "Accept-Encoding",
  });
  packed.resume();
  const plain = await ask("/_next/static/chunks/a.js");
  expect(plain.headers["content-encoding"]).toBeUndefined();
  expect(await text(plain)).toBe("code");
});

it.each([
  "/_next/static/chunks/none.js",
  "/_next/static/../secret.js",
  "/_next/static/%2e%2e/secret.js",
  "/_next/static/..%2fsecret.js",
  "/secret.js",
  "/_next/staticky",
])("doesn't handle other requests: %s", async (address) => {
  expect(await text(await ask(address))).toBe(`for somebody else: ${address}`);
});
