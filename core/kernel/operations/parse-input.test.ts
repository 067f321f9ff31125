import { expect, it } from "vitest";
import { z } from "zod";
import { parseInput } from "./parse-input.ts";

it.each<[z.ZodType, unknown, string]>([
  [z.string(), undefined, '"a" is required.'],
  [z.number(), "hunter2", '"a" must be a number.'],
  [z.number().int(), 1.5, '"a" must be a whole number.'],
  [z.number().max(9_999), 10_000, '"a" must be at most 9999.'],
  [z.number().min(1), 0, '"a" must be at least 1.'],
  [z.string().min(1), "", `"a" can't be empty.`],
  [z.string().max(3), "hunter2", '"a" must have at most 3 characters.'],
  [z.array(z.number()).max(1), [1, 2], '"a" must have at most 1 entry.'],
  [z.enum(["consistent", "stale"]), "hunter2", '"a" must be consistent or stale.'],
  [z.iso.date(), "1.2.2026", '"a" must be a day such as 2026-07-23.'],
  [z.strictObject({}), { b: 1 }, '"a" has no field "b".'],
  [
    z.discriminatedUnion("kind", [
      z.object({ kind: z.literal("s3") }),
      z.object({ kind: z.literal("folder") }),
    ]),
    { kind: "nfs" },
    '"a.kind" must be s3 or folder.',
  ],
  [z.string().min(1, "Enter a name"), "", "Enter a name"],
])("an error names the field and its limit, and not the value: %#", (schema, a, userMessage) => {
  expect(() => parseInput(z.object({ a: schema }), { a })).toThrow(expect.objectContaining({ userMessage }));
});
