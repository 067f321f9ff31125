import { expect, it } from "vitest";
import { initialsOf } from "./initials.ts";

it("an actor's initials have at most two letters", () => {
  expect(["night-shift", "admin", "x", ""].map(initialsOf)).toEqual(["NS", "AD", "X", ""]);
});
