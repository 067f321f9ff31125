import { expect, it } from "vitest";
import { refusal } from "#testing/refusal.ts";
import { createChangeGuards } from "./change-guards.ts";

it.each([
  ["is allowed without guards", [], "ok"],
  ["is allowed if no guard objects", [null, null], "ok"],
  ["is refused if only a later guard objects", [null, "in use"], "conflict: s-1 is in use"],
  ["is refused with the first reason", ["pinned", "in use"], "conflict: s-1 is pinned"],
])("a change %s", async (_, reasons, outcome) => {
  const guards = createChangeGuards();
  for (const reason of reasons) guards.addChangeGuard(async (id) => reason && `${id} is ${reason}`);
  expect(await refusal(guards.assertChangeAllowed("s-1"))).toBe(outcome);
});

it("a change is refused if a guard fails", async () => {
  const guards = createChangeGuards();
  guards.addChangeGuard(() => Promise.reject(new Error("no database")));
  expect(await refusal(guards.assertChangeAllowed("s-1"))).toBe("fault: Error: no database");
});
