import { randomBytes } from "node:crypto";
import { Encrypter, generateX25519Identity, identityToRecipient } from "age-encryption";
import { expect, it, onTestFinished, vi } from "vitest";
import { kvsEntry, type TestRecord, writeArchive } from "#testing/data/archive-writer.ts";
import { folderWith } from "#testing/fixtures/folder-fixture.ts";
import { runHere } from "#testing/fixtures/run-here.ts";

type Files = Record<string, Uint8Array | string>;

const key = await generateX25519Identity();
const otherKey = await generateX25519Identity();

const register = (fields: object): TestRecord => ({
  type: 0,
  value: { Node: "abc", Address: "10.0.0.9", Datacenter: "dc1", ...fields },
});

/** An archive from a day of January 2025. The later it is, the lower is its raft index. */
function ofDay(day: number, { servers = ["a"], records = [register({})] } = {}): Buffer {
  const Servers = servers.map((ID) => ({ Suffrage: 0, ID, Address: "10.0.0.9:8300" }));
  const Index = 100 - day;
  const meta = { ID: `2-${Index}-${Date.UTC(2025, 0, day)}`, Index, Configuration: { Servers } };
  return writeArchive({ records, meta });
}

function withKeys(day: number, length: number): Buffer {
  const keys = Array.from({ length }, (_, n) => ({ type: 2, value: kvsEntry(`${n}`, Buffer.from("x"), 9) }));
  return ofDay(day, { records: [register({}), ...keys] });
}

async function encrypted(archive: Buffer, identity = key): Promise<Uint8Array> {
  const encrypter = new Encrypter();
  encrypter.addRecipient(await identityToRecipient(identity));
  return encrypter.encrypt(archive);
}

function runWith(files: Files, args: string[]) {
  const folder = folderWith({ kit: `# The kit\r\n${key.toLowerCase()}\r\n`, ...files });
  return runHere(folder, args);
}

const copy = (day: number, folder = "prod/dc1") =>
  `${folder}/2025-01-0${day}T00-00-00Z-s-00000000000${day}.snap`;
const latest = ["verify", "latest", "--in", ".", "--json"];
const withKit = ["--recovery-key", "kit"];
const value = randomBytes(200_000);
const first = ofDay(1);
const second = ofDay(2, { records: [register({}), { type: 2, value: kvsEntry("big", value, 9) }] });
const secret = await encrypted(second);
const ofDc2 = ofDay(2, { servers: ["z"], records: [register({ Datacenter: "dc2" })] });
const serverId = "a577b288-0000-0000-0000-000000000000";
const unloadable = ofDay(2, {
  servers: ["a", serverId],
  records: [
    register({ ID: serverId, Service: { ID: "consul", Service: "consul", Meta: { version: "1.8.7" } } }),
    register({ Check: { Node: "Abc", CheckID: "alive", Status: "passing" } }),
  ],
});

it.each<[string, Files, string[], string]>([
  ["by the time in the archive", { a: second, b: first }, [], "a"],
  ["by the time in the name of a copy", { [copy(2)]: second, [copy(1)]: first }, [], copy(2)],
  ["among encrypted copies", { [copy(1)]: first, [`${copy(2)}.age`]: secret }, withKit, `${copy(2)}.age`],
  ["among renamed encrypted copies", { a: first, b: secret }, withKit, "b"],
  ["of the named datacenter", { a: first, b: ofDc2 }, ["--datacenter", "dc1"], "a"],
  [
    "of the named cluster",
    { [copy(1, "prod_eu/dc1")]: first, [copy(2)]: ofDay(2, { servers: ["z"] }) },
    ["--cluster", "prod eu"],
    copy(1, "prod_eu/dc1"),
  ],
  [
    "among downloaded copies, by the datacenter in the archive",
    { [copy(1, "mnt/copies")]: first, [copy(2, "mnt/copies")]: ofDc2 },
    ["--datacenter", "dc1"],
    copy(1, "mnt/copies"),
  ],
  [
    "among downloaded copies from before and after a rebuild",
    { [copy(1, "my copies")]: ofDay(1, { servers: ["old"] }), [`${copy(2, "my copies")}.age`]: secret },
    [...withKit, "--datacenter", "dc1"],
    `${copy(2, "my copies")}.age`,
  ],
  [
    "across replaced servers",
    { a: first, b: ofDay(2, { servers: ["a", "b"] }), c: ofDay(3, { servers: ["b"] }) },
    [],
    "c",
  ],
  ["with half of the keys", { a: withKeys(1, 40), b: withKeys(2, 20) }, [], "b"],
  ["after an earlier cleanup", { a: withKeys(1, 40), b: withKeys(2, 12), c: withKeys(3, 12) }, [], "c"],
  ["without the key of an earlier copy", { [`${copy(1)}.age`]: secret, [copy(2)]: second }, [], copy(2)],
  ["after a loss has ended", { [copy(1).replace("Z-", "Z-loss-")]: first, [copy(2)]: second }, [], copy(2)],
  ["without unfinished files", { a: first, "b.partial": second }, [], "a"],
  ["without backups of the database", { a: first, "snapkeep-database/1.age": secret }, [], "a"],
])("latest is chosen %s", async (_, files, flags, chosen) => {
  const { code, out, errors } = await runWith(files, [...latest, ...flags]);
  expect(code, errors).toBe(0);
  expect(JSON.parse(out).file).toMatch(new RegExp(`/${chosen}$`));
});

it.each<[string, Uint8Array]>([
  ["is incomplete", second.subarray(0, -20)],
  ["is empty", Buffer.alloc(0)],
  ["is encrypted and incomplete", secret.subarray(0, -20)],
  ["Consul can't load", unloadable],
])("a later archive that %s is skipped and named", async (_, bad) => {
  const { out, errors } = await runWith({ a: first, "b.snap": bad }, [...latest, ...withKit]);
  expect(JSON.parse(out).file).toMatch(/\/a$/);
  expect(errors).toMatch(/Skipped .*b\.snap\. \w/);
});

it.each<[string, string, Files]>([
  ["the command's safety snapshot", "before-restore-dc1.snap", {}],
  ["one with another name", "attempt-1.snap", { "attempt-1.snap.is-safety": "" }],
  ["the copy of a safety snapshot", copy(2).replace("Z-", "Z-safety-"), {}],
  ["the copy of a stale snapshot", copy(2).replace("Z-", "Z-stale-"), {}],
])("%s is never the latest, but is named", async (_, name, more) => {
  const { out, errors } = await runWith({ [copy(1)]: first, [name]: second, ...more }, latest);
  expect(JSON.parse(out).file).toContain(copy(1));
  expect(errors.match(/Skipped .*/g)).toEqual([expect.stringContaining(`${name}. It is a `)]);
  expect(await runWith({ [name]: second, ...more }, latest)).toMatchObject({
    code: 2,
    errors: expect.stringContaining(name),
  });
});

it.each<[string, Files, string[], string]>([
  ["no archive", {}, [], "No good archive"],
  [
    "copies from during a loss",
    {
      [copy(1)]: first,
      [copy(2).replace("Z-", "Z-loss-")]: second,
      [copy(3).replace("Z-", "Z-loss-")]: ofDay(3),
    },
    [],
    `${copy(1)} (2025-01-01 00:00 UTC, the last one before the loss)`,
  ],
  ["most keys gone", { a: withKeys(1, 40), b: withKeys(2, 19) }, [], "after an accident"],
  ["several empty archives", { a: withKeys(1, 40), b: ofDay(2), c: ofDay(3) }, [], "40 of 40 keys"],
  [
    "later copies of a renamed cluster, whose servers were replaced since",
    { [copy(1)]: first, [copy(2, "eu/dc1")]: second, [copy(3, "eu/dc1")]: ofDay(3, { servers: ["z"] }) },
    ["--cluster", "prod"],
    copy(3, "eu/dc1"),
  ],
  ["two datacenters", { a: first, b: ofDc2 }, [], "several datacenters"],
  [
    "two clusters",
    { [copy(1)]: first, [copy(2, "test/dc1")]: second },
    [],
    "--cluster test --datacenter dc1",
  ],
  ["other servers under the same name", { a: first, b: ofDay(2, { servers: ["b"] }) }, [], "sets of servers"],
  ["only another datacenter", { a: first }, ["--datacenter", "dc2"], "no archive of this datacenter"],
  ["a time in the future", { [copy(1).replace("2025", "2999")]: first }, [], "a clock is or was wrong"],
  ["a later copy and no key", { [copy(1)]: first, [`${copy(2)}.age`]: secret }, [], "Add --recovery-key"],
  [
    "a later copy for another key",
    { [copy(1)]: first, [`${copy(2)}.age`]: secret, kit: otherKey },
    withKit,
    "no matching key",
  ],
  [
    "downloaded copies and no key",
    { [`${copy(2, "mnt/copies")}.age`]: secret },
    ["--datacenter", "dc1"],
    "Add --recovery-key",
  ],
  [
    "another datacenter's copy in the folder dc1",
    { [copy(2)]: ofDc2 },
    ["--datacenter", "dc1"],
    "no archive of this datacenter",
  ],
  ["a mistyped key", { a: secret, kit: key.slice(0, -1) }, withKit, "mistyped or incomplete"],
  ["a post-quantum key", { a: secret, kit: key.replace("KEY-1", "KEY-PQ-1") }, withKit, "of another type"],
  ["a plugin's key", { a: secret, kit: "AGE-PLUGIN-YUBIKEY-1QQQQQQQQ" }, withKit, "of another type"],
  ["a key instead of its file", { a: secret }, ["--recovery-key", key], "takes the name of a file"],
])("nothing is chosen with %s", async (_, files, flags, words) => {
  const { code, out, errors } = await runWith(files, [...latest, ...flags]);
  expect({ code, out, errors }).toEqual({ code: 2, out: "", errors: expect.stringContaining(words) });
  expect(errors).not.toContain(key.slice(20, 40));
});

it.each<[string, number]>([
  ["inspect secret --recovery-key kit", 0],
  ["browse secret --get big --recovery-key kit", 0],
  ["diff secret plain --values --recovery-key kit", 0],
  ["diff secret plain --recovery-key other", 2],
  ["verify secret", 1],
  ["verify cut --recovery-key kit", 1],
  ["verify longer --recovery-key kit", 1],
])("snapkeep %s exits with %i", async (line, code) => {
  const files = {
    secret,
    plain: second,
    cut: secret.subarray(0, -1),
    longer: Buffer.concat([secret, Buffer.from("x")]),
    other: otherKey,
  };
  expect((await runWith(files, line.split(" "))).code).toBe(code);
});

/** An archive for each day, with these numbers of keys. */
const days = (...keys: number[]): Files =>
  Object.fromEntries(keys.map((count, at) => [`day-${at + 1}`, withKeys(at + 1, count)]));
const times = (length: number, keys: number): number[] => Array.from({ length }, () => keys);

it.each<[string, Files, number]>([
  ["two archives follow the accident", days(200, 12, 12), 1],
  ["most keys have been gone for weeks", days(...times(6, 100), ...times(23, 40)), 6],
  ["it has been empty for more than a month", days(100, ...times(40, 0)), 1],
  ["the datacenter was empty at first", days(0, 100, 12, 12, 12), 2],
  [
    "the last complete archive is damaged",
    { ...days(100, 100, 12, 12), "day-2": withKeys(2, 100).subarray(0, -20) },
    1,
  ],
])("restore latest stops and names the last complete archive if %s", async (_, files, day) => {
  vi.stubEnv("CONSUL_HTTP_ADDR", "ftp://no address");
  const { code, errors } = await runWith(files, ["restore", "latest", "--in", ".", "--confirm", "dc1"]);
  expect({ code, errors }).toEqual({
    code: 2,
    errors: expect.stringMatching(`latest: .*\n.*complete: .*/day-${day} `),
  });
});

it("the chosen archive is named with its keys, and with its time in UTC on a host in another zone", async () => {
  vi.stubEnv("TZ", "Asia/Tokyo");
  onTestFinished(() => void vi.unstubAllEnvs());
  const { errors } = await runWith(days(40), latest);
  expect(errors).toContain("day-1, from 2025-01-01 00:00 UTC, with 40 keys.");
});
