import { expect, it } from "vitest";
import { openContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import { dayMs, minuteMs } from "#core/kernel/time/durations.ts";
import { createTestIndexSource, createTestKvRecord, makeIndex } from "#testing/data/contents-index.ts";
import { type HistorySnapshot, readKeyHistory } from "./key-history.ts";

type Open = HistorySnapshot["open"];

function having(...keys: string[]): Open {
  const index = openContentsIndex(
    createTestIndexSource(makeIndex(keys.map((key) => createTestKvRecord(key)))),
    {},
  );
  return () => index;
}
const [withLost, one, two] = [having("a/1", "a/2", "a/lost"), having("a/1"), having("a/1", "a/2")];
const changing = (length: number): Open[] => Array.from({ length }, (_, at) => (at % 2 === 0 ? one : two));
const history = (name: string, opens: Open[], everyMs = minuteMs) =>
  readKeyHistory(
    name,
    opens.map((open, at) => ({ id: `s-${at}`, takenAt: new Date(at * everyMs), open })),
  );

it("says from when on snapshots weren't searched, and how many steps it left out", async () => {
  expect(await history("a/lost", [withLost, ...changing(2_000)])).toMatchObject({
    last: null,
    unsearchedUntil: new Date(0).toISOString(),
  });
  expect(await history("a/2", changing(204))).toMatchObject({ olderSteps: 3, unsearchedUntil: null });
});

it.each([
  ["50 changes", changing(50), minuteMs, { missing: { keys: 1 }, isMissingWhole: true }],
  ["52 changes", changing(52), minuteMs, { missing: null, isMissingWhole: false }],
  ["31 days", [two, two], 31 * dayMs, { missing: null, isMissingWhole: false }],
])(
  "finds a key that a folder lost %s ago, or says that it didn't look",
  async (_, later, everyMs, expected) => {
    expect(await history("a/", [withLost, ...later], everyMs)).toMatchObject(expected);
  },
);

it("doesn't claim that an unreadable latest snapshot has the key", async () => {
  expect(await history("a/1", [one, async () => null])).toMatchObject({
    last: { isNewest: false },
    unread: 1,
  });
});

const olderFormat = { computeValueFingerprint: undefined };

it.each([
  ["the key", "a/0", 1],
  ["a small folder", "a/", 3],
  ["a large folder", "a/", 600],
])(
  "the history of %s only leaves out a write if both indexes show that it changed nothing",
  async (_, name, count) => {
    const versions = [
      { value: "30s", options: olderFormat },
      { value: "30s", options: olderFormat },
      { value: "30s" },
      { value: "30s" },
      { value: "1ms" },
      { value: "30s" },
      { value: "30s", flags: 1n },
      { value: "30s", flags: 1n },
    ];
    const opens = versions.map(({ value, flags = 0n, options }, at): Open => {
      const written = { value: Buffer.from(value), flags, createIndex: 10 + at, modifyIndex: 10 + at };
      const records = Array.from({ length: count }, (_, key) => createTestKvRecord(`a/${key}`, written));
      return () => openContentsIndex(createTestIndexSource(makeIndex(records, options)));
    });
    const { steps } = await history(name, opens);
    expect(steps.map(({ snapshotId }) => snapshotId)).toEqual(["s-6", "s-5", "s-4", "s-2", "s-1", "s-0"]);
  },
);
