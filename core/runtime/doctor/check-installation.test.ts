import { expect, it } from "vitest";
import { checkNodeSupport } from "./check-installation.ts";

it.each([
  ["20.20.2", "2027-01-04", "warning"],
  ["22.22.0", "2027-01-04", "pass"],
  ["22.22.0", "2027-05-01", "warning"],
  ["24.16.0", "2027-05-01", "pass"],
  ["25.9.0", "2027-01-04", "warning"],
  ["26.0.0", "2027-01-04", "pass"],
  ["27.0.0", "2027-05-01", "pass"],
])("doctor on Node %s on %s: %s", (version, day, result) => {
  expect(checkNodeSupport(version, Date.parse(day))).toMatchObject({
    result,
    text: expect.stringContaining(version),
  });
});
