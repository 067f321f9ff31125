import { expect, it } from "vitest";
import { formatKeyName } from "./key-name.tsx";

it("a key is shown with its control characters, and without its middle when it is long", () => {
  expect(formatKeyName("a/b")).toBe("a/b");
  expect(formatKeyName("../\0<b>\u202e")).toBe("../␀<b>[U+202E]");
  expect(formatKeyName(" a b /\u00a0c  ")).toBe("␠a b␠/[U+00A0]c␠␠");
  const long = formatKeyName(`start/${"x".repeat(10_000)}/end`, 60);
  expect(long).toHaveLength(60);
  expect(long.startsWith("start/xxx")).toBe(true);
  expect(long.endsWith("xxx/end")).toBe(true);
});

it("a key made only of text-direction characters is still cut to the maximum length", () => {
  expect(formatKeyName("\u202e".repeat(10_000), 60).length).toBeLessThanOrEqual(60);
});
