import { expect, it } from "vitest";
import { createArchivedFactsCollector } from "./archived.ts";
import { createDatacenterNameWarning } from "./warning-text.ts";

const archived = createArchivedFactsCollector();
archived.addRecord("acl-policy", { identity: "1", fields: { Name: "only-dc1", Datacenters: ["dc1"] } });
archived.addRecord("acl-policy", { identity: "2", fields: { Name: "both", Datacenters: ["dc1", "dc2"] } });
archived.addRecord("acl-policy", { identity: "3", fields: { Name: "everywhere", Datacenters: null } });
archived.addRecord("acl-policy", { identity: "4", fields: { Name: "only-dc3", Datacenters: ["dc3"] } });
archived.addRecord("acl-role", {
  identity: "5",
  fields: { Name: "web", ServiceIdentities: [{ Datacenters: ["dc1"] }, { Datacenters: ["dc1"] }] },
});
archived.addRecord("acl-token", {
  identity: "6",
  fields: { AccessorID: "agent", NodeIdentities: [{ Datacenter: "dc1" }] },
});
archived.addRecord("acl-token", {
  identity: "7",
  fields: { AccessorID: "dns", TemplatedPolicies: [{ Datacenters: ["dc1"] }] },
});
const { bound } = archived.getFacts();

it("another datacenter name disables what is limited to the old one", () => {
  expect(createDatacenterNameWarning(bound, { from: "dc1", to: "dc2" })).toEqual({
    title: "4 ACL records are limited to another datacenter",
    detail:
      "1 policy (only-dc1), 1 role (web), 2 tokens (agent, dns). Permissions that are limited to dc1 don't apply in dc2.",
  });
});

it("the same name disables nothing", () => {
  expect(createDatacenterNameWarning(bound, { from: "dc1", to: "dc1" })).toBeNull();
});
