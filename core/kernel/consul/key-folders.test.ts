import { expect, it } from "vitest";
import { findFolderNameFault } from "./key-folders.ts";

it.each([
  ["orders/", null],
  ["orders/*/", null],
  ["orders", "The name of a folder ends with a slash. Did you mean orders/?"],
  ["orders/*", "The name of a folder has no wildcard. Did you mean orders/?"],
  ["orders/**", "The name of a folder has no wildcard. Did you mean orders/?"],
  ["orders*", "The name of a folder has no wildcard. Did you mean orders/?"],
  ["*", "Enter a folder below the root, such as config/orders/."],
])("the folder %s has the fault: %s", (name, fault) => {
  expect(findFolderNameFault(name)).toBe(fault);
});
