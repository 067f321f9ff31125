import { expect, it } from "vitest";
import { stripSelectionSuffixes } from "./selection-suffix.ts";

it.each([
  ["shop/ (differences)", "shop/"],
  ["Config entries (additions)", "Config entries"],
  [
    "part of s-1 (Keys without a folder (differences), shop/ (additions) and 2 more) into dc1",
    "part of s-1 (Keys without a folder, shop/ and 2 more) into dc1",
  ],
  ["Selected: my shop/ (differences)", "Selected: my shop/"],
  ["reports/prices (differences)", "reports/prices (differences)"],
])("pages show the selection %j as %j", (stored, shown) => {
  expect(stripSelectionSuffixes(stored)).toBe(shown);
});
