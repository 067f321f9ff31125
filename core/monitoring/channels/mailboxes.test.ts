import { expect, it } from "vitest";
import { parseMailboxes } from "./mailboxes.ts";

it.each([
  "ops@example.com # night shift",
  "Ops <ops@example.com> at night",
  '"ops@example.com"',
  '"Snapkeep <ops@example.com>"',
  "ops@example.com>",
  "ops@example.com (Ops",
  "Snapkeep @ production <ops@example.com>",
  "snapkeep@host <ops@example.com>",
])("finds the address in %s", (field) => {
  expect(parseMailboxes(field)).toEqual(["ops@example.com"]);
});

it("keeps the name of a valid mailbox, and an entry without an address", () => {
  expect(parseMailboxes('"Doe, Ada" <ada@example.com>; a@example.com b@example.com, root')).toEqual([
    { name: "Doe, Ada", address: "ada@example.com" },
    "a@example.com",
    "b@example.com",
    "root",
  ]);
});
