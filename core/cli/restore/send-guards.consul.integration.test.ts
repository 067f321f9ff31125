import { existsSync, statSync, writeFileSync } from "node:fs";
import path from "node:path";
import { afterEach, beforeAll, expect, it, vi } from "vitest";
import { preflightNames } from "#core/restore/full/names.ts";
import { waitForServerVersions } from "#testing/consul-cluster.ts";
import { askConsul, fetchArchive } from "#testing/consul-http.ts";
import { writeArchive } from "#testing/data/archive-writer.ts";
import type { FaultProxy } from "#testing/faults/fault-proxy.ts";
import type { Fault, FaultScope } from "#testing/faults/fault-types.ts";
import { isWrite } from "#testing/faults/is-write.ts";
import { prepareConsul } from "#testing/fixtures/consul-fixture.ts";
import { folderWith } from "#testing/fixtures/folder-fixture.ts";
import { runHere } from "#testing/fixtures/run-here.ts";
import { waitFor } from "#testing/wait-for.ts";

type Situation = {
  name?: string;
  files?: Record<string, string | Buffer>;
  confirm?: string;
  flags?: string[];
  /** Default: all warnings. */
  accepted?: string[];
  rules?: string;
  fault?: [Fault, FaultScope];
  responses?: [route: RegExp, body: object][];
  /** Autopilot reports a newer version until the safety snapshot. After that, only this snapshot has the real one. */
  isUpgradeUndone?: boolean;
  /** Another program writes this file while the command takes the safety snapshot. */
  writtenMeanwhile?: string;
};

const consul = prepareConsul();
const ofSnapshots = { method: "GET", path: /\/v1\/snapshot/ };
let archive: Buffer;

beforeAll(async () => {
  await waitFor(
    "the server's node",
    async () => (await consul.call<object[]>("GET", "/v1/catalog/nodes"))[0] ?? null,
  );
  archive = await fetchArchive(consul.target());
});
afterEach(() => void vi.unstubAllEnvs());

const respond = (scope: FaultScope, status: number, text: string): [Fault, FaultScope] => [
  { kind: "answer-at-once", status, text },
  scope,
];

const cantOpen = respond(
  ofSnapshots,
  500,
  "failed to open snapshot: open meta.json: no such file or directory",
);

async function undoUpgradeDuringSafetySnapshot(proxy: FaultProxy, safetyFile: string): Promise<void> {
  await waitForServerVersions(consul.target());
  const { text } = await askConsul(consul.target(), "GET", "/v1/operator/autopilot/health");
  const health = text.replace(/"Version": ?"[^"]+"/, '"Version":"9.0.0"');
  let isUndone = false;
  const run = () => {
    isUndone ||= existsSync(`${safetyFile}.partial`);
  };
  await proxy.use({ kind: "at-response-byte", atByte: 100, run }, ofSnapshots);
  await proxy.use(...respond({ path: /autopilot\/health/, headers: () => !isUndone }, 200, health));
  const lists = /autopilot\/health|agent\/members|catalog\/service/;
  await proxy.use(...respond({ path: lists, headers: () => isUndone }, 403, "Permission denied"));
  // The safety snapshot is the last one, and the shared server survives a missing guard.
  const isBeforeSending = () => isUndone && !proxy.requests.some(isWrite);
  await proxy.use(...respond({ ...ofSnapshots, headers: isBeforeSending }, 500, "no space left"));
  await proxy.use(...respond({ method: "PUT", path: "/v1/snapshot", headers: () => isUndone }, 500, "sent"));
}

async function restore(situation: Situation) {
  const { name = "a.snap", files, confirm = "dc1", flags = [], rules, fault, writtenMeanwhile } = situation;
  const folder = folderWith({ "a.snap": archive, ...files });
  const safetyFile = path.join(folder, "safety.snap");
  const { proxy, connection } = await consul.behindProxy();
  vi.stubEnv("CONSUL_HTTP_ADDR", proxy.address);
  vi.stubEnv("CONSUL_HTTP_TOKEN", rules === undefined ? connection.token : await consul.tokenWith(rules));
  if (fault) await proxy.use(...fault);
  for (const [route, body] of situation.responses ?? [])
    await proxy.use(...respond({ path: route }, 200, JSON.stringify(body)));
  if (writtenMeanwhile) {
    const run = () => {
      if (existsSync(`${safetyFile}.partial`))
        writeFileSync(path.join(folder, writtenMeanwhile), "other data");
    };
    await proxy.use({ kind: "at-response-byte", atByte: 100, run }, ofSnapshots);
  }
  if (situation.isUpgradeUndone) await undoUpgradeDuringSafetySnapshot(proxy, safetyFile);
  const safetyFlags = flags.includes("--without-safety") ? [] : ["--safety-out", safetyFile];
  const accepted = ["--accept", (situation.accepted ?? preflightNames).join()];
  const result = await runHere(folder, [
    "restore",
    name,
    "--confirm",
    confirm,
    ...accepted,
    ...safetyFlags,
    ...flags,
  ]);
  return { ...result, safetyFile, isSent: proxy.requests.some(isWrite) };
}

it("restore sends the archive after a safety snapshot that only its owner can read", async () => {
  const result = await restore({});
  expect(result).toMatchObject({ code: 0, isSent: true });
  expect(statSync(result.safetyFile).mode & 0o777).toBe(0o600);
});

it.each<[string, Situation, string]>([
  ["the file is no archive", { files: { "a.snap": "text" } }, "a.snap is invalid"],
  ["the file is a pipe or a device", { name: "/dev/null" }, "from a pipe"],
  ["the user confirms another datacenter", { confirm: "dc2" }, "doesn't match dc1"],
  [
    "there is no leader",
    { fault: [{ kind: "answer-at-once", status: 200, text: '""' }, { path: /status\/leader/ }] },
    "No cluster leader",
  ],
  [
    "the token can only read",
    { rules: 'agent_prefix "" { policy = "read" }', flags: ["--without-safety", "empty servers"] },
    "snapkeep: Permission denied.",
  ],
  [
    "a warning isn't accepted",
    {
      accepted: ["age"],
      fault: [
        { kind: "flip-response-bit", atByte: 100 },
        { ...ofSnapshots, times: 1 },
      ],
    },
    "use --accept age,impact in",
  ],
  [
    "the agent refuses writes",
    { fault: respond({ method: "PUT" }, 403, "Access is restricted") },
    "allow_write_http_from",
  ],
  ["the leader can't open its snapshots", { fault: cantOpen }, "would crash it"],
  [
    "it can't open them, and the user skips the safety snapshot",
    { fault: cantOpen, flags: ["--without-safety", "all snapshots fail"] },
    "would crash it",
  ],
  [
    "the safety snapshot is damaged",
    { fault: [{ kind: "flip-response-bit", atByte: 100 }, ofSnapshots] },
    "damaged archive",
  ],
  [
    "another file has the name of the safety snapshot",
    { files: { "safety.snap": "other data" } },
    "won't be overwritten",
  ],
  [
    "the servers have an older version after the confirmation",
    {
      files: { "a.snap": writeArchive({ records: [{ type: 50, value: { Name: "new" } }] }) },
      isUpgradeUndone: true,
    },
    "can't load this snapshot",
  ],
  ["another file gets that name in the meantime", { writtenMeanwhile: "safety.snap" }, "already exists"],
  ["the archive changes in the meantime", { writtenMeanwhile: "a.snap" }, "no longer matches its checksum"],
])("restore sends nothing if %s", async (_, situation, words) => {
  const result = await restore(situation);
  expect(result).toMatchObject({ isSent: false, out: "", errors: expect.stringContaining(words) });
  expect(result.code).not.toBe(0);
});

it.each<[number, string, Situation]>([
  [0, "no node needs a repair", {}],
  [1, "the token can't read the nodes", { rules: 'agent_prefix "" { policy = "read" }' }],
])("--repair-only sends no archive, and ends with %i if %s", async (code, _, situation) => {
  expect(await restore({ ...situation, flags: ["--repair-only"] })).toMatchObject({ code, isSent: false });
});

const hiddenNodes = respond({ path: /catalog\/nodes/ }, 403, "Permission denied");

it.each<[number, string, Situation, object]>([
  [0, "it can't read the nodes afterwards", { fault: hiddenNodes }, { outcome: "restored" }],
  [
    3,
    "it can't repair the nodes as requested",
    { fault: hiddenNodes, flags: ["--repair-nodes"] },
    { outcome: "restored" },
  ],
  [
    3,
    "nothing proves the restore, and then it repairs no node",
    {
      files: { "a.snap": writeArchive() },
      fault: respond({ method: "PUT" }, 500, "down"),
      flags: ["--repair-nodes", "--without-safety", "a test"],
    },
    { outcome: "unproven", nodes: null },
  ],
])("restore ends with %i if %s", async (code, _, situation, found) => {
  vi.stubEnv("SNAPKEEP_RESTORE_SETTLE_MS", "1");
  const result = await restore({ ...situation, flags: ["--json", ...(situation.flags ?? [])] });
  expect(JSON.parse(result.out)).toMatchObject(found);
  expect(result.code).toBe(code);
});

it.each([
  ["gossip", true],
  ["Autopilot", false],
])(
  "restore refuses an archive that would crash Consul, even if only %s reports the version",
  async (_, Server) => {
    const self = await consul.call<{ Config: { Version: string } }>("GET", "/v1/agent/self");
    const agent = { ...self, Config: { ...self.Config, Server } };
    // The real Autopilot only knows the servers after some seconds.
    const leader = {
      ID: "1",
      Name: "a",
      Address: "",
      Version: self.Config.Version,
      Healthy: true,
      Leader: true,
      Voter: true,
    };
    const health = { Healthy: true, FailureTolerance: 0, Servers: Server ? [] : [leader] };
    const result = await restore({
      files: { "a.snap": writeArchive({ records: [{ type: 2, value: { Key: "a", Session: "no UUID" } }] }) },
      // Without the guard, the wrong name ends the command with 2, and the shared server stays alive.
      confirm: "dc2",
      responses: [
        [/agent\/self/, agent],
        [/autopilot\/health/, health],
      ],
    });
    expect(result).toMatchObject({ code: 1, isSent: false, errors: expect.stringContaining("crash") });
  },
);
