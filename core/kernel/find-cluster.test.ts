import { expect, it } from "vitest";
import { findCluster } from "./find-cluster.ts";

it("a cluster that is named like another one's id doesn't get that one's roles", () => {
  const clusters = [
    { id: "c-mine", name: "c-prod" },
    { id: "c-prod", name: "prod" },
  ];
  expect(findCluster(clusters, "c-prod")?.id).toBe("c-prod");
  expect(findCluster(clusters, "prod")?.id).toBe("c-prod");
  expect(findCluster(clusters, "gone")).toBeUndefined();
});
