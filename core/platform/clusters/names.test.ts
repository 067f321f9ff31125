import { expect, it } from "vitest";
import { findApplicableSetting } from "./names.ts";

it("a datacenter's own setting has priority over that of its cluster, even if it is off", () => {
  const all = { clusterId: "c-1", datacenter: null, enabled: true };
  const own = { clusterId: "c-1", datacenter: "dc1", enabled: false };
  const other = { clusterId: "c-2", datacenter: null, enabled: true };
  const of = (datacenter: string, clusterId = "c-1") =>
    findApplicableSetting([other, all, own], { clusterId, datacenter });
  expect([of("dc1"), of("dc2"), of("dc1", "c-2"), of("dc1", "c-3")]).toEqual([own, all, other, null]);
});
