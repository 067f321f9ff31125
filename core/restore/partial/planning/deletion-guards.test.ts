import { expect, it } from "vitest";
import { findKeyDeletionObstacle } from "./plan-deletions.ts";

const live = { index: 1, flags: "0", value: Buffer.from("1"), session: "", lockIndex: 0 };
const large = { ...live, value: Buffer.alloc(400_000) };

it.each([
  ["deletes a key", "a/b", live, null],
  ["deletes a large key", "a/b", large, null],
  ["keeps a lock", "a/b", { ...live, session: "s" }, "it is a lock"],
  ["keeps a key whose value it can't save", "a/b", "hidden", "the token can't read it"],
  ["keeps a key with a rejected name", "a/b", "refused", "Consul rejects its name"],
  ["keeps a key that it couldn't write again", "a//b", large, "an undo can't write it"],
] as const)("a plan %s", (_, key, reading, reason) => {
  expect(findKeyDeletionObstacle(Buffer.from(key), reading)).toBe(reason);
});
