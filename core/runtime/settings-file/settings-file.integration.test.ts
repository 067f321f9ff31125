import { writeFileSync } from "node:fs";
import path from "node:path";
import { afterAll, afterEach, beforeAll, beforeEach, expect, it } from "vitest";
import { runInProcess } from "#testing/command-in-process.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import {
  newDataFolder,
  type OperationName,
  startRuntime,
  type TestRuntime,
  type TestRuntimeOptions,
} from "#testing/runtime.ts";
import { withRecordsFile } from "#testing/test-records.ts";
import { waitFor } from "#testing/wait-for.ts";

let consul: SingleServer;
let folder: string;
let dataFolder: string;
let snapkeep: TestRuntime | null = null;
beforeAll(async () => {
  consul = await startConsulServer({ dev: true });
});
beforeEach(() => {
  folder = makeTempFolder("snapkeep-settings-");
  dataFolder = newDataFolder();
});
afterEach(async () => {
  await snapkeep?.stop();
  removeTempFolder(folder);
  removeTempFolder(dataFolder);
});
afterAll(() => consul?.stop());

const write = (name: string, text: string): string => {
  const file = path.join(folder, name);
  writeFileSync(file, text);
  return file;
};

async function start(
  settings: object | string | null,
  options: Pick<TestRuntimeOptions, "clock" | "scheduleEveryMs"> = {},
): Promise<TestRuntime> {
  await snapkeep?.stop();
  const text = typeof settings === "string" ? settings : JSON.stringify(settings);
  const env: Record<string, string> =
    settings === null ? {} : { SNAPKEEP_SETTINGS: write("settings.json", text) };
  snapkeep = await startRuntime({ consulAddress: consul.server.httpAddress, dataFolder, env, ...options });
  return snapkeep;
}

const change = (sql: string) =>
  withRecordsFile(dataFolder, (db) => db.transaction(() => db.exec(sql)).immediate());

const changes = async (of: TestRuntime): Promise<string[]> =>
  (await of.auditRows()).filter(({ actorName }) => actorName === "settings file").map(({ action }) => action);

it("a file configures clusters, schedules, retention and channels once, and users can't change them", async () => {
  const settings = {
    clusters: [
      { name: "prod", addresses: [consul.server.httpAddress], tokenFile: write("token", "s3cret\n") },
    ],
    schedules: [{ cluster: "prod", cron: "32 * * * *" }],
    retention: [{ cluster: "prod", daily: 30 }],
    destinations: [
      { name: "second", rules: { weekly: 8 }, config: { kind: "folder", path: path.join(folder, "second") } },
    ],
    channels: [{ name: "ops", config: { kind: "slack", url: `${consul.server.httpAddress}/hook` } }],
  };
  const first = await start(settings);
  const [schedule] = (await first.execute("schedules.list", {})).schedules;
  expect(schedule).toMatchObject({
    clusterName: "prod",
    cron: "32 * * * *",
    fixed: expect.stringContaining("settings.json"),
  });
  expect(await changes(first)).toEqual([
    "cluster.add",
    "schedule.set",
    "retention.set",
    "destination.set",
    "channel.set",
  ]);
  const { clusters } = await first.execute("clusters.list", {});
  const prod = clusters.find(({ name }) => name === "prod");
  expect(prod).toMatchObject({ hasToken: true, fixed: expect.stringContaining("Change it there") });
  const rulesThere = async ({ execute }: typeof first) =>
    (await execute("copies.destinations", {})).destinations[0]?.rules;
  expect(await rulesThere(first)).toMatchObject({ weekly: 8, last: 0 });
  const there = /This is managed in .*settings\.json/;
  const [retention] = (await first.execute("retention.list", {})).retentions;
  const [destination] = (await first.execute("copies.destinations", {})).destinations;
  const [channel] = (await first.execute("alerts.channels", {})).channels;
  const edits: [OperationName, object][] = [
    ["clusters.update", { id: prod?.id, name: "prod", addresses: [consul.server.httpAddress] }],
    ["clusters.remove", { id: prod?.id }],
    ["schedules.save", { id: schedule?.id, clusterId: prod?.id, cron: "0 * * * *" }],
    ["schedules.remove", { id: schedule?.id }],
    ["retention.save", { clusterId: prod?.id, last: 1 }],
    ["retention.remove", { id: retention?.id }],
    ["copies.saveDestination", { ...settings.destinations[0], id: destination?.id }],
    ["copies.removeDestination", { id: destination?.id }],
    ["alerts.saveChannel", { ...settings.channels[0], id: channel?.id }],
    ["alerts.removeChannel", { id: channel?.id }],
  ];
  for (const [name, input] of edits) await expect(first.execute(name, input), name).rejects.toThrow(there);

  expect(await changes(await start(settings))).toHaveLength(5);
  const destinations = settings.destinations.map(({ rules: _, ...rest }) => rest);
  const changed = await start({
    ...settings,
    destinations,
    schedules: [{ cluster: "prod", cron: "0 4 * * *" }],
  });
  expect(await rulesThere(changed)).toBeNull();
  expect((await changed.execute("schedules.list", {})).schedules).toMatchObject([
    { id: schedule?.id, cron: "0 4 * * *" },
  ]);
  // Settings removed from the file stay, and can be changed again.
  const free = await start(null);
  const { schedules } = await free.execute("schedules.list", {});
  expect(schedules).toMatchObject([{ id: schedule?.id, fixed: null }]);
  await free.execute("schedules.remove", { id: schedule?.id ?? "" });
});

it.each([
  [{ schedules: [{ cluster: "nobody", cron: "0 * * * *" }] }, /unknown cluster: nobody/],
  [
    {
      clusters: [{ name: "a", addresses: ["x"] }],
      schedules: [{ cluster: "a", cron: "@daily", timeZone: "BST" }],
    },
    /BST can mean several time zones/,
  ],
  [{ schedule: [] }, /Invalid settings in .*settings\.json: .*schedule/],
  [{ clusters: [{ name: "a b", addresses: ["x"] }] }, /clusters\.0\.name: Use letters/],
])("%j is refused at the start, with its position", async (settings, words) => {
  await expect(start(settings)).rejects.toThrow(words);
});

it("an SMTP server with a port or a scheme is refused when it is entered, but doesn't stop the start", async () => {
  const channel = (host: string) => ({
    name: host,
    enabled: false,
    config: { kind: "email", host, from: "snapkeep@example.com", to: "ops@example.com" } as const,
  });
  await start({ channels: [{ ...channel("localhost:25"), enabled: true }] });
  const { execute } = await start(null);
  const id = (await execute("alerts.channels", {})).channels[0]?.id ?? "";
  await expect(execute("alerts.test", { id })).rejects.toThrow("can't include a port");
  await execute("alerts.saveChannel", { id, name: "renamed", enabled: false });

  for (const [host, words] of [
    ["localhost:25", "can't include a port"],
    ["[::1]:25", "can't include a port"],
    ["smtp://localhost", "can't be a URL"],
  ] as const) {
    await expect(execute("alerts.saveChannel", channel(host)), host).rejects.toThrow(words);
    await expect(execute("alerts.tryChannel", channel(host)), host).rejects.toThrow(words);
  }
  for (const host of ["localhost", "::1", "[::1]"]) await execute("alerts.saveChannel", channel(host));
  expect((await execute("alerts.channels", {})).channels).toHaveLength(4);
});

it("a renewed secret keeps missed runs due, and doesn't delay retention again", async () => {
  const hourMs = 3_600_000;
  // Ahead of every clock that runs this test.
  const beginMs = Math.ceil(Date.now() / hourMs) * hourMs + 24 * hourMs + 60_000;
  let nowMs = beginMs;
  const options = {
    clock: { nowMs: () => nowMs, monotonicMs: () => performance.now() },
    scheduleEveryMs: 25,
  };
  const tokenFile = write("token", "first");
  const settings = {
    clusters: [{ name: "prod", addresses: [consul.server.httpAddress], tokenFile }],
    schedules: [{ cluster: "prod", datacenter: "dc1", cron: "0 * * * *" }],
    retention: [{ cluster: "prod", daily: 30 }],
  };
  const first = await start(settings, options);
  const before = (await first.execute("retention.list", {})).retentions[0]?.updatedAt;
  await first.stop();
  write("token", "second");
  nowMs += 3 * hourMs;
  const again = await start(settings, options);
  const runs = await waitFor("the run that was due", async () => {
    const { rows } = await again.execute("schedules.runs", {});
    return rows.length === 2 ? rows : null;
  });
  const formatDueTime = (hours: number) => new Date(beginMs - 60_000 + hours * hourMs).toISOString();
  expect(runs).toMatchObject([
    { dueAt: formatDueTime(3) },
    { dueAt: formatDueTime(2), state: "missed", times: 2 },
  ]);
  const [retention] = (await again.execute("retention.list", {})).retentions;
  expect(retention?.updatedAt).toBe(before);
  // Time without a running Snapkeep doesn't count, but earlier time does.
  expect(Date.parse(retention?.beginsAt ?? "")).toBeLessThan(nowMs + hourMs);
  expect((await changes(again)).slice(3)).toEqual(["cluster.edit"]);
});

it("a file is applied completely or not at all, and the error is logged", async () => {
  const clusters = [{ name: "prod", addresses: ["127.0.0.1:1"] }];
  const schedules = [{ cluster: "prod", cron: "0 25 * * *" }];
  await expect(start({ clusters, schedules })).rejects.toThrow(/0 25 \* \* \*/);
  const free = await start(null);
  expect((await free.execute("clusters.list", {})).clusters.map(({ name }) => name)).not.toContain("prod");
  const rows = (await free.auditRows()).filter(({ actorName }) => actorName === "settings file");
  expect(rows.map(({ action, outcome }) => [action, outcome])).toEqual([["schedule.set", "failed"]]);
  expect(await free.execute("audit.verify", {})).toMatchObject({ state: "intact" });
});

it("a file may have comments and commas after the last item, and a mistake has its line", async () => {
  const text = `{
  // Every hour.
  "schedules": [{ "cluster": "CONSUL_HTTP_ADDR", "datacenter": "", "cron": "0 * * * *", }],
}`;
  const name = (await (await start(null)).execute("clusters.list", {})).clusters[0]?.name ?? "";
  const written = await start(text.replace("CONSUL_HTTP_ADDR", name));
  expect((await written.execute("schedules.list", {})).schedules).toMatchObject([{ datacenter: null }]);
  await expect(start(text.replace("[{", "[["))).rejects.toThrow(
    /settings\.json: not valid JSON at line 3, column 28/,
  );
});

it("the configuration of the Enterprise agent is taken over by the command, beside a running server", async () => {
  const running = await start(null);
  const agent = {
    http_addr: consul.server.httpAddress,
    snapshot: { interval: "30m", retain: 10 },
    licence: "x",
  };
  const file = write("agent.json", JSON.stringify({ snapshot_agent: agent }));
  const command = (...args: string[]) => runInProcess(dataFolder, ["import", file, ...args]);
  const bad = { ...agent, snapshot: { interval: "30m", retain: 10_000 } };
  writeFileSync(file, JSON.stringify({ snapshot_agent: bad }));
  for (const more of [[], ["--dry-run"]])
    expect(await command("--cluster", "prod", ...more)).toMatchObject({
      code: 2,
      errors: expect.stringContaining('"last" must be at most 9999.'),
    });
  expect((await running.execute("clusters.list", {})).clusters).toHaveLength(1);
  writeFileSync(file, JSON.stringify({ snapshot_agent: agent }));
  const dry = await command("--dry-run", "--cluster", "prod");
  expect(dry.out).toContain("licence: unknown.");
  expect(dry.out).toContain("Would set: cluster prod");
  expect((await running.execute("schedules.list", {})).schedules).toEqual([]);
  expect((await command("--cluster", "prod")).code).toBe(0);
  expect((await running.execute("schedules.list", {})).schedules).toMatchObject([
    { clusterName: "prod", cron: "*/30 * * * *" },
  ]);
  expect((await running.execute("retention.list", {})).retentions).toMatchObject([{ last: 10 }]);
  expect((await command("--cluster", "prod")).code).toBe(0);
});

it("the agent's configuration reduces the backups of a cluster only with a flag, and shows old and new", async () => {
  const running = await start({ clusters: [{ name: "fixed", addresses: [consul.server.httpAddress] }] });
  const addresses = [consul.server.httpAddress];
  const { id: clusterId } = await running.execute("clusters.create", {
    name: "prod",
    addresses,
    tlsVerify: false,
    objectiveFollows: false,
  });
  await running.execute("schedules.save", { clusterId, cron: "*/10 * * * *" });
  await running.execute("retention.save", { clusterId, monthly: 12, leastDays: 0 });
  const command = (agent: object, ...args: string[]) =>
    runInProcess(dataFolder, [
      "import",
      write("agent.json", JSON.stringify({ snapshot_agent: agent })),
      ...args,
    ]);
  const rules = async () => (await running.execute("retention.list", {})).retentions;
  // The schedule can become due meanwhile.
  const readChanges = async () =>
    (await running.auditRows()).filter(({ action }) => action !== "snapshot.take");
  const entries = (await readChanges()).length;
  for (const more of [[], ["--dry-run"]]) {
    const { code, out, errors } = await command({ http_addr: "127.0.0.1:2" }, "--cluster", "prod", ...more);
    expect(out).toContain('schedule.cron: "*/10 * * * *" → "0 * * * *"\n');
    expect(out).toContain("retention.monthly: 12 → 0\n");
    expect(errors).toMatch(
      /less often.+monthly 0 instead of 12; replace the addresses.+ add --reduce-backups/,
    );
    expect(code).toBe(1);
  }
  // New rules of a datacenter replace no value, but those of the cluster no longer apply to it.
  expect(
    await command({ datacenter: "dc1" }, "--cluster", "prod", "--reduce-backups", "--dry-run"),
  ).toMatchObject({ code: 0, out: expect.stringMatching(/^backups: reduced\..+monthly 0 instead of 12/m) });
  expect(await rules()).toMatchObject([{ last: 0, monthly: 12 }]);
  expect(await readChanges()).toHaveLength(entries);

  expect((await command({}, "--cluster", "prod", "--reduce-backups")).code).toBe(0);
  expect(await rules()).toMatchObject([{ last: 30, monthly: 0 }]);
  const { clusters } = await running.execute("clusters.list", {});
  expect(clusters.find(({ id }) => id === clusterId)).toMatchObject({ addresses, tlsVerify: false });
  expect((await command({}, "--cluster", "fixed", "--reduce-backups")).errors).toContain(
    "This is managed in",
  );
  expect(await command({ google_storage: { bucket: "b" } }, "--cluster", "prod")).toMatchObject({
    code: 1,
    errors: expect.stringContaining("Not imported: google_storage."),
  });
});

it("a file with two entries for a cluster is refused, unless the installation already runs with it", async () => {
  const clusters = [{ name: "prod", addresses: ["127.0.0.1:1"], tokenFile: write("token", "first") }];
  const entry = (datacenter: string, monthly: number) => ({ cluster: "prod", datacenter, monthly });
  const twice = { clusters, retention: [entry("dc1", 1), entry("dc1", 12)] };
  const words = /retention has two entries for prod\/dc1, in lines 1 and 1/;
  await expect(start(twice)).rejects.toThrow(words);
  await start({ clusters, retention: [entry("dc2", 1), entry("dc1", 12)] });
  await expect(start(twice)).rejects.toThrow(words);

  // As an earlier version has left it.
  await change(`DELETE FROM "Setting" WHERE "key" = 'settings-file-applied'`);
  for (const token of ["first", "renewed"]) {
    write("token", token);
    const running = await start(twice);
    await running.runtime.watch();
    const { alarms: alerts } = await running.execute("alerts.list", {});
    expect(alerts.find(({ condition }) => condition === "settings")?.detail).toMatch(words);
    const { retentions } = await running.execute("retention.list", {});
    expect(retentions.find(({ datacenter }) => datacenter === "dc1")).toMatchObject({ monthly: 12 });
  }
  await expect(start({ ...twice, channels: [] })).rejects.toThrow(words);
  const corrected = await start({ clusters, retention: [entry("dc1", 1)] });
  const { retentions } = await corrected.execute("retention.list", {});
  expect(retentions.find(({ datacenter }) => datacenter === "dc1")).toMatchObject({ monthly: 1 });
});

it("the remaining one of two duplicate entries is applied, also if the file is corrected with the upgrade", async () => {
  const clusters = [{ name: "prod", addresses: ["127.0.0.1:1"] }];
  const year = { cluster: "prod", monthly: 12 };
  await start({ clusters, retention: [year, { cluster: "prod", datacenter: "dc2", last: 2 }] });
  await snapkeep?.stop();
  // As an earlier version has left it, if the second entry had no datacenter.
  await change(`DELETE FROM "Setting" WHERE "key" = 'settings-file-applied';
    UPDATE "Retention" SET "monthly" = 0, "last" = 2`);
  const { execute, runtime } = await start({ clusters, retention: [year] });
  const { retentions } = await execute("retention.list", {});
  // An upgrade resets nothing, so a notice names the count of the other entry.
  expect(retentions.find(({ datacenter }) => datacenter === null)).toMatchObject({ monthly: 12, last: 2 });
  await runtime.watch();
  const { alarms: alerts } = await execute("alerts.list", {});
  expect(alerts.filter(({ condition }) => condition === "settings")).toMatchObject([
    { severity: "warning", detail: expect.stringContaining("prod/dc2 under retention") },
    { severity: "notice", detail: expect.stringContaining("prod under retention: last.") },
  ]);
});

it("rules get no ambiguous time zone, but keep the one that they have", async () => {
  const running = await start(null);
  const clusterId = (await running.execute("clusters.list", {})).clusters[0]?.id ?? "";
  const config = { kind: "folder", path: folder } as const;
  const own = (rules: object, id?: string) =>
    running.execute("copies.saveDestination", {
      id,
      name: "second",
      encryption: "none",
      config,
      rules: { last: 5, ...rules },
    });
  const local = (rules: object) => running.execute("retention.save", { clusterId, last: 5, ...rules });
  for (const save of [own, local])
    await expect(save({ timeZone: "BST" })).rejects.toThrow("several time zones");
  const { id } = await own({});
  await local({});
  await change(`UPDATE "Retention" SET "timeZone" = 'BST';
    UPDATE "Destination" SET "rulesJson" = replace("rulesJson", 'UTC', 'BST')`);
  await own({ last: 6, timeZone: "BST" }, id);
  await local({ last: 6, timeZone: "BST" });
});
