import { expect, it } from "vitest";
import { summarizeRemovedRecords } from "./run/removed.ts";

const answered = {
  originJson: null,
  consulStatus: 200,
  firstByteSentAt: new Date("2027-01-10T02:00:00Z"),
  checkedAt: new Date("2027-01-10T02:07:00Z"),
};

it("names the period whose writes a restore without a response has removed", () => {
  const verdictJson = JSON.stringify({ replaced: [{ kind: "kv", removed: 0, changed: 1 }] });
  expect(
    summarizeRemovedRecords({ ...answered, consulStatus: null, verdictJson, returnOf: null })?.text,
  ).toBe(
    "The restore removed whatever was written from Sun 10 Jan 02:00 UTC until Consul applied it (Sun 10 Jan 02:07 UTC at the latest), and reverted 1 key.",
  );
});

it.each([
  ["restore", null],
  ["rollback", "r-1"],
])("says that the %s removed the records", (action, returnOf) => {
  const verdictJson = JSON.stringify({ replaced: [{ kind: "kv", removed: 1, changed: 0 }] });
  expect(summarizeRemovedRecords({ ...answered, verdictJson, returnOf })?.text).toBe(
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
  expect(summarizeRemovedRecords({ ...answered, verdictJson, returnOf: "r-1" })?.text).toBe(text);
});
