import { existsSync, readdirSync, readFileSync, readlinkSync, statSync, writeFileSync } from "node:fs";
import path from "node:path";
import { afterAll, afterEach, beforeAll, beforeEach, expect, it, onTestFinished, vi } from "vitest";
import { startConsulServer } from "#testing/consul-cluster.ts";
import { writeKey } from "#testing/consul-http.ts";
import { writeArchive } from "#testing/data/archive-writer.ts";
import { type FaultProxy, startFaultProxy } from "#testing/faults/fault-proxy.ts";
import type { Fault } from "#testing/faults/fault-types.ts";
import { folderWith } from "#testing/fixtures/folder-fixture.ts";
import { runHere } from "#testing/fixtures/run-here.ts";
import { startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { openTestServer, type TestServer } from "#testing/test-server.ts";
import { uploadArchive } from "#testing/upload-archive.ts";

const archive = writeArchive();
const ofArchive = { path: /\/archive$/ };
const flippedBit: Fault = { kind: "flip-response-bit", atByte: 100 };

let snapkeep: TestRuntime;
let server: TestServer;
let proxy: FaultProxy;
let id: string;
let tokenNumber = 0;

beforeAll(async () => {
  snapkeep = await startRuntime({ consulAddress: "" });
  server = await openTestServer(snapkeep.runtime);
  proxy = await startFaultProxy({ target: server.origin });
  id = await uploadArchive(snapkeep, archive, { clusterId: null, datacenter: null });
});
// Each row has its own token, so that none reaches the limit for downloads.
beforeEach(async () => {
  tokenNumber += 1;
  const { text } = await snapkeep.execute(
    "tokens.create",
    { name: `laptop-${tokenNumber}`, grants: [{ role: "administrator" }] },
    server.user,
  );
  vi.stubEnv("SNAPKEEP_TOKEN", text);
  await serveDetails();
});
afterEach(() => void vi.unstubAllEnvs());
afterAll(async () => {
  await proxy?.stop();
  await server?.close();
  await snapkeep?.remove();
});

/** The archive comes from the server. Its details are a route of Next, which needs a build, so the proxy sends them. */
async function serveDetails(change: { id?: string } = {}): Promise<void> {
  const text = JSON.stringify({ ...(await snapkeep.snapshotRow(id)), ...change });
  await proxy.clear();
  await proxy.use({ kind: "answer-at-once", status: 200, text }, { path: new RegExp(`/${id}$`) });
}

/** Also runs what the command leaves to the end of its process. */
async function run(folder: string, ...args: string[]) {
  const before = process.listeners("exit");
  // A restore has no --address, which could be mistaken for that of Consul.
  if (args[0] === "restore") vi.stubEnv("SNAPKEEP_ADDR", proxy.address);
  else args.push("--address", proxy.address);
  const result = await runHere(folder, args);
  for (const listener of process.listeners("exit").filter((one) => !before.includes(one))) {
    process.off("exit", listener);
    listener(0);
  }
  return result;
}

const download = (folder: string) => run(folder, "download", id, path.join(folder, "a.snap"));

it("download saves an intact archive that only its owner can read", async () => {
  const folder = folderWith({});
  expect(await download(folder)).toMatchObject({ code: 0, errors: "" });
  expect(readFileSync(path.join(folder, "a.snap"))).toEqual(archive);
  expect(statSync(path.join(folder, "a.snap")).mode & 0o777).toBe(0o600);
});

it.each<[string, Fault, number, string]>([
  ["a bit changes on the way", flippedBit, 1, "doesn't match its checksum"],
  [
    "the connection breaks",
    { kind: "cut-response", at: { afterBytes: 100 }, ending: "close" },
    2,
    "interrupted",
  ],
  ["a proxy responds with an error", { kind: "answer-at-once", status: 502, text: "down" }, 2, "with 502"],
  [
    "a proxy redirects it",
    { kind: "answer-at-once", status: 307, text: "", headers: { location: "/sign-in" } },
    2,
    "with 307",
  ],
])("download leaves no file if %s", async (_, fault, code, words) => {
  const folder = folderWith({});
  await proxy.use(fault, ofArchive);
  expect(await download(folder)).toMatchObject({ code, out: "", errors: expect.stringContaining(words) });
  expect(readdirSync(folder)).toEqual([]);
});

it.each([
  ["its name", "a.snap"],
  ["its temporary name", `a.snap.${process.pid}.partial`],
])("download doesn't ask for the archive if another file has %s", async (_, name) => {
  const folder = folderWith({ [name]: "another snapshot" });
  expect(await download(folder)).toMatchObject({
    code: 2,
    errors: expect.stringContaining("already exists"),
  });
  expect(readFileSync(path.join(folder, name), "utf8")).toBe("another snapshot");
  expect(proxy.requests.filter(({ url }) => ofArchive.path.test(url))).toEqual([]);
});

it("download keeps a file that gets its name in the meantime", async () => {
  const folder = folderWith({});
  const file = path.join(folder, "a.snap");
  const createFile = () => writeFileSync(file, "another snapshot");
  await proxy.use({ kind: "at-response-byte", atByte: 100, run: createFile }, ofArchive);
  expect((await download(folder)).code).toBe(2);
  expect(readFileSync(file, "utf8")).toBe("another snapshot");
});

it("download doesn't take a refusal for the details of a snapshot", async () => {
  await proxy.clear();
  await proxy.use({ kind: "answer-at-once", status: 503, text: '{"title":"Not ready."}' }, { times: 1 });
  expect(await download(folderWith({}))).toMatchObject({ code: 2, errors: "snapkeep: Not ready.\n" });
});

it("download stays in its folder if the response has a path as its ID", async () => {
  const folder = folderWith({ "inner/notes": "" });
  await serveDetails({ id: "../a" });
  expect((await run(folder, "download", id, "inner")).code).toBe(0);
  expect(readdirSync(folder)).toEqual(["inner"]);
});

it.each<[string, () => string[], string]>([
  ["an empty ID", () => [" "], "The ID is empty"],
  ["a pipe", () => [id, "-"], "can't use a pipe"],
  ["a file in a missing folder", () => [id, "my backups/a.snap"], "my backups doesn't exist. Create it"],
  ["a missing folder", () => [id, "backups/"], "backups doesn't exist. Create it"],
  ["a file as its folder", () => [id, `${import.meta.filename}/a.snap`], "isn't a folder"],
  ["an empty file name", () => [id, ""], "The file name is empty"],
  ["a datacenter that it would ignore", () => [id, "--datacenter", "dc2"], "only works with latest"],
])("download refuses %s", async (_, args, words) => {
  const folder = folderWith({});
  expect(await run(folder, "download", ...args())).toMatchObject({
    code: 2,
    errors: expect.stringContaining(words),
  });
  expect(readdirSync(folder)).toEqual([]);
  expect(proxy.requests.filter(({ url }) => ofArchive.path.test(url))).toEqual([]);
});

it.each<[number, string, { fault?: Fault; localCopy?: Buffer }]>([
  [0, "arrives intact", {}],
  [2, "arrives damaged", { fault: flippedBit }],
  [2, "arrives damaged, although this host has a good copy", { fault: flippedBit, localCopy: archive }],
])(
  "verify ends with %i and leaves no file if the server's archive %s",
  async (code, _, { fault, localCopy }) => {
    vi.stubEnv("SNAPKEEP_ARCHIVES", folderWith(localCopy ? { [`${id}.snap`]: localCopy } : {}));
    const folder = folderWith({});
    vi.stubEnv("TMPDIR", folder);
    if (fault) await proxy.use(fault, ofArchive);
    expect(await run(folder, "verify", id)).toMatchObject({ code });
    expect(readdirSync(folder)).toEqual([]);
  },
);

// 127.1 is the proxy, too, but the command doesn't know it as a name of this host.
it.each([
  ["127.0.0.1", true],
  ["127.1", false],
])("the address %s without a scheme gets the token unencrypted: %s", async (host, isSent) => {
  await runHere(folderWith({}), ["list", "--address", `${host}:${new URL(proxy.address).port}`]);
  expect(proxy.requests.length > 0).toBe(isSent);
});

it("only its owner can open the temporary file of a download", { tags: "linux" }, async () => {
  const folder = folderWith({});
  vi.stubEnv("TMPDIR", folder);
  const modes: number[] = [];
  // The file has no name, so only its descriptor leads to it.
  function readModes(): void {
    for (const link of readdirSync("/proc/self/fd").map((name) => `/proc/self/fd/${name}`))
      if (existsSync(link) && readlinkSync(link).startsWith(folder)) modes.push(statSync(link).mode & 0o777);
  }
  await proxy.use({ kind: "at-response-byte", atByte: 100, run: readModes }, ofArchive);
  await run(folder, "verify", id);
  expect(modes).toEqual([0o600]);
});

/** These are routes of Next, too. */
const serve = (route: RegExp, body: object, status = 200) =>
  proxy.use({ kind: "answer-at-once", status, text: JSON.stringify(body) }, { path: route });

function serveDatacenters(isReached: boolean) {
  const cluster = { clusterId: "c-1", clusterName: "prod" };
  return serve(/\/datacenters$/, {
    datacenters: isReached ? [{ ...cluster, datacenter: "dc1" }] : [],
    unreached: isReached ? [] : [{ ...cluster, problem: "No response." }],
  });
}

const offered = { id: "s-0", takenAt: "2026-01-01T00:00:00Z", countsText: "60 keys" };
const wiped = { pick: "complete", latest: offered, complete: offered, reason: "" };

it.each<[number, string, { isReached?: boolean; page?: object }, string]>([
  [0, "there is a good snapshot", {}, "The latest good snapshot of dc1 is"],
  [0, "an earlier one is better for a restore", { page: { toRestore: wiped } }, "complete: s-0"],
  [2, "no snapshot is good", { page: { lastGood: null } }, "hasn't taken a good snapshot"],
  [2, "the cluster has never responded", { isReached: false }, "hasn't found a datacenter"],
])("download latest ends with %i if %s", async (code, _, { isReached = true, page }, words) => {
  await serveDatacenters(isReached);
  await serve(/\/dc1$/, { lastGood: { id, takenAt: "2026-01-01T00:00:00Z" }, ...page });
  const folder = folderWith({});
  expect(await run(folder, "download", "latest", folder)).toMatchObject({
    code,
    errors: expect.stringContaining(words),
  });
  expect(readdirSync(folder)).toEqual(code === 0 ? [`${id}.snap`] : []);
});

it.each<[string, string[], boolean, RegExp]>([
  ["latest", ["--strict"], true, /^[^\n]*The latest good snapshot/],
  ["complete", [], false, /Use an ID.*\n +latest: .*\n +complete: s-0/],
  ["none", [], false, /Use an ID.*\n +latest: .*\n +complete: s-0/],
])("if the server recommends %s, restore latest %j continues: %s", async (pick, flags, goesOn, words) => {
  // The command ends at this address, after it has chosen and verified its archive.
  vi.stubEnv("CONSUL_HTTP_ADDR", "ftp://no address");
  await serveDatacenters(true);
  await serve(/\/losses/, { datacenters: [] });
  await serve(/\/dc1$/, { toRestore: { ...wiped, pick, latest: { ...offered, id } } });
  const { errors } = await run(folderWith({}), "restore", "latest", "--confirm", "dc1", ...flags);
  expect(errors).toMatch(words);
  expect(errors.includes(`Verifying ${id}`)).toBe(goesOn);
});

const loss = {
  count: 30,
  folder: "payments/",
  snapshot: { snapshotId: "s-before", takenAt: "2025-12-31T00:00:00Z" },
  isRestorable: true,
  severity: "warning",
  leads: true,
  isLarge: false,
};

it.each<[string, boolean, object, boolean]>([
  ["lacks the records of a loss", true, {}, false],
  ["lacks them, and the servers are empty", false, {}, true],
  ["lacks those of a large loss, and the servers are empty", true, { isLarge: true }, true],
  [
    "is from before the loss",
    false,
    { snapshot: { snapshotId: "s-before", takenAt: offered.takenAt } },
    false,
  ],
  ["only lacks those of a notice", false, { severity: "notice" }, false],
  ["lacks those of a loss that the status no longer names", false, { leads: false }, false],
])("if the latest snapshot %s, restore latest stops: %s", async (_, isStopped, change, isEmpty) => {
  const target = await startConsulServer({ dev: true });
  onTestFinished(target.stop);
  if (!isEmpty) await writeKey(target.target(), "newer", "value");
  vi.stubEnv("CONSUL_HTTP_ADDR", target.server.httpAddress);
  await serveDatacenters(true);
  await serve(/\/losses/, { datacenters: [{ losses: [{ ...loss, ...change }] }] });
  await serve(/\/dc1$/, { toRestore: { ...wiped, pick: "latest", latest: { ...offered, id } } });
  // The wrong name ends a command that would have gone on.
  const flags = ["--datacenter", "dc1", "--confirm", "dc2"];
  const { code, errors } = await run(folderWith({}), "restore", "latest", ...flags);
  expect(code).toBe(2);
  expect(errors).toMatch(
    isStopped ? new RegExp(`latest: +${id}\n +before the loss: s-before`) : /doesn't match dc1/,
  );
});

it.each<[number, string, { isReached?: boolean; state?: string; status?: number }]>([
  [0, "the snapshot is verified", {}],
  [1, "the snapshot has failed", { state: "failed" }],
  [1, "the server refuses to tell the result", { status: 403 }],
  [1, "the cluster has never responded", { isReached: false }],
])("take ends with %i if %s", async (code, _, { isReached = true, state = "verified", status }) => {
  await serveDatacenters(isReached);
  await serve(/\/snapshots$/, { id: "s-new" });
  await serve(/\/s-new$/, { id: "s-new", state, loadProblem: null }, status);
  expect(await run(folderWith({}), "take")).toMatchObject({ code, out: code === 0 ? "s-new\n" : "" });
});
