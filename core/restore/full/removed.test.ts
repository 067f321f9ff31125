import { expect, it } from "vitest";
import { summarizeRemovedRecords } from "./run/removed.ts";

it.each([
  ["restore", null],
  ["rollback", "r-1"],
])("says that the %s removed the records", (action, returnOf) => {
  const verdictJson = JSON.stringify({ replaced: [{ kind: "kv", removed: 1, changed: 0 }] });
  expect(summarizeRemovedRecords({ originJson: null, verdictJson, returnOf })?.text).toBe(
    `The ${action} removed 1 key.`,
  );
});

it.each([
  [
    0,
    25,
    "The rollback reverted 25 keys, and added 1 key. It removed no keys, ACL records or config entries.",
  ],
  [2, 25, "The rollback removed 2 keys, reverted 25 keys, and added 1 key."],
  [2, 0, "The rollback removed 2 keys, and added 1 key."],
])("counts the added records beside %i removed and %i reverted ones", (removed, changed, text) => {
  const verdictJson = JSON.stringify({ replaced: [{ kind: "kv", removed, changed, added: 1 }] });
  expect(summarizeRemovedRecords({ originJson: null, verdictJson, returnOf: "r-1" })?.text).toBe(text);
});
