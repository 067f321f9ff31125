import { expect, it } from "vitest";
import { removedOf } from "./run/removed.ts";

it.each([
  ["restore", null],
  ["rollback", "r-1"],
])("says that the %s removed the records", (action, returnOf) => {
  const verdictJson = JSON.stringify({ replaced: [{ kind: "kv", removed: 1, changed: 0 }] });
  expect(removedOf({ verdictJson, returnOf })?.text).toBe(`The ${action} removed 1 key.`);
});
