import { expect, it } from "vitest";
import { hourMs } from "#core/kernel/time/durations.ts";
import { createRecurringChangeFilter, type SummaryAmounts } from "./amounts.ts";

function summary(hoursAgo: number, text: string, removed: number): SummaryAmounts {
  const counts = { added: 0, changed: 0, removed };
  const takenAt = new Date(1e12 - hoursAgo * hourMs).toISOString();
  if (text === "acl-role") return { takenAt, kinds: [{ kind: text, ...counts }], removedFrom: [] };
  const removedFrom = [{ keyId: text, text, isUtf8: true, isFolder: text.endsWith("/"), ...counts }];
  return { takenAt, kinds: [], removedFrom };
}
const thrice = (text: string, count: number) => [1, 2, 3].map((hours) => summary(hours, text, count));

it.each<[string, SummaryAmounts[], string, number]>([
  ["three deletions of half as many", thrice("a/b/c/", 10), "a/b/d/", 0],
  ["three deletions of less than half as many", thrice("a/b/", 9), "a/b/", 20],
  ["only twice", thrice("a/b/", 20).slice(1), "a/b/", 20],
  [
    "three deletions, one of them over a week ago",
    [1, 2, 169].map((hours) => summary(hours, "a/b/", 20)),
    "a/b/",
    20,
  ],
  ["only this deletion and later ones", [0, -1, -2].map((hours) => summary(hours, "a/b/", 20)), "a/b/", 20],
  ["frequent deletions in a neighbouring folder", thrice("vault/sys/", 900), "vault/logical/", 20],
  [
    "the deletions of three other builds",
    [1, 2, 3].map((at) => summary(at, `builds/${at}/`, 20)),
    "builds/4/",
    0,
  ],
  ["deletions in another top-level folder", thrice("a/", 20), "b/", 20],
  ["three deletions of the same record type", thrice("acl-role", 10), "acl-role", 0],
])("decides whether deleting 20 records is unusual, given %s", (_, history, text, count) => {
  expect(createRecurringChangeFilter(history).findUnusualRemovals(summary(0, text, 20)).count).toBe(count);
});
