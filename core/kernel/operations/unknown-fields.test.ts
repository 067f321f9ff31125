import { expect, it } from "vitest";
import { z } from "zod";
import { listUnknownFields } from "./unknown-fields.ts";

const selection = z.union([
  z.object({ folder: z.string() }),
  z.object({ folder: z.string(), key: z.number(), onlyMissing: z.boolean() }),
]);

it("names what the first fitting option of a union would drop, although another option knows it", () => {
  expect(listUnknownFields(selection, { folder: "a/", onlyMissing: true })).toEqual(["onlyMissing"]);
});

it("goes by the option that knows the most if none fits", () => {
  expect(listUnknownFields(selection, { folder: 1, key: 1, onlyMising: true })).toEqual(["onlyMising"]);
});
