import fc from "fast-check";
import { expect, it } from "vitest";
import { fieldParam, flagParam, numberParam, oneOf, someOf, textParam } from "./url-params.ts";

const words = ["added", "changed", "removed"] as const;

it("values written to an address are read back unchanged", () => {
  fc.assert(
    fc.property(
      fc.string(),
      fc.nat(),
      fc.boolean(),
      fc.constantFrom(...words),
      fc.subarray([...words]),
      (text, number, flag, word, some) => {
        expect(textParam.read(textParam.write(text))).toBe(text);
        expect(fieldParam.read(fieldParam.write(text))).toBe(text);
        expect(numberParam.read(numberParam.write(number))).toBe(number);
        expect(flagParam.read(flagParam.write(flag))).toBe(flag);
        expect(oneOf(words).read(oneOf(words).write(word))).toBe(word);
        expect(someOf(words).read(someOf(words).write(some))).toEqual(some);
      },
    ),
  );
});

it("invalid values are ignored", () => {
  expect([numberParam.read("-1"), numberParam.read("1e3"), flagParam.read("yes")]).toEqual([
    null,
    null,
    null,
  ]);
  expect([
    oneOf(words).read("gone"),
    someOf(words).read("gone,too"),
    someOf(words).read("gone,added"),
  ]).toEqual([null, null, ["added"]]);
});
