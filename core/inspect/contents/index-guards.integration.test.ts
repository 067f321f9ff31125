import { writeFileSync } from "node:fs";
import path from "node:path";
import { Readable } from "node:stream";
import { expect, it } from "vitest";
import type { IndexedKvEntry } from "#core/engine/archive/contents-index/index.ts";
import { verifySnapshotArchive } from "#core/engine/archive/index.ts";
import { createLocalStore } from "#core/engine/storage/local/index.ts";
import { kvsEntry, type TestRecord, writeArchive, writeState } from "#testing/data/archive-writer.ts";
import { folderWith } from "#testing/fixtures/folder-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import {
  openOrCreateContentsIndex,
  openStoredContentsIndex,
  readArchivedRecord,
  readArchivedValue,
} from "./archive-contents.ts";

const fingerprintKey = "ab".repeat(32);
const key = (name: string): TestRecord => ({ type: 2, value: kvsEntry(name, Buffer.from("v"), 9) });
const node: TestRecord = { type: 0, value: { Node: "a" } };

/** Stores an archive with one record, and an index entry that expects the key `a` there. */
async function storeRecord(record: TestRecord) {
  const content = writeArchive({ records: [record] });
  const folder = folderWith({ "s-1.snap": content });
  const { digests } = await verifySnapshotArchive(Readable.from([content]));
  const offset = writeState({ records: [] }).length;
  const bytes = writeState({ records: [record] }).length - offset;
  return {
    archive: { id: "s-1", store: createLocalStore(folder), stateSha256: digests.stateSha256 ?? "" },
    entry: { keyId: Buffer.from("a").toString("base64url"), offset, bytes } as IndexedKvEntry,
    damage: () => writeFileSync(path.join(folder, "s-1.snap"), content.subarray(0, -4)),
  };
}

it.each<[string, RegExp, TestRecord, Partial<IndexedKvEntry>]>([
  ["its key", /^ok$/, key("a"), {}],
  ["another key", /another key was expected/, key("b"), {}],
  ["a node", /another key was expected/, node, {}],
  ["a part of its key", /^archive_invalid/, key("a"), { bytes: 5 }],
  ["more than any record", /^too_large/, key("a"), { bytes: 65 * 1024 * 1024 }],
])("reading a value whose entry points to %s says %s", async (_, result, record, change) => {
  const { archive, entry } = await storeRecord(record);
  expect(await refusal(readArchivedValue(archive, { ...entry, ...change }))).toMatch(result);
});

it.each([
  ["a node", /^ok$/, node],
  ["a key", /names a key/, key("a")],
])("reading a node whose entry points to %s says %s", async (_, result, record) => {
  const { archive, entry } = await storeRecord(record);
  expect(await refusal(readArchivedRecord(archive, entry))).toMatch(result);
});

it("a stored index only counts for its own archive", async () => {
  const { archive } = await storeRecord(key("a"));
  await openOrCreateContentsIndex(archive, fingerprintKey);
  await expect(openStoredContentsIndex({ ...archive, stateSha256: "cd".repeat(32) })).rejects.toThrow();
});

it("a damaged archive doesn't replace an outdated index", async () => {
  const { archive, damage } = await storeRecord(key("a"));
  await openOrCreateContentsIndex(archive, fingerprintKey);
  damage();
  expect(await refusal(openOrCreateContentsIndex(archive, fingerprintKey, { isOutdated: true }))).toMatch(
    /^archive_invalid/,
  );
  expect(await openStoredContentsIndex(archive)).not.toBeNull();
});
