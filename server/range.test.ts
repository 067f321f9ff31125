import { describe, expect, it } from "vitest";
import { isAppError } from "#core/kernel/errors.ts";
import { isResumedRange, parseRangeHeader } from "./range.ts";

describe("a range of a 1,000-byte archive", () => {
  it.each([
    ["bytes=0-0", 0, 0],
    ["bytes=0-999", 0, 999],
    ["bytes=500-", 500, 999],
    ["bytes=999-", 999, 999],
    ["bytes=10-5000", 10, 999],
    ["bytes=-1", 999, 999],
    ["bytes=-1000", 0, 999],
    ["bytes=-5000", 0, 999],
    [" bytes=1-2 ", 1, 2],
  ])("%j is bytes %i to %i", (header, start, end) => {
    expect(parseRangeHeader(header, 1_000)).toEqual({ start, end });
  });

  it.each([undefined, "", "bytes=-", "bytes=0-1,5-6", "lines=0-1", "bytes=a-b", "bytes 0-1", "bytes=0x1-2"])(
    "%j is ignored: the whole archive is the answer",
    (header) => {
      expect(parseRangeHeader(header, 1_000)).toBeNull();
    },
  );

  it.each(["bytes=1000-", "bytes=1000-2000", "bytes=5-3", "bytes=-0", "bytes=99999999999999999999-"])(
    "%j is out of range and rejected",
    (header) => {
      try {
        parseRangeHeader(header, 1_000);
      } catch (error) {
        expect(isAppError(error) && error.code).toBe("range_invalid");
        return;
      }
      expect.unreachable();
    },
  );
});

it("a range that doesn't start at the first byte is requested after an interruption", () => {
  for (const later of ["bytes=1-", "bytes=100-", "bytes=0100-200"])
    expect(isResumedRange(later), later).toBe(true);
  for (const other of [undefined, "bytes=0-", "bytes=000-5", "bytes=-5", "bytes=5-6,0-1", "bytes=x"])
    expect(isResumedRange(other), String(other)).toBe(false);
});
