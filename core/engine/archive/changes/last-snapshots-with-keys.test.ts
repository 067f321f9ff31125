import * as fc from "fast-check";
import { expect, it } from "vitest";
import {
  createTestIndexSource,
  createTestKvRecord,
  makeIndex,
  testFacts,
} from "#testing/data/contents-index.ts";
import { type ContentsIndex, openContentsIndex } from "../contents-index/open.ts";
import { findLastSnapshotsWithKeys } from "./last-snapshots-with-keys.ts";
import { summarizeChanges } from "./summarize.ts";

/** Names of keys, and when each was written last. */
type State = Record<string, number>;

function open(state: State, lastIndex: number): Promise<ContentsIndex> {
  const names = Object.keys(state).sort((a, b) => Buffer.compare(Buffer.from(a), Buffer.from(b)));
  const records = names.map((name) => createTestKvRecord(name, { modifyIndex: state[name] ?? 0 }));
  return openContentsIndex(createTestIndexSource(makeIndex(records, { facts: { ...testFacts, lastIndex } })));
}

/** Finds the keys missing in the last snapshot, using the positions in the summaries. */
async function missingIn(states: readonly State[]) {
  const indexes = await Promise.all(states.map((state, at) => open(state, at)));
  const latest = indexes.at(-1);
  if (latest === undefined) throw new Error("there is one");
  const earlier = [];
  for (const [at, index] of indexes.slice(0, -1).entries()) {
    const { removedFrom } = await summarizeChanges(index, indexes[at + 1] ?? latest);
    const keyPaths = removedFrom.map(({ keyId, text, isUtf8, isFolder }) => ({
      keyId,
      text,
      isUtf8,
      isFolder,
    }));
    earlier.unshift({ source: at, keyPaths, open: async () => index });
  }
  return findLastSnapshotsWithKeys(latest, earlier);
}

const name = fc
  .array(fc.constantFrom("a", "b", "ü", "0"), { minLength: 1, maxLength: 4 })
  .map((parts) => parts.join("/"));

it("counts every key that any snapshot had and the latest lacks, once", async () => {
  const states = fc.array(fc.uniqueArray(name, { maxLength: 40 }), { minLength: 2, maxLength: 5 });
  await fc.assert(
    fc.property(states, async (all) => {
      const { keyPaths, isWhole } = await missingIn(
        all.map((names, at) => Object.fromEntries(names.map((one) => [one, at]))),
      );
      const latest = new Set(all.at(-1));
      const gone = new Set(all.flat().filter((one) => !latest.has(one)));
      expect(keyPaths.reduce((sum, { keys }) => sum + keys, 0)).toBe(gone.size);
      expect(isWhole).toBe(true);
    }),
    { numRuns: 80 },
  );
});

const folder = (count: number, writtenAt = 0): State =>
  Object.fromEntries(Array.from({ length: count }, (_, at) => [`locks/${at}`, writtenAt]));

it("counts the removed keys of a folder, and finds the snapshot with all of them", async () => {
  const { keyPaths } = await missingIn([
    { ...folder(15), other: 0 },
    { ...folder(10), other: 0 },
    { other: 0 },
  ]);
  expect(keyPaths).toMatchObject([{ text: "locks/", keys: 15, of: 15, source: 0 }]);
});

it("reports a few missing keys by their folder, and a single key by its name", async () => {
  const few = { "few/1": 0, "few/2": 0, "few/3": 0, "one/1": 0, "one/2": 0, other: 0 };
  const { keyPaths } = await missingIn([few, { "few/3": 0, "one/2": 0, other: 0 }]);
  expect(keyPaths.map(({ text, keys, of }) => [text, keys, of])).toEqual([
    ["few/", 2, 3],
    ["one/1", 1, 1],
  ]);
});

it("lists a removed folder once, with all its subfolders", async () => {
  const gateway = {
    "pay/gw/url": 0,
    "pay/gw/eu/id": 0,
    "pay/gw/eu/key": 0,
    "pay/gw/us/id": 0,
    "pay/gw/us/key": 0,
  };
  const kept = { "pay/other": 0 };
  const { keyPaths } = await missingIn([{ ...gateway, ...kept }, kept]);
  expect(keyPaths.map(({ text, keys, of }) => [text, keys, of])).toEqual([["pay/gw/", 5, 5]]);
  const alone = await missingIn([{ ...gateway, other: 0 }, { other: 0 }]);
  expect(alone.keyPaths.map(({ text }) => text)).toEqual(["pay/gw/"]);
});

it("keeps steps apart when keys were written between them: the older snapshot has other values", async () => {
  const { keyPaths } = await missingIn([
    { ...folder(15), other: 0 },
    { ...folder(10, 1), other: 0 },
    { other: 0 },
  ]);
  expect(keyPaths.map(({ keys, of, source }) => [keys, of, source])).toEqual([
    [10, 10, 1],
    [5, 15, 0],
  ]);
});

it("treats a single key separately, and reports an unreadable snapshot", async () => {
  const [latest, before] = [await open({ ab: 0 }, 1), await open({ a: 0, ab: 0 }, 0)];
  const keyPath = { keyId: Buffer.from("a").toString("base64url"), text: "a", isUtf8: true, isFolder: false };
  const found = await findLastSnapshotsWithKeys(latest, [
    { source: "unread", keyPaths: [keyPath], open: async () => null },
    { source: "read", keyPaths: [keyPath], open: async () => before },
  ]);
  expect(found).toMatchObject({ isWhole: false, keyPaths: [{ text: "a", keys: 1, of: 1, source: "read" }] });
});

it("a long key in the index of an earlier version is only missing if its shortened name is gone", async () => {
  const [kept = "", ...deleted] = ["a", "b", "c"].map((end) => `${"d/".repeat(60_000)}${end}`);
  const records = [kept, ...deleted].map((key) => createTestKvRecord(key));
  const before = await openContentsIndex(createTestIndexSource(makeIndex(records, { keepsLongKeys: true })));
  const latest = await open({ [kept]: 10 }, 1);
  const { removedFrom: keyPaths } = await summarizeChanges(before, latest);
  expect(keyPaths.reduce((sum, { removed }) => sum + removed, 0)).toBe(2);
  const found = await findLastSnapshotsWithKeys(latest, [{ source: 0, keyPaths, open: async () => before }]);
  expect(found.keyPaths.map(({ keys }) => keys)).toEqual([2]);
});
