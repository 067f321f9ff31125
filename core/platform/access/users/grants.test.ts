import { expect, it } from "vitest";
import { createUserInput, setGrantsInput } from "../contract.ts";
import { parseGrants, toGrantsJson } from "./grants.ts";

const operator = { role: "operator", clusterId: "c-1", datacenter: "dc1" };

it("grants are read back unchanged, including unknown roles", () => {
  const grants = [operator, { role: "gone", clusterId: null, datacenter: null }];
  expect(parseGrants(toGrantsJson(grants))).toEqual(grants);
});

it.each([
  null,
  undefined,
  "",
  "{",
  "null",
  "{}",
  JSON.stringify([operator, { role: "operator" }]),
  JSON.stringify([operator, { ...operator, clusterId: null }]),
])("damaged ones grant nothing: %s", (json) => {
  expect(parseGrants(json)).toEqual([]);
});

it.each([
  [{}, true],
  [{ clusterId: "c-1" }, false],
  [{ clusterId: "c-1", datacenter: "dc1" }, false],
])("an auditor's role for %j can be given: %s", (scope, isAccepted) => {
  const grants = [operator, { role: "auditor", ...scope }];
  expect(createUserInput.safeParse({ name: "eve", grants }).success).toBe(isAccepted);
  expect(setGrantsInput.safeParse({ id: "u-1", grants }).success).toBe(isAccepted);
});
