import { expect, it } from "vitest";
import { stripVersionSuffix } from "./binary.ts";

it.each([
  ["1.8.7", "1.8.7"],
  ["2.1.0-dev", "2.1.0"],
  ["1.21.4+ent", "1.21.4"],
  ["1.21.4-rc1+ent", "1.21.4"],
])("a Consul binary of version %s appears in the catalog as %s", (program, server) => {
  expect(stripVersionSuffix(program)).toBe(server);
});
