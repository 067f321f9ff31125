import { expect, it } from "vitest";
import { formatByteSize } from "./format-text.ts";

it.each([
  [0, "0 B"],
  [999, "999 B"],
  [1_000, "1.0 KB"],
  [999_949, "999.9 KB"],
  [999_951, "1.0 MB"],
  [2_100_000_000, "2.1 GB"],
])("%d bytes are %s", (bytes, text) => expect(formatByteSize(bytes)).toBe(text));

it("uses the unit of another size for a column", () => {
  expect(formatByteSize(300_000, { unitOf: 212_000_000 })).toBe("0.3 MB");
});
