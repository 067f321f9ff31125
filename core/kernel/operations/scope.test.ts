import { expect, it } from "vitest";
import { pickScope } from "./scope.ts";

it("picking a scope drops all other fields", () => {
  const row = { id: "snapshot", clusterId: "production", datacenter: null };
  expect(pickScope(row)).toStrictEqual({ clusterId: "production", datacenter: null });
});
