import { expect, it } from "vitest";
import type { Reach } from "#core/platform/access/contract.ts";
import type { Origin } from "./contract.ts";
import { redactHiddenDatacenter, redactHiddenSourceWarnings } from "./hidden-source.ts";

const source = { clusterId: "c-1", clusterName: "production", datacenter: "east" };
const target = { clusterId: "c-2", datacenter: "lab" };
const copy: Origin = { kind: "other", source };

it.each<[string, Origin | null, Reach, stored: string, shown: string | null]>([
  ["is shown with a role there", copy, [source, target], "east", "east"],
  ["is hidden without one", copy, [target], "east", null],
  ["is hidden if its cluster is unknown", null, [target], "east", null],
  ["but not from a role for all clusters", null, null, "east", "east"],
  ["and not if it has the target's name", null, [target], "lab", "lab"],
])("the source's datacenter %s", (_, origin, reach, snapshotDatacenter, shown) => {
  expect(redactHiddenDatacenter({ ...target, snapshotDatacenter }, origin, reach)).toBe(shown);
});

it("the warning about a datacenter's name only has that name for a role there", () => {
  const words = { title: "limited to east", detail: "east", todo: "Restore into east", accept: "" };
  const shownTo = (reach: Reach) =>
    JSON.stringify(redactHiddenSourceWarnings([{ name: "datacenter_name", ...words }], copy, reach));
  expect(shownTo([source, target])).toContain("east");
  expect(shownTo([target])).not.toContain("east");
});
