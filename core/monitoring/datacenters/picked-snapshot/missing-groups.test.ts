import { expect, it } from "vitest";
import { hourMs } from "#core/kernel/time/durations.ts";
import { buildMissingGroups, createRecurringPartPredicate } from "./missing-groups.ts";

const nowMs = Date.parse("2026-07-23T12:00:00Z");
const ago = (hours: number) => new Date(nowMs - hours * hourMs).toISOString();
const folder = (text: string) => ({ keyId: text, text, isUtf8: true, isFolder: true });
const part = (text: string, count: number, lossId: string | null = null) => ({
  kind: "kv" as const,
  place: folder(text),
  count,
  of: count,
  names: [],
  lossId,
  selections: [{ prefix: text, onlyMissing: true as const, lossId: lossId ?? undefined }],
});
const history = [1, 2, 3, 4].map((hours) => ({
  takenAt: ago(hours),
  kinds: [],
  removedFrom: ["nomad/jobs/", "ci/runs/", "web/sessions/"].map((text) => ({
    ...folder(text),
    added: 0,
    changed: 0,
    removed: 3,
  })),
}));

it("doesn't suggest a full restore for the node of a removed server", () => {
  const node = { ...part("", 1), kind: "node" as const, place: null, names: ["s3"], selections: [] };
  const [group] = buildMissingGroups({ parts: [node] }, () => false);
  expect(group?.note).toContain("a removed server needs no restore");
});

it("routine removals are one group at the end, without losses and unusual removals", () => {
  const parts = [
    part("nomad/jobs/", 12),
    part("ci/runs/", 9),
    part("old/flags/", 2),
    part("web/sessions/", 500),
    part("ci/runs/7/", 1, "loss"),
  ];
  const groups = buildMissingGroups({ parts }, createRecurringPartPredicate(history, ago(5), nowMs, []));
  expect(groups.map(({ count, isPreselected }) => [count, isPreselected])).toEqual([
    [1, true],
    [500, false],
    [2, false],
    [21, false],
  ]);
  expect(groups.at(-1)).toMatchObject({
    id: "missing:routine",
    names: ["nomad/jobs/", "ci/runs/"],
    nameCount: 2,
  });
});

it("a deletion that was marked as intended has its own group", () => {
  const parts = [part("nomad/jobs/", 12), part("ci/runs/", 9)];
  const isRecurring = createRecurringPartPredicate(history, ago(5), nowMs, [part("nomad/jobs/", 12, "loss")]);
  expect(buildMissingGroups({ parts }, isRecurring).map(({ count }) => count)).toEqual([12, 9]);
});

it.each([
  [undefined, [true, false]],
  ["second", [false, true]],
  ["changed:s-1", [false, false]],
])("of two losses, the picked row %s preselects %j", (rowId, expected) => {
  const parts = [part("shop/", 12, "first"), part("old/", 2, "second")];
  expect(buildMissingGroups({ parts }, () => false, rowId).map(({ isPreselected }) => isPreselected)).toEqual(
    expected,
  );
});
