import { describe, expect, it } from "vitest";
import type { ConsulPrimary } from "#core/engine/consul/index.ts";
import { kvsEntry, type TestRecord } from "#testing/data/archive-writer.ts";
import {
  aclToken,
  agentNode,
  externalNode,
  key,
  service,
  session,
  sideOf,
} from "#testing/data/verdict-sides.ts";
import {
  compareRestoreSides,
  type RestoreComparisonOptions,
  type RestoreComparisonSides,
} from "./compare.ts";
import { describeRestoreProof } from "./proof-text.ts";

const restored = key("a", "restored", 10);
const previous = key("a", "previous", 15);
const added = (index: number) => key("b", "added", index);
const primary: ConsulPrimary = { datacenter: "dc1", acls: "tokens", isReplicating: true };

function compare(
  found: TestRecord[],
  sides: Partial<RestoreComparisonSides> = {},
  options: Partial<RestoreComparisonOptions> = {},
) {
  const usual = { sent: sideOf([restored]), before: sideOf([previous]), liveIndex: 20, sentIndex: 10 };
  return compareRestoreSides(
    sideOf(found).open,
    { ...usual, isAnswered: false, ...sides },
    { endsBeforeMs: 1_000, primary: null, signal: new AbortController().signal, inProcess: true, ...options },
  );
}

describe("the result of a restore, if a key that isn't in the snapshot", () => {
  it.each([
    ["is newer than the target was", 21, 20, 10, false, "snapshot"],
    ["may be left from the target", 20, 20, 10, true, "neither"],
    ["is newer than a snapshot that is ahead of the target", 31, 20, 30, false, "snapshot"],
    ["is only newer than the target, not than the snapshot", 30, 20, 30, true, "neither"],
    ["is newer than the target, and the snapshot's index is unknown", 21, 20, null, false, "snapshot"],
    [
      "is newer than the snapshot, and a 200 proves that the target's data is gone",
      11,
      null,
      10,
      true,
      "snapshot",
    ],
    ["isn't newer than the snapshot, despite a 200", 10, null, 10, true, "neither"],
    ["may be left from a target with an unknown index, without a 200", 11, null, 10, false, "neither"],
    ["can't be dated, because both indexes are unknown", 11, null, null, true, "neither"],
  ])("%s", async (_, index, liveIndex, sentIndex, isAnswered, verdict) => {
    const sides = { before: null, liveIndex, sentIndex, isAnswered };
    expect(await compare([restored, added(index)], sides)).toMatchObject({ verdict, safety: null });
  });
});

describe("the safety snapshot", () => {
  const same = { before: sideOf([restored]) };
  it.each<[string, TestRecord[], Partial<RestoreComparisonSides>, string]>([
    ["is ignored after a 200 and a match", [restored], { ...same, isAnswered: true }, "snapshot"],
    ["prevents a success without a 200 if it has the same data", [restored], same, "both"],
    ["doesn't prevent it if it has other data", [restored], {}, "snapshot"],
    ["shows that nothing was replaced, despite a 200", [previous], { isAnswered: true }, "safety"],
    ["matches with a key that is newer than the target was", [previous, added(21)], {}, "safety"],
    [
      "doesn't match with an older key",
      [previous, added(20)],
      { sent: sideOf([key("c", "", 1)]) },
      "neither",
    ],
    ["is dated by the target's index alone", [previous, added(21)], { sentIndex: 30 }, "safety"],
  ])("%s", async (_, found, sides, verdict) => {
    expect((await compare(found, sides)).verdict).toBe(verdict);
  });

  it("has its own report", async () => {
    expect(await compare([previous])).toMatchObject({
      snapshot: { matches: false },
      safety: { matches: true },
    });
  });
});

describe("what changes automatically after a restore", () => {
  const clients = ["a", "b", "c"].flatMap((name) => [...agentNode(name, 5), service(name, 6)]);
  const agent = agentNode("agent", 5);
  const locked: TestRecord = {
    type: 2,
    value: { ...kvsEntry("lock", Buffer.from(""), 9), Session: "1" },
  };
  it.each<[string, TestRecord[], TestRecord[], TestRecord[], string]>([
    [
      "reaped nodes don't hide the restore of empty servers",
      [restored, ...clients],
      [],
      [restored],
      "snapshot",
    ],
    [
      "a service that is registered again doesn't hide the restore",
      [restored, ...agent],
      [previous, ...agent, service("agent", 16)],
      [restored, ...agent, service("agent", 21)],
      "snapshot",
    ],
    [
      "agents that join don't look like a restore",
      [...agent, service("agent", 6)],
      agentNode("server", 3),
      [...agentNode("server", 3), ...agentNode("agent", 21), service("agent", 22)],
      "safety",
    ],
    [
      "one service that has arrived is enough",
      [...clients, service("x", 7)],
      [],
      [service("x", 7)],
      "snapshot",
    ],
    ["a key may have ended with its session", [restored, locked], [previous], [restored], "snapshot"],
    ["other keys need a tombstone", [restored, key("lock", "", 9)], [previous], [restored], "neither"],
    [
      "a node without an agent isn't reaped",
      [restored, externalNode("db", 5)],
      [restored],
      [restored],
      "safety",
    ],
  ])("%s", async (_, sent, before, found, verdict) => {
    const sides = { sent: sideOf(sent), before: sideOf(before), liveIndex: before.length === 0 ? 2 : 20 };
    expect((await compare(found, sides)).verdict).toBe(verdict);
  });

  it.each<[string, TestRecord[], TestRecord[], string]>([
    ["excuses reaped nodes and new services", clients, [service("x", 21)], "snapshot"],
    ["doesn't excuse a service from before the restore", [], [service("x", 20)], "neither"],
    ["doesn't excuse a missing node without an agent", [externalNode("db", 5)], [], "neither"],
  ])("without a response and a safety snapshot %s", async (_, sent, found, verdict) => {
    const sides = { sent: sideOf([restored, ...sent]), before: null };
    expect((await compare([restored, ...found], sides)).verdict).toBe(verdict);
  });
});

describe("two archives that match equally well", () => {
  it.each<[string, TestRecord[], TestRecord[], TestRecord[], string]>([
    ["are both there if they have the same data", [restored], [restored], [restored, added(21)], "restored"],
    ["prove nothing if a key differs", [restored], [previous], [key("a", "newer", 21)], "unproven"],
    [
      "are both there if only ended sessions differ",
      [restored, session("1")],
      [restored, session("2")],
      [restored],
      "restored",
    ],
    [
      "prove nothing if the safety snapshot has a newer value",
      [restored],
      [key("a", "", 21)],
      [key("a", "newer", 22)],
      "unproven",
    ],
  ])("%s", async (_, sent, before, found, end) => {
    const comparison = await compare(found, { sent: sideOf(sent), before: sideOf(before) });
    const attempt = { datacenter: "dc1", consulStatus: null, cutBy: null, hasSafety: true };
    expect([comparison.verdict, describeRestoreProof(comparison, attempt).end]).toEqual(["both", end]);
  });

  it("may differ in what the primary datacenter replicates", async () => {
    const sides = { sent: sideOf([restored, aclToken]), before: sideOf([restored]) };
    expect((await compare([restored, added(21)], sides, { primary })).verdict).toBe("both");
  });
});

describe("the result of a restore, if a missing ACL token", () => {
  const expiring = (record: TestRecord) => sideOf([record, aclToken], 999);
  it.each<[string, TestRecord, Partial<RestoreComparisonSides>, Partial<RestoreComparisonOptions>, string]>([
    ["has expired", restored, { sent: expiring(restored), before: null }, {}, "snapshot"],
    [
      "is still valid",
      restored,
      { sent: expiring(restored), before: null },
      { endsBeforeMs: 999 },
      "neither",
    ],
    [
      "of the safety snapshot has expired",
      previous,
      { before: expiring(previous), sent: sideOf([restored, added(1)]) },
      {},
      "safety",
    ],
    [
      "belongs to the primary datacenter",
      restored,
      { sent: sideOf([restored, aclToken]), before: null },
      { primary },
      "snapshot",
    ],
  ])("%s", async (_, found, sides, options, verdict) => {
    expect((await compare([found], sides, options)).verdict).toBe(verdict);
  });
});

describe("a record without a tombstone that is missing now", () => {
  const old = key("old", "", 5);
  const answered = { isAnswered: true };
  it.each<[string, TestRecord[], TestRecord[], TestRecord[], Partial<RestoreComparisonSides>, string]>([
    ["doesn't hide that another record has arrived", [restored], [previous], [restored], {}, "snapshot"],
    [
      "doesn't hide a 200 after which previous keys are gone",
      [old],
      [previous, old],
      [old],
      answered,
      "snapshot",
    ],
    ["needs that 200, because tombstones expire", [old], [previous, old], [old], {}, "neither"],
    ["isn't excused by a 200 alone", [old], [old], [old], answered, "safety"],
    [
      "isn't excused if the previous data lacks records, too",
      [old],
      [old, aclToken],
      [old],
      answered,
      "neither",
    ],
    [
      "isn't excused without a safety snapshot",
      [restored],
      [],
      [restored],
      { ...answered, before: null },
      "neither",
    ],
    [
      "doesn't excuse a key without a tombstone",
      [restored, old],
      [previous],
      [restored],
      answered,
      "neither",
    ],
    ["doesn't excuse a previous value", [restored], [previous, old], [previous], answered, "neither"],
  ])("%s", async (_, sent, before, found, more, verdict) => {
    const sides = { sent: sideOf([...sent, aclToken]), before: sideOf(before), ...more };
    expect((await compare(found, sides)).verdict).toBe(verdict);
  });
});

it("an aborted comparison has no verdict", async () => {
  await expect(
    compare([restored], {}, { signal: AbortSignal.abort(new Error("stopped")) }),
  ).rejects.toThrow();
});
