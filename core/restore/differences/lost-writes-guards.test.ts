import * as fc from "fast-check";
import { expect, it } from "vitest";
import { compareHistories } from "#core/engine/archive/changes/index.ts";
import { differencesOf, replay, toHistory, type Write } from "#testing/data/raft-history.ts";
import { isPreselected } from "./focus.ts";
import { buildLostWriteRules } from "./lost-writes.ts";

const anyWrite: fc.Arbitrary<Write> = fc.record({
  kind: fc.constantFrom("kv", "kv", "config-entry", "acl-token"),
  name: fc.constantFrom("a", "b", "c", "d"),
  value: fc.option(fc.nat(3), { freq: 4 }),
});
const anyWrites = fc.array(anyWrite, { maxLength: 25, size: "max" });
const write =
  (kind: Write["kind"]) =>
  (name: string, value: number | null): Write => ({ kind, name, value });
const [key, entry, token] = [write("kv"), write("config-entry"), write("acl-token")];

async function contradictionsOf(earlier: Write[], later: Write[]): Promise<number> {
  return (await compareHistories(await toHistory(replay(earlier)), await toHistory(replay(later))))
    .contradictions;
}

async function judge(snapshotWrites: Write[], liveWrites: Write[], survivorIndex: number | null) {
  const [snapshot, live] = [replay(snapshotWrites), replay(liveWrites)];
  const focus = await buildLostWriteRules(await toHistory(snapshot), await toHistory(live), survivorIndex);
  return differencesOf(snapshot, live).map((difference) => ({
    ...difference,
    focus,
    fate: focus.classifyDifference(difference.line),
    isSelected: isPreselected(difference.line, undefined, focus),
  }));
}

it("a history that only moves forward gives no proof", async () => {
  await fc.assert(
    fc.property(anyWrites, anyWrites, async (first, more) => {
      expect(await contradictionsOf(first, [...first, ...more])).toBe(0);
    }),
  );
});

it("after any fork, old versions are preselected, and nothing that was written since", async () => {
  const story = fc.record({
    history: anyWrites,
    hotfixes: anyWrites,
    forkAt: fc.nat(),
    snapshotAt: fc.nat(),
    repeats: fc.array(fc.boolean()),
    isForkKnown: fc.boolean(),
  });
  await fc.assert(
    fc.property(story, async ({ history, hotfixes, forkAt, snapshotAt, repeats, isForkKnown }) => {
      const fork = forkAt % (history.length + 1);
      const saved = history.slice(0, history.length - (snapshotAt % 4));
      // A job repeats some lost writes, with the same values at the same indexes.
      const later = hotfixes.map((hotfix, at) => (repeats[at] && history[fork + at]) || hotfix);
      const live = [...history.slice(0, fork), ...later];
      const shared = Math.min(fork, saved.length);
      for (const { old, now, line, fate, isSelected } of await judge(
        saved,
        live,
        isForkKnown ? fork : null,
      )) {
        const isLost = now === undefined ? (old?.created ?? 0) > shared : now.modified <= shared;
        expect(isSelected).toBe(isForkKnown && isLost && old !== undefined && line.kind !== "acl-token");
        if (isLost) expect(fate).toBeOneOf(["lost", "unsure"]);
        else expect(fate).not.toBe("lost");
      }
    }),
    { numRuns: 300 },
  );
});

const idle = key("absent", null);

it.each<[string, Write[], Write[], boolean]>([
  ["an old value", [key("a", 1), key("a", 2)], [key("a", 1), idle], true],
  ["a deleted key that is back", [key("a", 1), key("a", null)], [key("a", 1), idle, key("a", 2)], true],
  ["a table that lacks its last write", [token("a", 1), token("b", 1)], [token("a", 1), idle], true],
  ["a lost key, which looks like a deletion", [idle, key("a", 1)], [idle, idle], false],
  ["an entry in another letter case", [entry("web", 1)], [entry("web", 1), entry("Web", 2)], false],
  [
    "an entry with an older value",
    [entry("web", 1), entry("web", 2)],
    [entry("web", 1), idle, entry("db", 1)],
    true,
  ],
  ["a lower index of the entries' table", [entry("web", 1), entry("db", 1)], [entry("web", 1), idle], true],
  [
    "an entry that only the earlier leader had dropped",
    [idle, entry("web", 1)],
    [entry("db", 1), entry("web", 1)],
    false,
  ],
  [
    "a write that only the earlier leader had dropped",
    [entry("web", 1), idle],
    [entry("web", 1), entry("web", 2)],
    false,
  ],
  [
    "a repaired entry with another CreateIndex",
    [idle, entry("web", 2)],
    [entry("web", 1), entry("web", 2)],
    false,
  ],
  [
    "an entry without a name",
    [idle, entry("a/", 1), entry("db", 1)],
    [entry("a/", 1), idle, entry("db", 1)],
    false,
  ],
  ["a token without a name", [idle, token("", 1), token("b", 1)], [token("", 1), idle, token("b", 1)], false],
  ["a token that got its name later", [token("", 1)], [token("a", 1), token("a", 1)], false],
])("judges %s", async (_, earlier, later, isProof) => {
  expect((await contradictionsOf(earlier, later)) > 0).toBe(isProof);
});

it("a record without an index proves nothing", async () => {
  const [withIndex, without] = [replay([key("a", 1)]), replay([key("a", 1)])];
  for (const record of without.records.values()) Object.assign(record, { created: 0, modified: 0 });
  expect(await compareHistories(await toHistory(without), await toHistory(withIndex))).toEqual({
    contradictions: 0,
    highestFork: 1,
  });
});

it("a surviving server's index isn't used as the fork if the records contradict it", async () => {
  const [saved, live] = [
    [key("a", 1), idle, key("a", 2)],
    [key("a", 1), key("a", 3), idle],
  ];
  expect(await judge(saved, live, 3)).toMatchObject([{ fate: "unsure", isSelected: false }]);
});

it("what is simply newer is left out, but an absent config entry may have been dropped", async () => {
  const saved = [key("a", 1), key("b", 1), entry("web", 1)];
  const live = [...saved, key("a", 2), key("b", null), entry("web", null), key("c", 1)];
  expect((await judge(saved, live, 5)).map(({ fate }) => fate)).toEqual([
    "newer",
    "newer",
    "unsure",
    "newer",
  ]);
});

it("a lock's key and an entry that would lose items stay unselected", async () => {
  const { line, focus, isSelected } =
    (await judge([idle, key("a", 1)], [idle], 1))[0] ?? expect.unreachable();
  expect(isSelected).toBe(true);
  expect(
    isPreselected({ ...line, before: line.before && { ...line.before, lockIndex: 1 } }, undefined, focus),
  ).toBe(false);
  expect(isPreselected(line, { identityNow: null, deletesItems: true }, focus)).toBe(false);
});

it("the snapshot of an accident has nothing preselected, because its writes can be an application's defaults", async () => {
  const [lost] = await judge([key("a", 1), key("a", 2)], [key("a", 1)], 1);
  const { line, focus, isSelected } = lost ?? expect.unreachable();
  expect([isSelected, isPreselected(line, undefined, { ...focus, showsAccident: true })]).toEqual([
    true,
    false,
  ]);
});

it("a file from before the index fell brings back old values, and only later writes are hotfixes", async () => {
  const old = [idle, idle, idle, key("a", 1), key("b", 1)];
  const [snapshot, live] = [replay([key("a", 2), key("b", 2)]), replay([...old, key("b", 3)])];
  const abandoned = await toHistory(replay(old));
  const { classifyDifference } = await buildLostWriteRules(
    await toHistory(snapshot),
    await toHistory(live),
    null,
    abandoned,
  );
  expect(differencesOf(snapshot, live).map(({ line }) => classifyDifference(line))).toEqual([
    "unsure",
    "rewritten",
  ]);
});

it.each<[string, Write[], string]>([
  ["a deploy after the fall", [key("a", 1), idle, key("new", 1)], "newer"],
  ["a write before the fall was seen", [key("a", 1), key("new", 1)], "unsure"],
  ["a file that was restored after the fall", [key("a", 1), idle, key("new", 1), key("b", 1)], "unsure"],
])("judges a key that the snapshot lacks, after %s", async (_, writes, fate) => {
  const saved = [key("a", 1), idle, key("new", 1), key("b", 1), key("new", null), key("a", 2)];
  const [snapshot, live] = [replay(saved), replay(writes)];
  const rules = await buildLostWriteRules(
    await toHistory(snapshot),
    await toHistory(live),
    null,
    null,
    [],
    2,
  );
  const { line } = differencesOf(snapshot, live).find(({ old }) => !old) ?? expect.unreachable();
  expect(rules.classifyDifference(line)).toBe(fate);
});

it.each([
  ["nothing", [], "rewritten"],
  ["this version", [0], "unsure"],
  ["an earlier version", [-1], "rewritten"],
  ["a version whose index is unknown", [null], "unsure"],
])("knows whether a later write is a hotfix if Snapkeep has restored %s", async (_, offsets, fate) => {
  const snapshot = replay([key("a", 1), key("a", 2)]);
  const live = replay([key("a", 1), idle, key("a", null), key("a", 1)]);
  const { line } = differencesOf(snapshot, live)[0] ?? expect.unreachable();
  const ownWrites = offsets.map((offset) => ({
    kind: "kv" as const,
    id: line.id,
    index: offset === null ? 0 : (line.after?.modifyIndex ?? 0) + offset,
  }));
  const rules = await buildLostWriteRules(
    await toHistory(snapshot),
    await toHistory(live),
    null,
    null,
    ownWrites,
  );
  expect(rules.classifyDifference(line)).toBe(fate);
});
