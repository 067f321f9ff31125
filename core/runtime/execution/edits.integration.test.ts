import * as fc from "fast-check";
import { afterAll, describe, expect, it } from "vitest";
import { startClosedServer } from "#testing/faults/closed-server.ts";
import { refusal } from "#testing/refusal.ts";
import { clusterId, type OperationName, startRuntime, systemCaller } from "#testing/runtime.ts";

// Omits the fields of each edit, and checks that they keep their saved values.

type Fields = Record<string, unknown>;
type Edit = {
  /** Creates the entry. @returns the fields that identify it. */
  create: () => Promise<Fields>;
  /** Two values of each field. The first is no default. */
  values: Record<string, readonly [unknown, unknown]>;
  /** Fields with a test of their own, here or in their feature. */
  testedElsewhere?: string[];
  read: (identity: Fields) => Promise<object | undefined>;
};

const [one, two] = [await startClosedServer(), await startClosedServer()];
const snapkeep = await startRuntime({ consulAddress: one.url });
afterAll(async () => {
  await snapkeep.remove();
  for (const server of [one, two]) server.stop();
});

const save = (name: OperationName, input: Fields) =>
  snapkeep.execute(name, input as never, systemCaller) as Promise<{ id: string }>;
const create = async (name: OperationName, input: Fields) => ({ id: (await save(name, input)).id });
const findById = <Row extends { id: string }>(rows: Row[], { id }: Fields) =>
  rows.find((row) => row.id === id);
const readCluster = async (identity: Fields) =>
  findById((await snapkeep.execute("clusters.list", {})).clusters, identity);
const readChannel = async (identity: Fields) =>
  findById((await snapkeep.execute("alerts.channels", {})).channels, identity);
const readDestination = async (identity: Fields) =>
  findById((await snapkeep.execute("copies.destinations", {})).destinations, identity);
const readRetention = async ({ datacenter }: Fields) =>
  (await snapkeep.execute("retention.list", {})).retentions.find((rules) => rules.datacenter === datacenter);

const scope = async () => ({ clusterId, datacenter: "dc1" });
const timeZone = ["Europe/Berlin", "Asia/Tokyo"] as const;
const enabled = [false, true] as const;
const cron = ["0 3 1 1 *", "0 4 1 1 *"] as const;
const bucket = {
  kind: "s3",
  bucket: "copies",
  endpoint: one.url,
  accessKeyId: "AKIA1",
  secretAccessKey: "hush",
};
const email = {
  kind: "email",
  host: "127.0.0.1",
  port: one.port,
  from: "a@example.com",
  to: "b@example.com",
};

const edits: Partial<Record<OperationName, Edit>> = {
  "clusters.update": {
    create: () => create("clusters.create", { name: "first", addresses: [one.url], objectiveMinutes: 60 }),
    values: {
      name: ["first", "second"],
      addresses: [[one.url], [two.url]],
      tlsServerName: ["first", "second"],
      tlsVerify: enabled,
      objectiveMinutes: [60, 90],
      restoreApproval: ["second-person", "none"],
      removalPercent: [20, 30],
      watchedFolders: [["config/"], []],
      liveCheck: enabled,
    },
    testedElsewhere: ["token", "httpAuth", "caPem", "clientCertPem", "clientKeyPem", "objectiveFollows"],
    read: readCluster,
  },
  "schedules.save": {
    create: scope,
    values: {
      cron,
      timeZone,
      spreadSeconds: [10, 20],
      mode: ["stale", "consistent"],
      maxStaleMs: [1, 2],
      staleWithoutLeader: enabled,
      enabled,
    },
    testedElsewhere: ["retention"],
    read: async () => (await snapkeep.execute("schedules.list", {})).schedules[0],
  },
  "retention.save": {
    create: scope,
    values: {
      last: [1, 2],
      hourly: [3, 4],
      daily: [5, 6],
      weekly: [7, 8],
      monthly: [9, 1],
      yearly: [2, 3],
      leastDays: [4, 0],
      timeZone,
      enabled,
    },
    read: readRetention,
  },
  "drills.saveSchedule": {
    create: scope,
    values: { cron, timeZone, enabled },
    read: async () => (await snapkeep.execute("drills.schedules", {})).schedules[0],
  },
  "alerts.saveChannel": {
    create: () => create("alerts.saveChannel", { name: "first", clusterId, config: email }),
    values: {
      name: ["first", "second"],
      datacenter: ["dc1", null],
      leastSeverity: ["critical", "notice"],
      only: [["overdue"], []],
      repeatHours: [1, 2],
      enabled,
    },
    testedElsewhere: ["clusterId", "config", "folders"],
    read: readChannel,
  },
  "copies.saveDestination": {
    create: () =>
      create("copies.saveDestination", { name: "first", clusterId, enabled: false, config: bucket }),
    values: {
      name: ["first", "second"],
      datacenter: ["dc1", null],
      checkDays: [1, 2],
      outliveDays: [3, 4],
      giveUpDays: [5, null],
      adopts: [true, false],
      enabled: [false, false],
    },
    testedElsewhere: ["clusterId", "config", "encryption", "placeChanges", "rules"],
    read: readDestination,
  },
};

it("covers each PUT that can omit a field", () => {
  const names = Object.values(snapkeep.runtime.operations)
    .filter(({ api }) => api?.[0].startsWith("PUT "))
    .map(({ name }) => name);
  // These say all that they set. A pin without `until` has no end.
  const completeRequests = ["snapshots.pin", "snapshots.note", "protection.markNotNeeded"];
  expect(names.sort()).toEqual([...Object.keys(edits), ...completeRequests].sort());
});

it.each(Object.entries(edits) as [OperationName, Edit][])(
  "%s keeps each field that it omits",
  async (name, edit) => {
    const identity = await edit.create();
    const fields = Object.keys(edit.values);
    const { shape } = snapkeep.runtime.operations[name].input as unknown as { shape: Fields };
    expect(Object.keys(shape).sort()).toEqual(
      [...Object.keys(identity), ...fields, ...(edit.testedElsewhere ?? [])].sort(),
    );
    const pickValues = (names: string[], at: 0 | 1) =>
      Object.fromEntries(names.map((field) => [field, edit.values[field]?.[at]]));
    const examples = fields.map((omitted): [string[]] => [fields.filter((field) => field !== omitted)]);
    await fc.assert(
      fc.property(fc.subarray(fields), async (sentFields) => {
        await save(name, { ...identity, ...pickValues(fields, 0) });
        await save(name, { ...identity, ...pickValues(sentFields, 1) });
        expect(await edit.read(identity)).toMatchObject({
          ...pickValues(fields, 0),
          ...pickValues(sentFields, 1),
        });
      }),
      { examples: [[[]], ...examples], numRuns: examples.length + 5 },
    );
  },
);

describe.each([
  ["alerts.saveChannel", email, readChannel],
  ["copies.saveDestination", { ...bucket, bucket: "scoped" }, readDestination],
] as const)("the scope of %s", (name, config, read) => {
  it("stays if it is omitted, and loses its datacenter with its cluster", async () => {
    const other = await create("clusters.create", { name, addresses: [two.url] });
    const identity = await create(name, {
      name: "scoped",
      clusterId,
      datacenter: "dc1",
      enabled: false,
      config,
    });
    const scopes: unknown[] = [];
    for (const change of [
      {},
      { clusterId },
      { clusterId: other.id },
      { datacenter: "dc2" },
      { clusterId: null },
    ]) {
      await save(name, { ...identity, ...change });
      const saved = await read(identity);
      scopes.push([saved?.clusterId, saved?.datacenter]);
    }
    expect(scopes).toEqual([
      [clusterId, "dc1"],
      [clusterId, "dc1"],
      [other.id, null],
      [other.id, "dc2"],
      [null, null],
    ]);
  });
});

it("a destination keeps its lock, its secret and its other counts, but a new address needs the secret", async () => {
  const config = { ...bucket, bucket: "locked", lockDays: 30 };
  const identity = await create("copies.saveDestination", {
    name: "locked",
    enabled: false,
    config,
    rules: { daily: 30 },
  });
  const change = (fields: Fields) =>
    refusal(save("copies.saveDestination", { encryption: "none", ...identity, ...fields }));
  expect(await change({ config: { kind: "s3", region: "eu-west-1" }, rules: { last: 3 } })).toBe("ok");
  expect(await readDestination(identity)).toMatchObject({
    placeFields: { bucket: "locked", region: "eu-west-1", lockDays: "30", accessKeyId: "AKIA1" },
    rules: { last: 3, daily: 30, weekly: 0, leastDays: 1 },
  });
  expect(await change({ config: { kind: "s3", endpoint: two.url } })).toMatch(
    /^invalid_input: Enter the secret again/,
  );
  expect(await change({ placeChanges: { lockDais: "0" } })).toContain(
    'Unknown field "placeChanges.lockDais"',
  );
  expect([await change({ rules: null }), (await readDestination(identity))?.rules]).toEqual(["ok", null]);
});

it("a channel keeps its password for the same server, and null removes it", async () => {
  const config = { ...email, username: "mailer", password: "hush" };
  const identity = await create("alerts.saveChannel", { name: "with a password", enabled: false, config });
  const change = (fields: Fields) =>
    refusal(save("alerts.saveChannel", { ...identity, config: { kind: "email", ...fields } }));
  expect(await change({ to: "c@example.com" })).toBe("ok");
  expect(await readChannel(identity)).toMatchObject({
    settings: { to: "c@example.com", username: "mailer" },
    secrets: ["password"],
  });
  for (const address of [{ host: "localhost" }, { port: two.port }, { encryption: "none" }])
    expect(await change(address)).toMatch(
      /^invalid_input: You changed the address, so send "password" again/,
    );
  expect(await change({ host: "localhost", username: null, password: null })).toBe("ok");
  expect(await readChannel(identity)).toMatchObject({ settings: { host: "localhost" }, secrets: [] });
});

it("new rules keep a day and no omitted count, and a schedule's edit keeps the other counts", async () => {
  const identity = { clusterId, datacenter: "dc3" };
  await save("schedules.save", { ...identity, cron: cron[0], retention: { daily: 30 } });
  await save("schedules.save", { ...identity, retention: { last: 3 } });
  expect(await readRetention(identity)).toMatchObject({ last: 3, daily: 30, weekly: 0, leastDays: 1 });
  expect(await refusal(save("schedules.save", { clusterId, datacenter: "dc4" }))).toBe(
    'invalid_input: "cron" is required.',
  );
});

it("the RPO of a new cluster follows its schedule unless one is given, until an edit gives one", async () => {
  const following = await create("clusters.create", { name: "following", addresses: [one.url] });
  const fixed = await create("clusters.create", {
    name: "fixed",
    addresses: [one.url],
    objectiveMinutes: 60,
  });
  await save("clusters.update", { ...following, liveCheck: false });
  const readFollows = async (identity: Fields) => (await readCluster(identity))?.objectiveFollows;
  expect([
    await readFollows(following),
    await readFollows({ id: clusterId }),
    await readFollows(fixed),
  ]).toEqual([true, true, false]);
  await save("clusters.update", { ...following, objectiveMinutes: 90 });
  expect(await readFollows(following)).toBe(false);
});
