import * as fc from "fast-check";
import { expect, it } from "vitest";
import { splitSpans, type TimeSpan } from "./time-spans.ts";

const moments = Array.from({ length: 40 }, (_, ms) => ms);
const spanLists = fc.array(fc.record({ fromMs: fc.nat(39), untilMs: fc.nat(39) }), { maxLength: 6 });
const contains = (spans: readonly TimeSpan[], ms: number) =>
  spans.some(({ fromMs, untilMs }) => fromMs <= ms && ms < untilMs);

it("each moment is inside or outside, whatever the order and overlap of the spans", async () => {
  await fc.assert(
    fc.property(spanLists, spanLists, (spans, covers) => {
      const { inside, outside } = splitSpans(spans, covers);
      for (const ms of moments) {
        expect(contains(inside, ms)).toBe(contains(spans, ms) && contains(covers, ms));
        expect(contains(outside, ms)).toBe(contains(spans, ms) && !contains(covers, ms));
      }
    }),
  );
});
