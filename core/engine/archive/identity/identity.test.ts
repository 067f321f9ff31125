import { describe, expect, it } from "vitest";
import { kvsEntry, type MsgpackValue, type TestRecord, writeArchive } from "#testing/data/archive-writer.ts";
import { compareRestoredArchive, type IdentityReport, toKindAndIdentityKey } from "./index.ts";

type Fields = { readonly [name: string]: MsgpackValue };
const at = (index: number) => ({ CreateIndex: 1, ModifyIndex: index });
const key = (name: string, value: string, index: number, more: Fields = {}): TestRecord => ({
  type: 2,
  value: { ...(kvsEntry(name, Buffer.from(value), index) as Fields), ...more },
});
const tombstone = (name: string, index: number): TestRecord => ({
  type: 5,
  value: { Key: name, ...at(index) },
});
const token = (id: string, index: number): TestRecord => ({
  type: 17,
  value: { AccessorID: id, SecretID: `secret of ${id}`, ...at(index) },
});
const session = (id: string): TestRecord => ({ type: 3, value: { ID: id, Node: "n", ...at(5) } });

async function* bytes(records: readonly TestRecord[]) {
  yield writeArchive({ records });
}

function compare(
  wanted: readonly TestRecord[],
  found: readonly TestRecord[],
  more: {
    sinceIndex?: number | null;
    endsByItself?: readonly string[];
    externalNodes?: readonly string[];
  } = {},
): Promise<IdentityReport> {
  return compareRestoredArchive({
    wanted: async () => bytes(wanted),
    found: async () => bytes(found),
    sinceIndex: 100,
    inProcess: true,
    ...more,
  });
}

const counts = ({ matches, equal, moved, writtenSince, unexplained }: IdentityReport) => ({
  matches,
  equal,
  moved,
  writtenSince,
  unexplained,
});

describe("a datacenter with the contents of the archive", () => {
  const records = [token("t-1", 7), key("a", "1", 10), key("b", "2", 11)];

  it("matches exactly, despite an additional tombstone", async () => {
    const same = await compare(records, [...records, tombstone("gone", 300)]);
    expect(same).toMatchObject({
      matches: true,
      isExact: true,
      wanted: 3,
      found: 3,
      equal: 3,
      unexplained: 0,
    });
  });

  it("matches although a prefix was deleted since, which leaves one tombstone", async () => {
    const jobs = [key("jöbs/1/x", "", 12), key("jöbs/1/y/z", "", 13), key("jöbs/10", "", 14)];
    const found = [...records, tombstone("jöbs/1", 140)];
    const older = [...records, ...jobs, tombstone("jöbs/1", 5)];
    for (const wanted of [[...records, ...jobs], older])
      expect(await compare(wanted, found)).toMatchObject({ matches: true, writtenSince: 3 });
  });

  it("matches although keys were written, changed and deleted since", async () => {
    const found = [
      token("t-1", 7),
      token("t-2", 150),
      key("a", "new", 140),
      key("c", "3", 141),
      tombstone("b", 142),
    ];
    expect(counts(await compare(records, found))).toEqual({
      matches: true,
      equal: 1,
      moved: 0,
      writtenSince: 4,
      unexplained: 0,
    });
  });

  it("matches although sessions and their locks ended, and temporary records expired", async () => {
    const wanted = [session("s-1"), token("t-1", 7), key("lock", "x", 9, { Session: "s-1", LockIndex: 1 })];
    const found = [key("lock", "x", 9, { LockIndex: 1 })];
    const ends = [toKindAndIdentityKey("acl-token", "t-1")];
    expect(counts(await compare(wanted, found, { endsByItself: ends }))).toMatchObject({
      matches: true,
      moved: 3,
    });
    expect(counts(await compare(wanted, found))).toMatchObject({ matches: false, moved: 2, unexplained: 1 });
  });
});

describe("a difference without a reason", () => {
  const wanted = [token("t-1", 7), key("a", "1", 10)];
  it.each([
    [
      "another value that was written before the restore",
      [token("t-1", 7), key("a", "other", 90)],
      "other kv a",
    ],
    [
      "an additional key that was written before the restore",
      [token("t-1", 7), key("a", "1", 10), key("z", "1", 90)],
      "unknown kv z",
    ],
    ["a key that is gone without a tombstone", [token("t-1", 7)], "missing kv a"],
    ["a key that was deleted before the restore", [token("t-1", 7), tombstone("a", 90)], "missing kv a"],
    ["a key beside a deleted folder", [token("t-1", 7), tombstone("a/", 150)], "missing kv a"],
    ["a token that is gone", [key("a", "1", 10)], "missing acl-token t-1"],
    [
      "another secret of the same token",
      [{ type: 17, value: { AccessorID: "t-1", SecretID: "x", ...at(7) } }, key("a", "1", 10)],
      "other acl-token t-1",
    ],
  ] as const)("%s: doesn't match, and is named", async (_name, found, example) => {
    const report = await compare(wanted, found);
    expect(report).toMatchObject({ matches: false, isExact: false, unexplained: 1 });
    expect(report.examples).toEqual([example]);
    expect(JSON.stringify(report)).not.toContain("secret of");
  });

  it("includes an added key if the raft index before the restore is unknown", async () => {
    const report = await compare(wanted, [...wanted, key("c", "3", 141)], { sinceIndex: null });
    expect(report).toMatchObject({ matches: false, unexplained: 1, writtenSince: 0 });
  });

  it("an archive that fails its verification can't be compared", async () => {
    const cut = async () =>
      (async function* () {
        yield writeArchive({ records: wanted }).subarray(0, -9);
      })();
    const work = compareRestoredArchive({
      wanted: async () => bytes(wanted),
      found: cut,
      sinceIndex: 1,
      inProcess: true,
    });
    await expect(work).rejects.toMatchObject({
      code: "consul_broken_stream",
      userMessage: expect.stringMatching(/^The downloaded archive does not verify/),
    });
  });
});

describe("a catalog that is smaller than the archive's", () => {
  const register = (node: string, more: Fields = {}): TestRecord => ({
    type: 0,
    value: { Node: node, Address: "10.0.0.1", ...at(9), ...more },
  });
  const service = (node: string) => register(node, { Service: { ID: "db", Service: "db", ...at(9) } });
  const wanted = [
    token("t-1", 7),
    register("agent"),
    service("agent"),
    register("out/side"),
    service("out/side"),
  ];

  it("is explained if agents manage it, and reported as missing otherwise", async () => {
    expect(counts(await compare(wanted, [token("t-1", 7)]))).toMatchObject({ matches: true, moved: 4 });
    const report = await compare(wanted, [token("t-1", 7)], { externalNodes: ["out/side"] });
    expect(counts(report)).toMatchObject({ matches: false, moved: 2, unexplained: 2 });
    expect(report.examples).toEqual(["missing node out/side", "missing service out%2Fside/db"]);
  });
});

describe.each(["a release", "an early build"])("the feature gates of %s of Consul 2.1", (writer) => {
  function gates(index: number, digest: string, settings: Fields = {}): TestRecord {
    const value = {
      Policy: { Settings: settings, ...at(index) },
      Status: { PolicyIndex: index, RegistryDigest: digest, ...at(index) },
    };
    return writer === "a release"
      ? { type: 31, value: { Key: "feature-gates-state", Value: JSON.stringify(value), ...at(index) } }
      : { type: 45, value };
  }

  it.each([
    ["were missing, and the leader has created them", [], [gates(120, "new")], true],
    ["were outdated, and the leader has calculated them again", [gates(7, "old")], [gates(120, "new")], true],
    ["have another status without a later write", [gates(7, "old")], [gates(7, "new")], true],
    ["were added without a later write", [], [gates(7, "new")], true],
    [
      "have lost a setting of an operator",
      [gates(7, "old", { routing: true })],
      [gates(7, "old", { routing: false })],
      false,
    ],
  ])("%s", async (_, wanted, found, matches) => {
    expect(await compare(wanted, found)).toMatchObject({ matches });
  });
});
