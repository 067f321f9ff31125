import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { createServer, type Server, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { type ConsulRelease, consulRelease, downloadConsul } from "./consul-release.ts";

/** LICENSE.txt and a script named consul. Python's zipfile streamed it, so only its directory has the sizes. */
const zip = Buffer.from(
  "UEsDBBQACAAIAPFQnF0AAAAAAAAAAAAAAAALAAAATElDRU5TRS50eHRLVMjJTE7NK07lAgBQSwcIVZyXbAwAAAAKAAAAUEsDBBQA" +
    "CAAIAPFQnF0AAAAAAAAAAAAAAAAGAAAAY29uc3VsU1bUT8rM0y/O4EpNzshXKM0rSEzOTk3hAgBQSwcI+chkAhoAAAAYAAAAUEsB" +
    "AhQDFAAIAAgA8VCcXVWcl2wMAAAACgAAAAsAAAAAAAAAAAAAAIABAAAAAExJQ0VOU0UudHh0UEsBAhQDFAAIAAgA8VCcXfnIZAIa" +
    "AAAAGAAAAAYAAAAAAAAAAAAAAIABRQAAAGNvbnN1bFBLBQYAAAAAAgACAG0AAACTAAAAAAA=",
  "base64",
);
const checksum = createHash("sha256").update(zip).digest("hex");
const linux = { platform: "linux", arch: "x64" };

let server: Server;
let respond: (response: ServerResponse) => unknown;
let requested: unknown[];
let release: ConsulRelease;
let folder = "";

beforeEach(async () => {
  folder = mkdtempSync(path.join(tmpdir(), "snapkeep release-"));
  requested = [];
  respond = (response) => response.end(zip);
  server = createServer((request, response) => {
    requested.push(request.url);
    respond(response);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { port } = server.address() as AddressInfo;
  const checksums = Object.fromEntries(
    Object.keys(consulRelease.checksums).map((target) => [target, checksum]),
  );
  release = { origin: `http://127.0.0.1:${port}`, version: "1.2.3", checksums };
  vi.stubEnv("no_proxy", "127.0.0.1");
});
afterEach(() => {
  vi.unstubAllEnvs();
  server.close().closeAllConnections();
  rmSync(folder, { recursive: true });
});

it.each([
  ["linux", "x64", "linux_amd64"],
  ["linux", "arm64", "linux_arm64"],
  ["darwin", "x64", "darwin_amd64"],
  ["darwin", "arm64", "darwin_arm64"],
])("%s on %s gets the release for %s", async (platform, arch, target) => {
  await downloadConsul(folder, release, { platform, arch });
  expect(requested).toEqual([`/consul/1.2.3/consul_1.2.3_${target}.zip`]);
});

it("a system without a checksum downloads nothing", async () => {
  await expect(downloadConsul(folder, release, { platform: "freebsd", arch: "x64" })).rejects.toThrow(
    "freebsd on x64",
  );
  expect(requested).toEqual([]);
});

it("the manual lists the version as tested", () => {
  expect(readFileSync("docs/consul-versions.md", "utf8")).toContain(`| ${consulRelease.version} | pass`);
});

describe.each([
  ["with this host's programs", process.env.PATH],
  ["without curl", ""],
])("a download %s", (_, PATH) => {
  beforeEach(() => void vi.stubEnv("PATH", PATH));

  it("leaves only a program that runs, also after an interrupted one", async () => {
    mkdirSync(path.join(folder, ".partial", "left"), { recursive: true });
    await downloadConsul(folder, release, linux);
    expect(readdirSync(folder)).toEqual(["consul"]);
    expect(execFileSync(path.join(folder, "consul"), { encoding: "utf8" })).toBe("unpacked\n");
  });

  it.each<[string, typeof respond, string | RegExp]>([
    [
      "has another checksum",
      (response) => response.end(Buffer.concat([zip, Buffer.of(0)])),
      `instead of ${checksum}`,
    ],
    ["is refused", (response) => response.writeHead(403).end(zip), /Could not download \S+ .*403/],
    [
      "is cut",
      (response) => response.write(zip.subarray(0, 50), () => response.destroy()),
      "Could not download",
    ],
  ])("leaves nothing if it %s", async (_fault, faulty, message) => {
    respond = faulty;
    await expect(downloadConsul(folder, release, linux)).rejects.toThrow(message);
    expect(readdirSync(folder)).toEqual([]);
  });
});
