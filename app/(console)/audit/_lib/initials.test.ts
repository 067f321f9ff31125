import { expect, it } from "vitest";
import { initialsOf } from "./initials.ts";

it("an actor has two letters at the most", () => {
  expect(["night-shift", "admin", "x", ""].map(initialsOf)).toEqual(["NS", "AD", "X", ""]);
});
