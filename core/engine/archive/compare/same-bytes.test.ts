import { isDeepStrictEqual } from "node:util";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { encodeMsgpack, type MsgpackValue } from "#testing/data/archive-writer.ts";
import { pairs } from "#testing/data/record-samples.ts";
import { isSameMsgpackRecord } from "./same-bytes.ts";

const toRecord = (value: MsgpackValue, type = 0) => Buffer.concat([Buffer.of(type), encodeMsgpack(value)]);
const isSame = (a: MsgpackValue, b: MsgpackValue) =>
  isSameMsgpackRecord(toRecord(a), toRecord(b).toString("latin1"));

/** Values of one length, so that they differ only in their order or content. */
const mapOf = (values: fc.Arbitrary<MsgpackValue>, keys: string[]) =>
  fc
    .tuple(fc.shuffledSubarray(keys, { minLength: keys.length }), fc.iterator(values))
    .map(([shuffled, next]) => Object.fromEntries(shuffled.map((key) => [key, next.next().value ?? null])));

it("recognizes a value whose maps are in any order, and no other", async () => {
  const leaf = fc.oneof(
    { arbitrary: fc.constant("x"), weight: 100 },
    { arbitrary: fc.constant("y"), weight: 1 },
  );
  const value = mapOf(fc.tuple(mapOf(leaf, [..."abcdefghijklmnopq"]), leaf), ["a", "b", "long".repeat(10)]);
  await fc.assert(fc.property(value, value, (a, b) => isSame(a, b) === isDeepStrictEqual(a, b)));
});

const repeated = (...values: number[]) => pairs(values.map((value) => ["a", value]));

it.each<[string, MsgpackValue, MsgpackValue]>([
  ["swapped values", { a: 1, b: 2 }, { b: 1, a: 2 }],
  ["another key", { a: 1, b: 2 }, { b: 2, c: 1 }],
  ["another value in an entry that has moved", { a: 1, b: 2 }, { b: 2, a: 3 }],
  ["a list in another order", ["a", 1, "b", 2], ["b", 2, "a", 1]],
  ["a repeated key with another last value", repeated(1, 2), repeated(2, 1)],
  ["an entry that has moved into another map", { a: { b: 1 }, c: 2 }, { a: { c: 2 }, b: 1 }],
  ["an added entry", { a: 1 }, { a: 1, b: 2 }],
])("notices %s", (_, a, b) => {
  expect([isSame(a, b), isSame(b, a), isSame(a, a)]).toEqual([false, false, true]);
});

it("notices another type of record", () => {
  expect(isSameMsgpackRecord(toRecord({ a: 1 }, 19), toRecord({ a: 1 }, 23).toString("latin1"))).toBe(false);
});
