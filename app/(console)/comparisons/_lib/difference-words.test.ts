import { expect, it } from "vitest";
import { reviewWords } from "./difference-words.ts";

it.each([
  [{ changedIn: "s-2" }, true, true],
  [{ changedIn: "s-2" }, false, false],
  [{}, true, false],
])(
  "the focus %j with a preselection (%s) warns of other teams' writes: %s",
  (focus, isPreselected, warns) => {
    expect(reviewWords([{ isPreselected }], focus).includes("other teams")).toBe(warns);
  },
);
