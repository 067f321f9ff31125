import * as fc from "fast-check";
import { expect, it } from "vitest";
import {
  createEnumListParam,
  createEnumParam,
  fieldParam,
  flagParam,
  numberParam,
  textParam,
} from "./url-params.ts";

const words = ["added", "changed", "removed"] as const;

it("values written to an address are read back unchanged", async () => {
  await fc.assert(
    fc.property(
      fc.string(),
      fc.nat(),
      fc.boolean(),
      fc.constantFrom(...words),
      fc.subarray([...words]),
      (text, number, flag, word, wordList) => {
        expect(textParam.read(textParam.write(text))).toBe(text);
        expect(fieldParam.read(fieldParam.write(text))).toBe(text);
        expect(numberParam.read(numberParam.write(number))).toBe(number);
        expect(flagParam.read(flagParam.write(flag))).toBe(flag);
        expect(createEnumParam(words).read(createEnumParam(words).write(word))).toBe(word);
        expect(createEnumListParam(words).read(createEnumListParam(words).write(wordList))).toEqual(wordList);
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
    createEnumParam(words).read("gone"),
    createEnumListParam(words).read("gone,too"),
    createEnumListParam(words).read("gone,added"),
  ]).toEqual([null, null, ["added"]]);
});
