import { expect, it } from "vitest";
import { findByIdOrName } from "./find-by-id-or-name.ts";

it("a cluster that is named like another one's id doesn't get that one's roles", () => {
  const clusters = [
    { id: "c-mine", name: "c-prod" },
    { id: "c-prod", name: "prod" },
  ];
  expect(findByIdOrName(clusters, "c-prod")?.id).toBe("c-prod");
  expect(findByIdOrName(clusters, "prod")?.id).toBe("c-prod");
  expect(findByIdOrName(clusters, "gone")).toBeUndefined();
});
