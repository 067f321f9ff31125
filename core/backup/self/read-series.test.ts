import { expect, it } from "vitest";
import { toFileOpenError } from "#core/engine/db/index.ts";
import { isDiskFull } from "./read-series.ts";

it.each([
  ["ENOSPC", true],
  ["EDQUOT", true],
  ["EFBIG", true],
  ["EIO", false],
])("%s is a full disk, also after it was explained: %s", (code, isFull) => {
  const error = Object.assign(new Error(code), { code });
  expect(isDiskFull(error)).toBe(isFull);
  expect(isDiskFull(toFileOpenError("snapkeep.db", error))).toBe(isFull);
});
