import { describe, expect, it } from "vitest";
import type { ConsulPrimary } from "#core/engine/consul/index.ts";
import type { TestRecord } from "#testing/data/archive-writer.ts";
import { aclToken, key, session, sideOf } from "#testing/data/verdict-sides.ts";
import {
  compareRestoreSides,
  type RestoreComparisonOptions,
  type RestoreComparisonSides,
} from "./compare.ts";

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

describe("two archives that match equally well", () => {
  it.each<[string, TestRecord[], TestRecord[], TestRecord[], string]>([
    ["are both there if they have the same data", [restored], [restored], [restored, added(21)], "both"],
    ["prove nothing if a key differs", [restored], [previous], [key("a", "newer", 21)], "neither"],
    [
      "prove nothing if a session differs",
      [restored, session("1")],
      [restored, session("2")],
      [restored],
      "neither",
    ],
    [
      "prove nothing if the safety snapshot has a newer value",
      [restored],
      [key("a", "", 21)],
      [key("a", "newer", 22)],
      "neither",
    ],
  ])("%s", async (_, sent, before, found, verdict) => {
    expect((await compare(found, { sent: sideOf(sent), before: sideOf(before) })).verdict).toBe(verdict);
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

it("an aborted comparison has no verdict", async () => {
  await expect(
    compare([restored], {}, { signal: AbortSignal.abort(new Error("stopped")) }),
  ).rejects.toThrow();
});
