import { expect, it } from "vitest";
import { formatActor } from "./actor-name.ts";

it("shows Snapkeep's removal check as Loss detection, but not an API token of that name", () => {
  expect(formatActor("removal check", "system")).toBe("Loss detection");
  expect(formatActor("removal check", "token")).toBe("removal check");
  expect(formatActor("ada", "person")).toBe("ada");
});
