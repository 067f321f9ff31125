import { createHash } from "node:crypto";
import { readdirSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { setImmediate as waitForNextTurn } from "node:timers/promises";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { afterEach, beforeEach, expect, it } from "vitest";
import type { Disclosure } from "#core/inspect/contents/index.ts";
import { minuteMs } from "#core/kernel/time/durations.ts";
import { memberOf } from "#testing/data/archive-reader.ts";
import { kvsEntry, type TestRecord, writeArchive } from "#testing/data/archive-writer.ts";
import { createRestoreServices } from "#testing/fixtures/restore-services.ts";
import { prepareRetentionFixtures, type RetentionFixture } from "#testing/fixtures/retention-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { windowBytesMax } from "./value-window.ts";

setFlagsFromString("--expose-gc");
const collectGarbage: () => void = runInNewContext("gc");

const newFixture = prepareRetentionFixtures();
let fixture: RetentionFixture;
let services: ReturnType<typeof createRestoreServices>;
/** The memory of each value that went into an answer. */
let valueMemories: WeakRef<ArrayBufferLike>[];

const toKeyId = (name: string) => Buffer.from(name).toString("base64url");
const toKey = (name: string, value: string, more: object = {}): TestRecord => ({
  type: 2,
  value: { ...kvsEntry(name, Buffer.from(value), 9), ...more },
});
const listNames = (count: number) => Array.from({ length: count }, (_, at) => `app/${10_000 + at}`);

beforeEach(async () => {
  fixture = await newFixture();
  services = createRestoreServices(fixture.db, fixture.clock, fixture.folder);
  await fixture.addCluster("c");
  valueMemories = [];
  const { discloseKey } = services.contents;
  services.contents.discloseKey = (record, disclosure) => {
    valueMemories.push(new WeakRef(record.key.buffer));
    return discloseKey(record, disclosure);
  };
});
afterEach(() => services.comparisons.stop());

function storeArchive(name: string, records: TestRecord[]): Buffer {
  const archive = writeArchive({ records });
  writeFileSync(fixture.archiveFile(name), archive);
  return archive;
}

/** Compares the snapshots `a` and `b`, and returns a function that opens a value. */
async function compare(listRecords: (side: string) => TestRecord[]) {
  for (const side of ["a", "b"]) {
    const archive = storeArchive(side, listRecords(side));
    const stateSha256 = createHash("sha256").update(memberOf(archive, "state.bin")).digest("hex");
    await fixture.addSnapshots({
      [side]: { archiveBytes: archive.length, archiveSha256: null, stateSha256 },
    });
    writeFileSync(fixture.archiveFile(side), archive);
  }
  const input = { a: { snapshotId: "a" }, b: { snapshotId: "b" } };
  const { id, start } = await services.comparisons.prepare(input, "ada");
  await start(null);
  return (name: string, disclosure: Disclosure = "exact") =>
    services.comparisons.readValueDifference(id, toKeyId(name), disclosure);
}

async function countKeptBytes(): Promise<number> {
  await waitForNextTurn();
  collectGarbage();
  const memories = new Set(valueMemories.map((memory) => memory.deref()));
  return [...memories].reduce((sum, memory) => sum + (memory?.byteLength ?? 0), 0);
}

const longName = `long/${"x".repeat(5_000)}`;
const listMixedKeys = (side: string) => [
  toKey("config", `password: ${side}-hunter2`),
  toKey("db_password", side),
  toKey("größe", side, { Flags: 7, LockIndex: 2, Session: "held" }),
  toKey("nil", side, side === "a" ? { Value: null } : {}),
  toKey(`only-${side}`, side),
  toKey("same", "1"),
  toKey(longName, side),
];

it.each<[string, (side: string) => TestRecord[]]>([
  ["unsorted keys", listMixedKeys],
  [
    "keys that moved to Consul Enterprise",
    (side) => [toKey("config", side, side === "b" ? { Partition: "default", Namespace: "default" } : {})],
  ],
])("with %s, every answer is the one that the indexes give", async (_, listRecords) => {
  const open = await compare(listRecords);
  const archives = await Promise.all(["a", "b"].map((id) => services.snapshots.findStoredArchive(id)));
  const names = [...listRecords("a"), ...listRecords("b")].map(({ value }) => (value as { Key: string }).Key);
  for (const disclosure of ["revealed", "masked", "exact"] as const) {
    for (const name of names) {
      const [before, after] = await Promise.all(
        archives.map((archive) => services.contents.readKeyValue(archive, toKeyId(name), disclosure)),
      );
      expect(await open(name, disclosure)).toEqual({ before, after });
    }
  }
});

it("a kept value with a secret still needs a confirmed identity", async () => {
  const open = await compare(listMixedKeys);
  await open("config", "revealed");
  expect(await refusal(open("config", "unconfirmed"))).toMatch(/^confirmation_required/);
});

it("values open without an index, and their neighbors on both sides without unpacking again", async () => {
  const names = listNames(2_000);
  const open = await compare((side) => names.map((name) => toKey(name, `${side} ${name}`)));
  const expectValues = async (name: string) =>
    expect(await open(name)).toMatchObject({
      before: { value: { base64: btoa(`a ${name}`) } },
      after: { value: { base64: btoa(`b ${name}`) } },
    });
  await Promise.all(["app/10000", "app/11999", "app/10500"].map(expectValues));
  await expectValues("app/11000");
  expect(readdirSync(path.dirname(fixture.archiveFile("a"))).sort()).toEqual(["a.snap", "b.snap"]);
  writeFileSync(fixture.archiveFile("a"), "can't be unpacked");
  for (const name of ["app/10900", "app/11100"]) await expectValues(name);
  expect(await refusal(open("app/10000"))).toMatch(/^archive_invalid/);
});

it("another key at the stored position is never shown", async () => {
  const open = await compare((side) => [toKey("one", side)]);
  storeArchive("a", [toKey("two", "a")]);
  expect(await refusal(open("one"))).toMatch(/^archive_invalid/);
});

it.each([
  ["many values", 30, 100_000],
  ["a value that is larger than the limit", 1, windowBytesMax],
])("after opening %s, no more than the limit stays in memory", async (_, count, valueBytes) => {
  const names = listNames(count);
  const open = await compare((side) => names.map((name) => toKey(name, side.repeat(valueBytes))));
  for (const name of names) await open(name);
  expect(valueMemories).toHaveLength(2 * count);
  expect(await countKeptBytes()).toBeLessThanOrEqual(windowBytesMax);
});

it.each<[string, () => unknown]>([
  [
    "the comparison has expired",
    () => {
      fixture.pass(61 * minuteMs);
      return services.comparisons.prepare({ a: { snapshotId: "b" }, b: { snapshotId: "a" } }, "ada");
    },
  ],
  ["the first archive was deleted", () => rmSync(fixture.archiveFile("a"))],
  ["the second archive was deleted", () => rmSync(fixture.archiveFile("b"))],
])("kept values are gone once %s", async (_, act) => {
  const open = await compare((side) => [toKey("one", side)]);
  await open("one");
  expect(await countKeptBytes()).toBeGreaterThan(0);
  await act();
  expect(await refusal(open("one"))).toMatch(/^not_found/);
  expect(await countKeptBytes()).toBe(0);
});
