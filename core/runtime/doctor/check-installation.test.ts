import { expect, it } from "vitest";
import { checkNodeSupport } from "./check-installation.ts";

it.each([
  ["26.0.0", "2027-01-04", "pass"],
  ["26.15.1", "2029-05-01", "warning"],
  ["27.0.0", "2029-05-01", "pass"],
])("doctor on Node %s on %s: %s", (version, day, result) => {
  expect(checkNodeSupport(version, Date.parse(day))).toMatchObject({
    result,
    text: expect.stringContaining(version),
  });
});
