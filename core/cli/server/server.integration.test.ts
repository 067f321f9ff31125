import { readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { readCommandAccess } from "#core/kernel/settings/command-access.ts";
import { createTokenInProcess, runInProcess } from "#testing/command-in-process.ts";
import { findConsul } from "#testing/consul-binary.mjs";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { writeKey } from "#testing/consul-http.ts";
import { noteSecret } from "#testing/evidence.ts";
import { makeFileLimit } from "#testing/faults/small-disk.ts";
import { type CommandFixture, openCommandFixture } from "#testing/fixtures/command-fixture.ts";
import { type ServerProcess, startServerProcess } from "#testing/server-process.ts";
import { adminCommands } from "../admin/commands.ts";
import { allActions } from "../commands/index.ts";

let consul: SingleServer;
let server: ServerProcess;
let fixture: CommandFixture;

beforeAll(async () => {
  [consul, fixture] = await Promise.all([startConsulServer({ dev: true }), openCommandFixture()]);
  server = await startServerProcess({ CONSUL_HTTP_ADDR: consul.target().httpAddress });
});
afterAll(() => Promise.all([server?.stop(), consul?.stop(), fixture?.close()]));

const onHost = (...args: string[]) => fixture.runHere(args, { env: { SNAPKEEP_DATA: server.dataFolder } });
const withToken = (token: string, ...args: string[]) =>
  fixture.runHere([...args, "--address", server.origin], { env: { SNAPKEEP_TOKEN: token } });

describe("snapkeep take and list", () => {
  it("list refuses an unknown datacenter, but not a known one without snapshots", async () => {
    // The server may not have found dc1 yet.
    await expect
      .poll(() => onHost("list", "--datacenter", "dc1"), { interval: 500 })
      .toMatchObject({ code: 0, out: "", errors: expect.stringContaining("No snapshots found.") });
    expect(await onHost("list", "--datacenter", "dc9", "--json")).toMatchObject({
      code: 2,
      out: "",
      errors: expect.stringContaining("No datacenter named dc9. Datacenters: dc1."),
    });
  });

  it("say that a revert needs a token on this host, too", async () => {
    const { code, errors } = await onHost("revert", "app/", "--to", "2h");
    expect({ code, errors }).toEqual({ code: 2, errors: expect.stringContaining("also on this host") });
  });

  it("need no token on this host, and the history names the user", async () => {
    const { code, out } = await onHost("take", "--note", "before \u001b[31mrelease", "--pin");
    expect({ code, out }).toEqual({ code: 0, out: expect.stringMatching(/^s-\w+\n$/) });
    expect((await onHost("verify", out.trim(), "latest")).code).toBe(0);
    expect(JSON.parse((await onHost("list", "--json")).out)).toMatchObject([
      {
        id: out.trim(),
        state: "verified",
        pinned: true,
        byName: expect.stringMatching(/^command line \(.+\)$/),
      },
    ]);
    const table = (await onHost("list")).out;
    expect(table).toMatch(/dc1 +verified, pinned .* before .*release/);
    expect(table).not.toContain("\u001b");
  });

  it("use an address and a token, and do only what its role allows", async () => {
    const token = await createTokenInProcess(server.dataFolder, "viewer");
    expect((await withToken(token, "list")).out).toContain("verified");
    expect(await withToken(token, "take")).toMatchObject({
      code: 2,
      out: "",
      errors: expect.stringContaining("Requires the operator"),
    });
  });

  it("the token of this host is only for the owner of the data folder, and goes to no other address", async () => {
    expect(statSync(path.join(server.dataFolder, "command-access.json")).mode & 0o777).toBe(0o600);
    const token = noteSecret(readCommandAccess(server.dataFolder)?.token ?? "");
    expect((await withToken(token.slice(0, -1), "list")).errors).toContain("unknown, expired or revoked");
    expect((await onHost("list", "--address", server.origin)).errors).toContain("needs an API token");
  });

  it("takes no snapshot of a datacenter that doesn't exist", async () => {
    const { code, errors } = await onHost("take", "--datacenter", "dc9");
    expect({ code, errors }).toEqual({ code: 2, errors: expect.stringContaining("--datacenter dc1") });
  });
});

describe("on another host", () => {
  let env: Record<string, string>;
  let id: string;
  const onLaptop = (...args: string[]) => fixture.run(args, { env });
  const storedFile = (name: string) => path.join(server.dataFolder, "archives", `${name}.snap`);

  beforeAll(async () => {
    const token = await createTokenInProcess(server.dataFolder, "administrator");
    env = { SNAPKEEP_ADDR: server.origin, SNAPKEEP_TOKEN: token, TMPDIR: fixture.folder };
    id = (await onLaptop("take")).out.trim();
  });

  it("commands read an ID or latest with one audited download, and leave no file", async () => {
    const files = readdirSync(fixture.folder);
    expect(await onLaptop("diff", "--values", id, "latest")).toMatchObject({
      code: 0,
      errors: expect.stringContaining(`is ${id}, from `),
    });
    expect(readdirSync(fixture.folder)).toEqual(files);
    const downloads = async () => {
      const url = `${server.origin}/api/v1/audit?action=snapshot.download&outcome=ok`;
      return (await (await fetch(url, { headers: { cookie: server.cookie } })).json()).rows;
    };
    await expect.poll(downloads).toHaveLength(2);
  });

  it("a viewer can't read an archive", async () => {
    const token = await createTokenInProcess(server.dataFolder, "viewer", ["--name", "laptop"]);
    expect(await withToken(token, "browse", id)).toMatchObject({
      code: 2,
      out: "",
      errors: expect.stringContaining("Requires the"),
    });
  });

  it("download saves the exact archive for its owner alone, and overwrites nothing", async () => {
    expect(await onLaptop("download", "latest")).toMatchObject({ code: 0, out: `${id}.snap\n` });
    const file = path.join(fixture.folder, `${id}.snap`);
    expect(readFileSync(file)).toEqual(readFileSync(storedFile(id)));
    expect(statSync(file).mode & 0o777).toBe(0o600);
    expect(await onLaptop("download", id)).toMatchObject({
      code: 2,
      errors: expect.stringContaining("already exists"),
    });
  });

  it("download and verify explain a full disk, and leave no file", async () => {
    const token = await createTokenInProcess(server.dataFolder, "restorer", ["--name", "full-disk"]);
    const options = {
      env: { SNAPKEEP_ADDR: server.origin, SNAPKEEP_TOKEN: token },
      startedBy: makeFileLimit(512).startedBy,
    };
    const explained = { code: 2, errors: expect.stringContaining("There isn't enough space in ") };
    expect(await fixture.run(["download", id, "full.snap"], options)).toMatchObject(explained);
    expect(await fixture.run(["verify", id], options)).toMatchObject(explained);
    expect(readdirSync(fixture.folder).filter((name) => name.startsWith("full.snap"))).toEqual([]);
  });

  it("a damaged archive is neither saved nor read", async () => {
    const files = readdirSync(fixture.folder);
    const good = readFileSync(storedFile(id));
    writeFileSync(storedFile(id), Buffer.from(good).fill(0, 100, 120));
    const results = [await onLaptop("download", id, "bad.snap"), await onLaptop("browse", id)];
    writeFileSync(storedFile(id), good);
    const errors = expect.stringContaining("doesn't match its checksum");
    expect(results).toMatchObject([
      { code: 1, out: "", errors },
      { code: 2, out: "", errors },
    ]);
    expect(readdirSync(fixture.folder)).toEqual(files);
  });

  it("take --stale asks in stale mode", async () => {
    const { code, out } = await onLaptop("take", "--stale", "--json");
    expect([code, JSON.parse(out).mode]).toEqual([0, "stale"]);
  });
});

it("every command that has --json prints only JSON with it", async () => {
  await writeKey(consul.target(), "app/level", "info");
  const archive = path.join(server.dataFolder, "archives", `${(await onHost("take")).out.trim()}.snap`);
  await fixture.write("token", await createTokenInProcess(server.dataFolder, "restorer"));
  const today = new Date().toISOString().slice(0, 10);
  const more: Record<string, string[]> = {
    ...Object.fromEntries(
      ["verify", "inspect", "browse", "drill", "import"].map((call) => [call, [archive]]),
    ),
    download: ["latest", "--address", server.origin, "--token-file", "token"],
    log: ["app/"],
    revert: [
      "app/",
      "--to",
      path.basename(archive, ".snap"),
      "--address",
      server.origin,
      "--token-file",
      "token",
    ],
    diff: [archive, archive],
    restore: [archive, "--confirm", "dc1"],
    "token create": ["--role", "viewer", "--name", "json"],
    "user create": ["ada", "--role", "viewer"],
    "user reset": ["ada"],
    "audit archive": ["--keep-days", "400"],
    evidence: ["--from", today, "--to", today],
    backup: [path.join(fixture.folder, "backup.tar")],
  };
  const env = {
    SNAPKEEP_DATA: server.dataFolder,
    SNAPKEEP_PORT: new URL(server.origin).port,
    CONSUL_HTTP_ADDR: consul.target().httpAddress,
    CONSUL_BIN: (await findConsul({ fetch: true })).path,
  };
  // These two need a stopped server. The last test here has one of them, and the test of the move the other.
  const calls = allActions.filter(([call, { flags }]) => "json" in flags && !/^(?:key|records)/.test(call));
  for (const [call] of calls) {
    const args = [...call.split(" "), ...(more[call] ?? []), "--json"];
    const { out, errors } = Object.hasOwn(adminCommands, args[0] ?? "")
      ? await runInProcess(server.dataFolder, args, env)
      : await fixture.run(args, { env });
    const values = ["doctor", "import"].includes(call) ? out.trim().split("\n") : [out];
    expect(() => values.map((text) => JSON.parse(text)), `${call}: ${errors}`).not.toThrow();
  }
});

it("take, list and latest find a renamed cluster by its former name", async () => {
  const token = await createTokenInProcess(server.dataFolder, "administrator");
  const send = (method: string, route: string, body: object) =>
    fetch(`${server.origin}/api/v1${route}`, {
      method,
      headers: { Authorization: `Bearer ${token}`, "Content-Type": "application/json" },
      body: JSON.stringify(body),
    });
  const other = await startConsulServer({ dev: true });
  onTestFinished(() => other.stop());
  const added = await send("POST", "/clusters", { name: "stage", addresses: [other.target().httpAddress] });
  const { id: clusterId } = (await added.json()) as { id: string };
  onTestFinished(async () => {
    expect((await send("DELETE", `/clusters/${clusterId}`, {})).status).toBe(200);
  });
  expect((await send("PUT", `/clusters/${clusterId}`, { name: "staging" })).status).toBe(200);

  await expect
    .poll(() => withToken(token, "take", "--cluster", " stage "), { interval: 500 })
    .toMatchObject({ code: 0 });
  const rows = JSON.parse((await withToken(token, "list", "--cluster", "stage", "--json")).out);
  expect(rows).toMatchObject([{ clusterId }]);
  expect(await withToken(token, "verify", "latest", "--cluster", "stage")).toMatchObject({
    code: 0,
    errors: expect.stringContaining(rows[0].id),
  });
  expect(await withToken(token, "take", "--cluster", "stag")).toMatchObject({
    code: 2,
    errors: expect.stringContaining("No cluster named stag. Clusters: default, staging."),
  });
});

it("take fails and prints no ID if Consul is gone", async () => {
  await consul.stop();
  expect(await onHost("take")).toMatchObject({
    code: 1,
    out: "",
    errors: expect.stringContaining("isn't good (failed)"),
  });
});

it("without the server, take says so, and key rotate prints JSON", async () => {
  await server.stopKeepingData();
  expect(await onHost("take")).toMatchObject({ code: 2, errors: expect.stringContaining("Start it") });
  const { out } = await runInProcess(server.dataFolder, ["key", "rotate", "--json"]);
  expect(JSON.parse(out).lines[0]).toContain("Rotated the instance key.");
});
