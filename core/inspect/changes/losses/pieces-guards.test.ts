import { expect, it } from "vitest";
import { dayMs, hourMs } from "#core/kernel/durations.ts";
import { toFolder } from "./missing-parts.ts";
import { followPieces, type Piece } from "./pieces.ts";
import { toLosses } from "./to-losses.ts";

const nowMs = 1e12;
const now = { clusterId: "c-1", datacenter: "dc1", nowMs, watchedFolders: [], removalId: "m-1" };

function piece(count: number, more: Partial<Piece> = {}): Piece {
  return {
    ...{ kind: "kv", place: toFolder("a/b/"), count, weight: count, of: 999, names: [], selections: [] },
    ...{ snapshot: { snapshotId: "s-2", takenAt: "2" }, afterId: "s-2", lastIndex: 20, modifyIndex: 5 },
    ...{ missingIn: null, removalId: null, seenAtMs: nowMs - hourMs, seenWeight: count, isIntended: false },
    ...more,
  };
}
const intended = { isIntended: true };
const old = { seenAtMs: nowMs - dayMs };

it.each<[string, Piece, Piece, boolean]>([
  ["nothing else went after the mark", piece(50, intended), piece(59), false],
  ["ten more keys went after the mark", piece(50, intended), piece(60), true],
  ["the mark is for another folder", piece(50, { ...intended, place: toFolder("a/c/") }), piece(50), true],
  ["the mark is for an earlier snapshot", piece(50, { ...intended, afterId: "s-1" }), piece(50), true],
  [
    "the mark was set before the removal was raised",
    piece(50, intended),
    piece(50, { removalId: "m-1" }),
    true,
  ],
  ["it is a day old", piece(50, old), piece(50), false],
  ["it is a day old and has grown", piece(50, old), piece(60), true],
  ["it is a day old and its removal is open", piece(50, old), piece(50, { removalId: "m-1" }), true],
])("shows the right losses if %s", (_, before, found, isShown) => {
  expect(toLosses(followPieces([before], [found], nowMs), now)).toHaveLength(isShown ? 1 : 0);
});

it.each([
  [10, ["s-1"]],
  [11, ["s-1", "s-2"]],
])("restores keys from an older snapshot only if it has their last values: index %i", (modifyIndex, ids) => {
  const older = piece(30, { snapshot: { snapshotId: "s-1", takenAt: "1" }, afterId: "s-1", lastIndex: 10 });
  const losses = toLosses([older, piece(20, { modifyIndex })], now);
  expect(losses.map(({ loss }) => loss.snapshot.snapshotId)).toEqual(ids);
});
