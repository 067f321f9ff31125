import * as fc from "fast-check";
import { expect, it } from "vitest";
import { mergePagesNewestFirst } from "./merge-pages.ts";

const pageSize = 3;

function pageOf(ids: readonly string[], cursor: string) {
  const left = ids.filter((id) => id < cursor);
  const rows = left.slice(0, pageSize).map((id) => ({ id }));
  return { rows, nextCursor: left.length > pageSize ? (rows.at(-1)?.id ?? null) : null };
}

it("paging through two merged lists shows every row once, newest first", async () => {
  await fc.assert(
    fc.property(fc.array(fc.boolean(), { maxLength: 30, size: "max" }), (isFull) => {
      const ids = isFull.map((_, index) => String(98 - index));
      const lists = [true, false].map((kind) => ids.filter((_, index) => isFull[index] === kind));
      const readFrom = (cursor: string): string[] => {
        const pages = lists.map((list) => pageOf(list, cursor));
        const { rows, nextCursor } = mergePagesNewestFirst(pages, ({ id }) => id.charAt(0));
        return [...rows.map(({ id }) => id), ...(nextCursor === null ? [] : readFrom(nextCursor))];
      };
      expect(readFrom("99")).toEqual(ids);
    }),
  );
});
