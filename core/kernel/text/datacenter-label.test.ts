import { expect, it } from "vitest";
import { createDatacenterLabeler, insertDatacenterLabel } from "./datacenter-label.ts";

const prod = { clusterId: "c-1", clusterName: "prod" };
const stage = { clusterId: "c-2", clusterName: "stage" };

it.each([
  ["the only cluster", [prod, prod], prod, "dc1"],
  ["one of two clusters", [prod, stage], prod, "prod/dc1"],
  ["a cluster given by its ID", [prod, stage], { clusterId: "c-2" }, "stage/dc1"],
  ["a cluster given by its name", [prod, stage], { clusterName: "stage" }, "stage/dc1"],
  ["a renamed cluster", [prod, stage], { ...prod, clusterName: "default" }, "prod/dc1"],
  ["a removed cluster", [prod], stage, "stage/dc1"],
  ["the only cluster, given by its name", [prod], { clusterName: "prod" }, "dc1"],
  ["a removed cluster, given by its name", [prod], { clusterName: "stage" }, "stage/dc1"],
  ["no cluster", [prod, stage], { clusterId: null, clusterName: "" }, "dc1"],
  ["the only cluster beside uploads", [prod, { clusterId: null }], prod, "dc1"],
])("labels a datacenter of %s", (_, clusters, cluster, label) => {
  expect(createDatacenterLabeler(clusters)({ ...cluster, datacenter: "dc1" })).toBe(label);
});

it("names the cluster for a user who can't see the others", () => {
  expect(createDatacenterLabeler([prod], true)({ ...prod, datacenter: "dc1" })).toBe("prod/dc1");
});

it("puts the label into a stored text", () => {
  expect(insertDatacenterLabel("dc1 in prod from s-1", { ...prod, datacenter: "dc1" }, "prod/dc1")).toBe(
    "prod/dc1 from s-1",
  );
});
