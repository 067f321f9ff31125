import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { buffer } from "node:stream/consumers";
import { gunzipSync } from "node:zlib";
import { Decrypter } from "age-encryption";
import { afterAll, beforeAll, expect, it } from "vitest";
import { parseCopyName } from "#core/backup/destinations/index.ts";
import { type DriverConfig, driverConfig } from "#core/engine/storage/contract.ts";
import { openDriver } from "#core/engine/storage/index.ts";
import { createTargetPolicy } from "#core/kernel/network/target-policy.ts";
import { findConsul } from "#testing/consul-binary.mjs";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { writeKey } from "#testing/consul-http.ts";
import { partialRestoreWords } from "#testing/fixtures/partial-restore-fixture.ts";
import { quickRestores, restoreWords } from "#testing/fixtures/restore-fixture.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { clusterId, startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { type S3Server, startS3Server } from "#testing/s3-server.ts";
import { type AzureServer, startAzureServer } from "#testing/servers/azure-server.ts";
import { waitFor } from "#testing/wait-for.ts";

/** The rows and columns of the manual's table. */
const rows = [
  "Copies",
  "The database",
  "The values that partial restores",
  "The instance key",
  "Other values",
] as const;
type Row = (typeof rows)[number];
const columns = { one: 2, all: 3, encrypted: 4 } as const;

function listedFor(column: keyof typeof columns): Row[] {
  const manual = readFileSync(path.join(import.meta.dirname, "../../../docs/destinations.md"), "utf8");
  const lines = manual.split("\n");
  const cellOf = (row: Row) => lines.find((line) => line.startsWith(`| ${row}`))?.split("|")[columns[column]];
  return rows.filter((row) => /yes|its own/.test(cellOf(row) ?? ""));
}

type Watched = {
  name: string;
  config: DriverConfig;
  isForAll: boolean;
  kit: string | null;
  /** What was found in each file so far. */
  found: Map<string, Row[]>;
};
/** Consul's values, which also appear in base64. */
const values = { old: "old-value-of-prod", live: "live-value-of-prod", unplanned: "unplanned-value-of-prod" };
const webhook = "secret-path-of-a-channel";

const fixture = makeTempFolder("snapkeep-contents-");
let passedMs = 0;
const clock = { nowMs: () => Date.now() + passedMs, monotonicMs: () => performance.now() + passedMs };
let prod: SingleServer;
let staging: SingleServer;
let s3: S3Server;
let azure: AzureServer;
let snapkeep: TestRuntime;
const watched: Watched[] = [];
const secrets: string[] = [webhook, values.unplanned];

beforeAll(async () => {
  [prod, staging, s3, azure] = await Promise.all([
    startConsulServer({ acl: true, dev: true }),
    startConsulServer({ dev: true }),
    startS3Server(),
    startAzureServer(),
  ]);
  const { httpAddress: consulAddress, token } = prod.target();
  const env = { ...quickRestores, CONSUL_BIN: (await findConsul({ fetch: true })).path };
  snapkeep = await startRuntime({ consulAddress, token, clock, env });
  secrets.push(token ?? "", s3.secretAccessKey, azure.accountKey);
});
afterAll(async () => {
  await snapkeep?.remove();
  s3?.stop();
  azure?.stop();
  await Promise.all([prod?.stop(), staging?.stop()]);
  removeTempFolder(fixture);
});

/** What a destination gets doesn't depend on its kind. So the servers only have the use that gets the most. */
async function locations(name: string): Promise<DriverConfig[]> {
  mkdirSync(path.join(fixture, name));
  const folder = { kind: "folder", path: path.join(fixture, name) };
  if (name !== "all") return [driverConfig.parse(folder)];
  await s3.createBucket(name);
  await azure.createContainer(name);
  const { endpoint, accessKeyId, secretAccessKey } = s3;
  return [
    folder,
    { kind: "s3", bucket: name, endpoint, accessKeyId, secretAccessKey },
    { kind: "azure", account: azure.endpoint, container: name, key: azure.accountKey },
  ].map((config) => driverConfig.parse(config));
}

async function encrypt(one: Watched, id: string): Promise<void> {
  one.kit = (await snapkeep.execute("copies.beginKeys", { id })).recoveryKey;
  await snapkeep.execute("copies.confirmKeys", { id, recoveryKey: one.kit });
  secrets.push(one.kit);
}

/** Whether a text is there, also in base64 at any of the three offsets. */
function has(content: Buffer, text: string): boolean {
  const encoded = [0, 1, 2].map((at) => Buffer.from(text.slice(at)).toString("base64").slice(0, -4));
  return [text, ...encoded].some((form) => content.includes(form));
}

/** What a reader finds in one file. */
function rowsIn({ isForAll }: Watched, name: string, packed: Buffer): Row[] {
  const cluster = parseCopyName(name)?.cluster;
  if (cluster !== undefined && (isForAll || cluster === "staging")) return ["Copies"];
  const content = packed[0] === 0x1f && packed[1] === 0x8b ? gunzipSync(packed) : packed;
  const found: Record<Row, string[]> = {
    Copies: [],
    "The database": [prod.target().httpAddress, "SQLite format 3", "payments/password"],
    "The values that partial restores": [values.old, values.live],
    "The instance key": [readFileSync(path.join(snapkeep.dataFolder, "secret.key"), "utf8").trim()],
    "Other values": secrets,
  };
  return rows.filter((row) => found[row].some((text) => has(content, text)));
}

async function contentsOf(one: Watched): Promise<Row[]> {
  const targets = createTargetPolicy(true);
  const driver = await openDriver(one.config, { targets, signal: new AbortController().signal });
  const found = new Set<Row>();
  for await (const { name } of driver.list()) {
    const source = one.found.has(name) ? null : await driver.open(name);
    if (source !== null) {
      const decrypter = new Decrypter();
      if (one.kit !== null) decrypter.addIdentity(one.kit);
      const stored = await buffer(source);
      const content = name.endsWith(".age") ? Buffer.from(await decrypter.decrypt(stored)) : stored;
      one.found.set(name, rowsIn(one, name, content));
    }
    if (one.kit !== null) expect(name, one.name).toMatch(/\.age$|^snapkeep-destination\.json$/);
    for (const row of one.found.get(name) ?? []) found.add(row);
  }
  driver.close();
  return rows.filter((row) => found.has(row));
}

const columnOf = ({ isForAll, kit }: Watched) => (!isForAll ? "one" : kit === null ? "all" : "encrypted");

async function lookAfter(operation: string): Promise<void> {
  passedMs += 11 * 60_000;
  await snapkeep.runtime.summarize();
  await snapkeep.runtime.copy();
  await snapkeep.runtime.backUp();
  for (const one of watched) {
    const unlisted = (await contentsOf(one)).filter((row) => !listedFor(columnOf(one)).includes(row));
    expect(unlisted, `${one.name} after ${operation}`).toEqual([]);
  }
}

it("after each kind of operation, no destination has a value, token or key that the manual doesn't list for it", async () => {
  const { execute } = snapkeep;
  const other = await execute("clusters.create", {
    name: "staging",
    addresses: [staging.target().httpAddress],
  });
  const later: (() => Promise<void>)[] = [];
  for (const use of ["one", "one-encrypted", "all", "all-encrypted"]) {
    for (const config of await locations(use)) {
      const isForAll = use.startsWith("all");
      const one: Watched = { name: `${config.kind} ${use}`, config, isForAll, kit: null, found: new Map() };
      const input = { name: one.name, config, clusterId: isForAll ? null : other.id, enabled: false };
      const { id } = await execute("copies.saveDestination", input);
      if (use.endsWith("encrypted")) await encrypt(one, id);
      else later.push(() => encrypt(one, id));
      await execute("copies.saveDestination", {
        ...input,
        id,
        enabled: true,
        encryption: use.endsWith("encrypted") ? undefined : "none",
      });
      watched.push(one);
    }
  }
  await execute("alerts.saveChannel", {
    name: "ops",
    config: { kind: "slack", url: `${staging.target().httpAddress}/${webhook}` },
    enabled: false,
  });
  secrets.push(
    (await execute("tokens.create", { name: "ci", grants: [{ role: "viewer", clusterId }] })).text,
  );
  await writeKey(prod.target(), "payments/password", values.old);
  await writeKey(prod.target(), "unplanned", values.unplanned);
  const { id: snapshotId } = await snapkeep.take();
  await snapkeep.take({ clusterId: other.id });
  await writeKey(prod.target(), "payments/password", values.live);
  await snapkeep.take();
  await lookAfter("settings and snapshots");

  const keyId = Buffer.from("unplanned").toString("base64url");
  await execute("contents.revealValue", { id: snapshotId, keyId, reason: "a test" });
  const comparison = await execute("comparisons.start", {
    a: { snapshotId },
    b: { clusterId, datacenter: "dc1" },
  });
  const drill = await execute("drills.start", { snapshotId });
  await waitFor(
    "the comparison and the drill",
    async () => {
      const states = [
        (await execute("comparisons.get", comparison)).state,
        (await execute("drills.get", drill)).state,
      ];
      return states.includes("running") ? null : true;
    },
    { timeoutMs: 120_000 },
  );
  const partial = partialRestoreWords(() => snapkeep, snapshotId);
  const { id: plan } = await partial.plan([{ prefix: "payments/" }]);
  await lookAfter("a revealed value, a comparison, a drill and a plan");
  expect(await partial.apply(plan)).toMatchObject({ state: "applied" });
  expect(await partial.undo(plan)).toMatchObject({ state: "undone" });
  await lookAfter("a partial restore and its undo");

  const restores = restoreWords(() => snapkeep, snapshotId);
  expect(await restores.ended(await restores.begin())).toMatchObject({ state: "succeeded" });
  // The snapshot of a restore's comparison exists only for a moment, so this one stands in for it.
  const checks = path.join(snapkeep.dataFolder, "restores", "checks");
  writeFileSync(path.join(checks, `${snapshotId}.snap`), readFileSync(snapkeep.archivePath(snapshotId)));
  await lookAfter("a restore");
  // The search finds everything that the manual lists, which shows that it works.
  for (const one of watched) expect(await contentsOf(one), one.name).toEqual(listedFor(columnOf(one)));

  for (const encryptIt of later) await encryptIt();
  await lookAfter("turning on encryption");
});
