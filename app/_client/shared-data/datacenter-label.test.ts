import { expect, it, onTestFinished } from "vitest";
import { formatDatacenterLabel, rememberClustersForLabels } from "./datacenter-label.ts";

it("labels a removed cluster with its last name, whether it was removed before or after the page was loaded", () => {
  // Test files share their modules, so the labels get a store of their own, as in a request.
  const key = Symbol.for("snapkeep.request");
  const store = {};
  Reflect.set(globalThis, key, { getStore: () => store });
  onTestFinished(() => void Reflect.deleteProperty(globalThis, key));
  const removed = [{ clusterId: "c-1", clusterName: "prod" }];
  rememberClustersForLabels({
    clusters: [{ clusterId: "c-2", clusterName: "stage" }],
    hasOthers: false,
    removed,
  });
  rememberClustersForLabels({
    clusters: [{ clusterId: "c-3", clusterName: "lab" }],
    hasOthers: false,
    removed,
  });
  const labels = ["c-1", "c-2"].map((clusterId) =>
    formatDatacenterLabel({ clusterId, clusterName: "old", datacenter: "dc1" }),
  );
  expect(labels).toEqual(["prod/dc1", "stage/dc1"]);
});
