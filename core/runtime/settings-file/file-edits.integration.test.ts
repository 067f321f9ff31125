import { cpSync, mkdirSync, writeFileSync } from "node:fs";
import path from "node:path";
import { generateX25519Identity, identityToRecipient } from "age-encryption";
import { afterAll, afterEach, beforeAll, beforeEach, expect, it } from "vitest";
import { readEnv } from "#core/kernel/env.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { writeKey } from "#testing/consul-http.ts";
import { startFaultProxy } from "#testing/faults/fault-proxy.ts";
import { migrationsFolder } from "#testing/fresh-records.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { newDataFolder, startRuntime, type TestRuntime, testEnv } from "#testing/runtime.ts";
import { withRecordsFile } from "#testing/test-records.ts";
import { checkInstallation } from "../doctor/check-installation.ts";

let consul: SingleServer;
let folder: string;
let dataFolder: string;
let snapkeep: TestRuntime | undefined;
let passedMs: number;
const clock = { nowMs: () => Date.now() + passedMs, monotonicMs: () => performance.now() + passedMs };

beforeAll(async () => {
  consul = await startConsulServer({ dev: true });
});
beforeEach(() => {
  folder = makeTempFolder("snapkeep-settings-");
  dataFolder = newDataFolder();
  passedMs = 0;
});
afterEach(async () => {
  await snapkeep?.stop();
  snapkeep = undefined;
  removeTempFolder(folder);
  removeTempFolder(dataFolder);
});
afterAll(() => consul?.stop());

function toOptions(settings: object) {
  const file = path.join(folder, "settings.json");
  writeFileSync(file, JSON.stringify(settings));
  return { consulAddress: "", dataFolder, clock, env: { SNAPKEEP_SETTINGS: file } };
}

async function start(settings: object): Promise<TestRuntime> {
  await snapkeep?.stop();
  snapkeep = await startRuntime(toOptions(settings));
  return snapkeep;
}

async function runDoctor(settings: object): Promise<string[]> {
  const env = readEnv({
    ...testEnv(toOptions(settings), dataFolder),
    SNAPKEEP_PORT: String(new URL(consul.server.httpAddress).port),
  });
  const lines: string[] = [];
  for await (const { name, result, text } of checkInstallation({ env, migrationsFolder }))
    if (name === "settings file" && result !== "pass") lines.push(`${result}: ${text}`);
  return lines;
}

async function listAlerts({ runtime, execute }: TestRuntime): Promise<string[]> {
  await runtime.watch();
  return (await execute("alerts.list", {})).alarms
    .filter(({ condition, endedAt }) => condition === "settings" && endedAt === null)
    .map(({ severity, detail }) => `${severity}: ${detail}`);
}

const prod = () => ({ name: "prod", addresses: [consul.server.httpAddress] });
const listClusters = async ({ execute }: TestRuntime) => (await execute("clusters.list", {})).clusters;
const listDestinations = async ({ execute }: TestRuntime) =>
  (await execute("copies.destinations", {})).destinations;
function toFolder(name: string) {
  mkdirSync(path.join(folder, name), { recursive: true });
  return { kind: "folder", path: path.join(folder, name) };
}

it("a field that leaves the file returns to its default", async () => {
  const channel = { name: "ops", enabled: false };
  const config = { kind: "ntfy", url: `${consul.server.httpAddress}/topic` };
  await start({
    clusters: [
      { ...prod(), token: "secret", liveCheck: false, objectiveMinutes: 90, watchedFolders: ["app/"] },
    ],
    retention: [{ cluster: "prod", last: 3, daily: 7, leastDays: 9 }],
    destinations: [{ name: "disk", cluster: "prod", encryption: "none", config: toFolder("disk") }],
    channels: [{ ...channel, repeatHours: 1, config: { ...config, token: "secret" } }],
  });
  const running = await start({
    clusters: [prod()],
    retention: [{ cluster: "prod", last: 3 }],
    destinations: [{ name: "disk", config: toFolder("disk") }],
    channels: [{ ...channel, config }],
  });
  expect(await listClusters(running)).toMatchObject([
    { hasToken: false, liveCheck: true, objectiveMinutes: 1_440, objectiveFollows: true, watchedFolders: [] },
  ]);
  expect((await running.execute("retention.list", {})).retentions).toMatchObject([
    { last: 3, daily: 0, leastDays: 1 },
  ]);
  expect(await listDestinations(running)).toMatchObject([{ clusterId: null, encryptionState: "undecided" }]);
  expect((await running.execute("alerts.channels", {})).channels).toMatchObject([
    { repeatHours: 24, secrets: ["url"] },
  ]);
  expect(await listAlerts(running)).toEqual([]);
});

it.each(["takes over an item", "was last applied by version 1.10"])(
  "an entry that %s resets nothing, and a notice names the fields",
  async (story) => {
    const saved = { ...prod(), token: "secret", tlsVerify: false };
    if (story === "takes over an item") await (await start({})).execute("clusters.create", saved);
    else {
      await (await start({ clusters: [saved] })).stop();
      await withRecordsFile(dataFolder, (db) =>
        db.exec(
          `UPDATE "Setting" SET "value" = json_remove("value", '$.fields') WHERE "key" = 'settings-file-applied'`,
        ),
      );
    }
    for (const removalPercent of [40, 30]) {
      const running = await start({ clusters: [{ ...prod(), removalPercent }] });
      expect(await listClusters(running)).toMatchObject([
        { hasToken: true, tlsVerify: false, removalPercent },
      ]);
      expect(await listAlerts(running)).toEqual([
        expect.stringMatching(/^notice: .*prod under clusters: tlsVerify, token\./),
      ]);
    }
    const running = await start({ clusters: [{ ...prod(), removalPercent: 30, tlsVerify: true }] });
    expect(await listClusters(running)).toMatchObject([{ hasToken: true, tlsVerify: true }]);
  },
);

it("a new name changes only the name", async () => {
  const encryption = await identityToRecipient(await generateX25519Identity());
  const toSettings = (name: string, destination: object) => ({
    clusters: [{ ...prod(), name }],
    schedules: [{ cluster: name, cron: "0 0 1 1 *" }],
    destinations: [{ name, ...destination }],
    channels: [{ name, enabled: false, config: { kind: "slack", url: `${consul.server.httpAddress}/hook` } }],
  });
  const readItems = async (running: TestRuntime) =>
    [
      ...(await listClusters(running)),
      ...(await running.execute("schedules.list", {})).schedules.map((schedule) => ({
        ...schedule,
        name: schedule.clusterName,
      })),
      ...(await listDestinations(running)),
      ...(await running.execute("alerts.channels", {})).channels,
    ].map(({ id, name }) => ({ id, name }));
  const before = await readItems(await start(toSettings("old", { encryption, config: toFolder("disk") })));
  const running = await start(toSettings("new", { config: toFolder("disk/") }));
  expect(await readItems(running)).toEqual(before.map(({ id }) => ({ id, name: "new" })));
  expect(await listDestinations(running)).toMatchObject([{ isSealed: true }]);
});

it.each([
  ["the same servers is the same cluster", false, ["staging"]],
  ["other servers is another cluster", true, ["prod", "staging"]],
])("a new entry whose address leads to %s", async (_, isOther, names) => {
  const other = await startConsulServer({ dev: true });
  const proxy = await startFaultProxy({ target: consul.server.httpAddress });
  try {
    const first = await start({ clusters: [{ name: "prod", addresses: [proxy.address] }] });
    await first.runtime.checkLive();
    await first.take({ clusterId: (await listClusters(first))[0]?.id ?? "" });
    await first.stop();
    if (isOther) proxy.retarget(other.server.httpAddress);
    const running = await start({ clusters: [{ name: "staging", addresses: [proxy.address] }] });
    expect((await listClusters(running)).map(({ name }) => name)).toEqual(names);
  } finally {
    await proxy.stop();
    await other.stop();
  }
});

it("after a rename in the console, a reference finds the cluster, but an entry under clusters doesn't", async () => {
  const { id } = await (await start({})).execute("clusters.create", prod());
  const drills = [{ cluster: "prod", datacenter: "dc1", cron: "0 0 1 1 *" }];
  await (await start({ drills })).execute("clusters.update", { id, name: "production" });
  const running = await start({ drills, retention: [{ cluster: "prod", last: 5 }] });
  expect((await running.execute("retention.list", {})).retentions).toMatchObject([{ clusterId: id }]);
  const [drill] = (await running.execute("drills.schedules", {})).schedules;
  expect(drill).toMatchObject({ clusterId: id, fixed: expect.stringContaining("settings.json") });
  await expect(running.execute("drills.removeSchedule", { id: drill?.id ?? "" })).rejects.toThrow(
    "managed in",
  );
  await expect(
    running.execute("drills.saveSchedule", { clusterId: id, datacenter: "dc1", enabled: false }),
  ).rejects.toThrow("managed in");
  await expect(start({ drills: [...drills, { ...drills[0], cluster: "production" }] })).rejects.toThrow(
    "under another name",
  );
  expect(await listClusters(await start({ clusters: [prod()] }))).toHaveLength(2);
});

it("two destinations don't both move away from the only archives", async () => {
  const toSettings = (age: string) => ({
    clusters: [prod()],
    destinations: ["a", "b"].map((name) => ({
      name,
      encryption: "none",
      giveUpDays: 0,
      // Otherwise, a can get the archive from b between two starts, and then b is free to move.
      enabled: age === "old",
      config: toFolder(`${age}-${name}`),
    })),
  });
  const first = await start(toSettings("old"));
  const clusterId = (await listClusters(first))[0]?.id ?? "";
  const { id } = await first.take({ clusterId });
  await first.take({ clusterId });
  for (const _ of [1, 2]) {
    await first.runtime.copy();
    passedMs += 2 * dayMs;
  }
  await first.runtime.copy();
  expect(first.archiveFiles()).not.toContain(`${id}.snap`);

  for (const _ of [1, 2]) {
    const running = await start(toSettings("new"));
    const places = (await listDestinations(running)).map(({ place }) => place);
    expect(places.sort()).toEqual([toFolder("new-a").path, toFolder("old-b").path]);
    expect(await listAlerts(running)).toContainEqual(expect.stringMatching(`b stays in .*${id}`));
  }
});

it("a move that would leave an only archive behind waits until the new location has it", async () => {
  const toSettings = (name: string) => ({
    clusters: [prod()],
    destinations: [{ name: "disk", encryption: "none", giveUpDays: 0, config: toFolder(name) }],
  });
  const first = await start(toSettings("old"));
  const clusterId = (await listClusters(first))[0]?.id ?? "";
  const { id } = await first.take({ clusterId });
  await first.take({ clusterId });
  for (const _ of [1, 2]) {
    await first.runtime.copy();
    passedMs += 2 * dayMs;
  }
  await first.runtime.copy();
  expect(first.archiveFiles()).not.toContain(`${id}.snap`);

  const wayOut = new RegExp(`^warning: .*${id}.*as another destination`);
  expect(await runDoctor(toSettings("new"))).toEqual([expect.stringMatching(wayOut)]);
  const refused = await start(toSettings("new"));
  expect(await listDestinations(refused)).toMatchObject([{ place: toFolder("old").path }]);
  expect(await listAlerts(refused)).toEqual([expect.stringMatching(wayOut)]);

  await refused.stop();
  cpSync(toFolder("old").path, toFolder("new").path, { recursive: true });
  const moved = await start(toSettings("new"));
  expect(await listDestinations(moved)).toMatchObject([{ place: toFolder("new").path }]);
  expect(await listAlerts(moved)).toEqual([]);
});

it("doctor and the first start name all mistakes at once", async () => {
  removeTempFolder(dataFolder);
  dataFolder = makeTempFolder("snapkeep-data-");
  const settings = {
    clusters: [{ ...prod(), tokenFile: path.join(folder, "none"), caPem: "text" }],
    schedules: [{ cluster: "prd", cron: "0 25 * * *", timezone: "UTC" }],
    retention: [{ cluster: "prod", timeZone: "BST" }],
    destinations: [{ name: "disk", config: { kind: "folder", path: "backup", pth: "" } }],
  };
  const mistakes = [
    "clusters.0.tokenFile",
    "not a PEM certificate",
    "unknown cluster: prd",
    "0 25 * * *",
    'has no field "timezone"',
    "BST can mean",
    "At least one rule",
    "Enter an absolute path",
    "config.pth",
  ];
  const lines = await runDoctor(settings);
  expect(lines).toHaveLength(mistakes.length);
  const failure = await start(settings).then(
    () => "",
    (error: Error) => error.message,
  );
  for (const text of [lines.join("\n"), failure])
    expect(mistakes.filter((mistake) => !text.includes(mistake))).toEqual([]);

  const refusedByOperations = {
    clusters: [prod()],
    schedules: [{ cluster: "prd", cron: "@daily" }],
    retention: [{ cluster: "prod" }],
  };
  await expect(start(refusedByOperations)).rejects.toThrow(
    /schedules\.0: .*prd.* retention\.0: At least one rule/,
  );
  expect(await runDoctor({ clusters: [prod()] })).toEqual([]);
});

it("an entry that loses its datacenter is the same entry, and any other leftover gets a warning", async () => {
  const clusters = [{ name: "main", addresses: [consul.server.httpAddress] }];
  const withEntries = (...scopes: object[]) => ({
    clusters,
    schedules: scopes.map((scope) => ({ cluster: "main", cron: "32 * * * *", ...scope })),
    retention: scopes.map((scope) => ({ cluster: "main", last: 100, ...scope })),
  });
  async function listScopes({ execute }: TestRuntime) {
    const items = [
      (await execute("schedules.list", {})).schedules,
      (await execute("retention.list", {})).retentions,
    ];
    return items.map((list) => list.map(({ datacenter }) => datacenter).sort());
  }
  await start(withEntries({ datacenter: "dc1" }));
  expect(await listScopes(await start(withEntries({})))).toEqual([[null], [null]]);

  await start(withEntries({}, { datacenter: "dc1" }));
  await start(withEntries({}));
  const running = await start(withEntries({}));
  expect(await listScopes(running)).toEqual([
    ["dc1", null],
    ["dc1", null],
  ]);
  expect(await listAlerts(running)).toEqual([
    expect.stringContaining("main/dc1 under schedules; main/dc1 under retention"),
  ]);
});

it("doctor warns of a team's datacenter that its cluster doesn't have, and of its folders without keys", async () => {
  const running = await start({ clusters: [prod()] });
  await expect.poll(async () => (await running.execute("clusters.health", {})).datacenters).toHaveLength(1);
  const teams = ["dc1", "dc-1"].map((datacenter) => ({
    name: "orders",
    cluster: prod().name,
    datacenter,
    folders: ["orders/", "odrers/"],
  }));
  await writeKey(consul.target(), "orders/url", "db");
  expect(await runDoctor({ clusters: [prod()], teams })).toEqual([
    "warning: teams.0: Consul has no keys in odrers/.",
    "warning: teams.1: No datacenter named dc-1. Datacenters: dc1.",
  ]);
});

it("null counts as omitted, and never replaces the value from a file", async () => {
  const pathFile = path.join(folder, "path.txt");
  mkdirSync(path.join(folder, "disk"));
  writeFileSync(pathFile, path.join(folder, "disk"));
  const config = { kind: "folder", pathFile, path: null, bucket: null };
  const settings = {
    $schema: "./settings.schema.json",
    clusters: [
      { name: "main", addresses: [consul.server.httpAddress], caPemFile: null, tlsServerName: null },
    ],
    retention: [
      { cluster: "main", datacenter: null, daily: 30, yearly: null },
      { cluster: "main", datacenter: "dc1", yearly: 2 },
    ],
    destinations: [{ name: "disk", encryption: "none", config, checkDays: null }],
    channels: null,
  };
  expect(await runDoctor(settings)).toEqual([]);
  const running = await start(settings);
  const { retentions } = await running.execute("retention.list", {});
  expect(retentions.map(({ daily, yearly }) => [daily, yearly]).sort()).toEqual([
    [0, 2],
    [30, 0],
  ]);
  expect(await listAlerts(running)).toEqual([]);
});
