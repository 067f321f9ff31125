import { expect, it } from "vitest";
import { toActorInitials } from "./initials.ts";

it("an actor's initials have at most two letters", () => {
  expect(["night-shift", "admin", "x", ""].map(toActorInitials)).toEqual(["NS", "AD", "X", ""]);
});
