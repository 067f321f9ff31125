import { expect, it } from "vitest";
import { textOf } from "./phrase.ts";
import { changeRow, partialRestoreRow } from "./timeline-rows.ts";

function titleOf(...names: string[]): string {
  const counts = { added: 0, changed: 0, removed: 1 };
  const keyPaths = names.map((text) => ({ keyId: "", text, isUtf8: true, isFolder: false, ...counts }));
  const count = names.length;
  const between = { id: "s-2", takenAt: "2026-07-23T02:32:00Z", beforeId: "s-1", href: null };
  const lost = { keyPaths, kinds: [{ kind: "kv" as const, count }], count, leads: false };
  return textOf(changeRow("removed", lost, between).title);
}

it("names the folder of removed keys if they have one in common, otherwise the first keys", () => {
  expect(titleOf("a/b/c/1", "a/b/2", "a/b/3")).toBe("3 keys removed from a/b/");
  expect(titleOf("a/1", "b/2", "c")).toBe("3 keys removed: a/1, b/2 and 1 more");
});

it("doesn't name a selected record as restored, because the plan may have skipped it", () => {
  const entry = { kind: "config-entry", identity: "service-defaults/web", onlyMissing: true };
  const { title } = partialRestoreRow({
    id: "v-1",
    state: "applied",
    appliedAt: new Date(0),
    byName: "ada",
    reason: "",
    selectionJson: JSON.stringify([{ prefix: "web/" }, entry]),
    countsJson: JSON.stringify({ create: 3, applied: 3 }),
  });
  expect(textOf(title)).toMatch(/^ada restored 3 records from the selection web\/\*.*service-defaults\/web$/);
});
