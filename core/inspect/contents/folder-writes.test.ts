import * as fc from "fast-check";
import { expect, it } from "vitest";
import { type FolderState, findFolderWrites } from "./folder-writes.ts";

const keys = 1_000;
const steps = ["nothing", "same value", "same length", "other length"] as const;

function toStates(history: readonly (typeof steps)[number][]): FolderState[] {
  return history.map((_, at) => {
    const past = history.slice(0, at + 1);
    const totals = String(past.lastIndexOf("other length"));
    const indexes = past.filter((step) => step !== "nothing").length;
    // Every second change brings the first value back.
    const values = 1 + (past.filter((step) => step.endsWith("length")).length % 2);
    return { keys, totals, readSums: async () => ({ indexes, values }) };
  });
}

it("finds exactly the changes that the totals of a large folder don't show", async () => {
  await fc.assert(
    fc.property(fc.array(fc.constantFrom(...steps), { maxLength: 60, size: "max" }), async (history) => {
      const written = new Set([...history.keys()].filter((at) => at > 0 && history[at] === "same length"));
      expect(await findFolderWrites(toStates(history))).toEqual({ written, unchecked: 0 });
    }),
  );
});

it("reads twelve of a thousand snapshots to find one write", async () => {
  const history = Array.from({ length: 1_000 }, (_, at) => (at === 123 ? "same length" : "nothing"));
  expect(await findFolderWrites(toStates(history), 12 * keys)).toEqual({
    written: new Set([123]),
    unchecked: 0,
  });
});

it("finds the newest writes first, and counts the snapshots beyond its limit", async () => {
  const { written, unchecked } = await findFolderWrites(toStates(Array(100).fill("same length")), 12 * keys);
  expect(written).toContain(99);
  expect(unchecked).toBeGreaterThan(80);
  expect(written.size + unchecked).toBe(99);
});
