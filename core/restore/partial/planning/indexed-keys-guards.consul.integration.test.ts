import { hash, randomUUID } from "node:crypto";
import { gunzipSync, gzipSync } from "node:zlib";
import { beforeAll, describe, expect, it } from "vitest";
import { createArchiveVerifier, type KvRecord } from "#core/engine/archive/index.ts";
import { createLocalStore } from "#core/engine/storage/local/index.ts";
import { openOrCreateContentsIndex } from "#core/inspect/contents/archive-contents.ts";
import { defer } from "#core/kernel/disposal.ts";
import { fetchArchive } from "#testing/consul-http.ts";
import { makeIndex } from "#testing/data/contents-index.ts";
import { prepareConsul } from "#testing/fixtures/consul-fixture.ts";
import { folderWith } from "#testing/fixtures/folder-fixture.ts";
import { writeKeys } from "#testing/fixtures/partial-restore-fixture.ts";
import type { PartialRestoreSelection } from "../contract.ts";
import { type PlanChoice, toPlanChoice, toRevertChoice } from "../selection/selection.ts";
import { indexedKeyLimits, readIndexedKeys } from "./indexed-keys.ts";
import { readSelectedSnapshotData } from "./plan-archive.ts";

const consul = prepareConsul();
const { signal } = new AbortController();
/** The key of `makeIndex`. */
const fingerprintKey = "k";
const longFolder = `long/${"x".repeat(5_000)}/`;
const names = ["app", "app-2", "app/a", "app/b/c", `${longFolder}a`, "vault/core/keyring", "zoo/a"];
const folderChoice = toPlanChoice([{ prefix: "app/" }]);
const selectKey = (name: string) => ({ keyId: Buffer.from(name).toString("base64url") });

let original: Buffer;
let stateSha256: string;
const records: KvRecord[] = [];

beforeAll(async () => {
  await writeKeys(
    consul.target(),
    names.map((key, at) => ({ key, value: `value ${at}`, flags: String(at) })),
  );
  original = await fetchArchive(consul.target());
  const kv = (record: KvRecord) =>
    void records.push({ ...record, key: Buffer.from(record.key), value: Buffer.from(record.value ?? []) });
  using verifier = createArchiveVerifier({ values: true, visitor: { kv } });
  await verifier.write(Buffer.from(original));
  stateSha256 = (await verifier.end()).digests.stateSha256 ?? "";
});

async function storeArchive(file: Buffer, index: Uint8Array | null) {
  const store = createLocalStore(folderWith({}));
  const id = `s-${randomUUID()}`;
  for (const [part, bytes] of [
    ["archive", file],
    ["contents", index],
  ] as const) {
    if (bytes === null) continue;
    const writer = await store.create(id, part);
    await writer.write(Buffer.from(bytes));
    await writer.commit();
  }
  const recheckedIds: string[] = [];
  const recheck = async () => void recheckedIds.push(id);
  return {
    archive: { id, store, stateSha256, archiveSha256: hash("sha256", original), recheck },
    fingerprintKey,
    recheckedIds,
  };
}

const readWholeArchive = async (choice: PlanChoice) =>
  readSelectedSnapshotData(await storeArchive(original, null), choice, signal);

const revert = { folders: ["app/"], requestedFolders: [], repeatedFolders: [] };
it.each<[string, PartialRestoreSelection[] | null, number]>([
  ["a folder", [{ prefix: "app/" }], 2],
  ["a revert", null, 2],
  ["all keys", [{ prefix: "" }], names.length],
  ["a key with keys below it, and another folder", [{ prefix: "zoo/" }, selectKey("app")], 2],
  ["a key, and a folder below it", [{ prefix: "app/b/" }, selectKey("app")], 2],
  ["a folder whose name the index shortens", [{ prefix: longFolder }], 1],
  ["a key whose name the index shortens", [selectKey(`${longFolder}a`)], 1],
  ["a folder and a key that don't exist", [{ prefix: "none/" }, selectKey("nothing")], 0],
])("for %s, the index leads to the same data as the whole archive", async (_, selections, keyCount) => {
  const choice = selections === null ? toRevertChoice(revert) : toPlanChoice(selections);
  const source = await storeArchive(original, null);
  await openOrCreateContentsIndex(source.archive, fingerprintKey);
  expect(await readIndexedKeys(source, choice, signal)).not.toBeNull();
  const wanted = await readSelectedSnapshotData(source, choice, signal);
  expect(wanted).toMatchObject({ keys: { size: keyCount }, allKeys: names.length, vaults: ["vault/"] });
  expect(wanted).toEqual(await readWholeArchive(choice));
});

const createFacts = (changes = {}) => ({
  stateSha256,
  lastIndex: 1,
  inspection: { edition: "community" },
  kept: { vaultPaths: ["vault/"] },
  ...changes,
});
const createIndex = (facts = {}) => makeIndex(records, { facts: createFacts(facts) });
/** An index with other data for one key of the folder. */
const createWrongIndex = (change: (record: KvRecord) => Partial<KvRecord>) =>
  makeIndex(
    records.map((record) => (String(record.key) === "app/a" ? { ...record, ...change(record) } : record)),
    { facts: createFacts() },
  );
const flipByte = (bytes: Uint8Array, at: number) => Buffer.from(bytes.with(at, (bytes.at(at) ?? 0) ^ 1));

it("a plan for keys uses an index that matches", async () => {
  const source = await storeArchive(original, createIndex());
  expect((await readIndexedKeys(source, folderChoice, signal))?.records).toHaveLength(2);
});

describe("a plan reads the whole archive instead", () => {
  type Situation = { index?: Uint8Array | null; file?: Buffer; choice?: PlanChoice };
  it.each<[string, () => Situation]>([
    ["without an index", () => ({ index: null })],
    ["with a damaged index", () => ({ index: flipByte(createIndex(), 20) })],
    ["with the index of another archive", () => ({ index: createIndex({ stateSha256: "ab".repeat(32) }) })],
    ["if the index lacks Vault's paths", () => ({ index: createIndex({ kept: {} }) })],
    ["for Enterprise", () => ({ index: createIndex({ inspection: { edition: "enterprise" } }) })],
    [
      "if the index has no fingerprints",
      () => ({ index: makeIndex(records, { facts: createFacts(), computeValueFingerprint: undefined }) }),
    ],
    [
      "if a value has another fingerprint",
      () => ({ index: createWrongIndex(() => ({ value: Buffer.from("value 9") })) }),
    ],
    ["if a key has other flags", () => ({ index: createWrongIndex(() => ({ flags: 9n })) })],
    [
      "if an offset is that of another key",
      () => ({
        index: createWrongIndex(() => ({ offset: records[0]?.offset ?? 0, bytes: records[0]?.bytes ?? 0 })),
      }),
    ],
    [
      "if an offset is inside of a record",
      () => ({ index: createWrongIndex(({ offset }) => ({ offset: offset + 1 })) }),
    ],
    ["if an offset is after the end", () => ({ index: createWrongIndex(() => ({ offset: 1e9 })) })],
    ["if the file has another checksum", () => ({ file: gzipSync(gunzipSync(original), { level: 1 }) })],
    [
      "if a record is selected, too",
      () => ({ choice: toPlanChoice([{ prefix: "app/" }, { kind: "acl-policy" }]) }),
    ],
    [
      "for a loss that refers to another snapshot",
      () => ({
        choice: {
          ...folderChoice,
          keysToFind: [{ count: 1, has: (key) => String(Buffer.from(key)) === "zoo/a" }],
        },
      }),
    ],
  ])("%s", async (_, createSituation) => {
    const { index = createIndex(), file = original, choice = folderChoice } = createSituation();
    const source = await storeArchive(file, index);
    expect(await readIndexedKeys(source, choice, signal)).toBeNull();
    expect(await readSelectedSnapshotData(source, choice, signal)).toEqual(await readWholeArchive(choice));
    expect(source.recheckedIds).toEqual([]);
  });

  it.each([
    ["keys", { keys: 1 }],
    ["bytes", { bytes: 10 }],
  ])("for too many %s", async (_, limit) => {
    const usualLimits = { ...indexedKeyLimits };
    using _limits = defer(() => Object.assign(indexedKeyLimits, usualLimits));
    Object.assign(indexedKeyLimits, limit);
    expect(
      await readIndexedKeys(await storeArchive(original, createIndex()), folderChoice, signal),
    ).toBeNull();
  });
});

it.each([
  ["damaged", () => flipByte(original, -6)],
  ["cut", () => original.subarray(0, -4)],
])(
  "an archive that is %s after the selected keys gives no plan, and is checked again",
  async (_, createFile) => {
    const source = await storeArchive(createFile(), createIndex());
    await expect(readSelectedSnapshotData(source, folderChoice, signal)).rejects.toMatchObject({
      code: "archive_invalid",
    });
    expect(source.recheckedIds).toEqual([source.archive.id]);
  },
);
