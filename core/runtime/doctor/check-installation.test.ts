import { expect, it } from "vitest";
import { checkNodeSupport } from "./check-installation.ts";

it.each([
  ["20.20.2", "warning"],
  ["24.16.0", "pass"],
  ["25.9.0", "warning"],
  ["26.0.0", "pass"],
])("doctor on Node %s: %s", (version, result) => {
  expect(checkNodeSupport(version)).toMatchObject({ result, text: expect.stringContaining(version) });
});
