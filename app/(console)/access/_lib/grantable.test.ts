import { describe, expect, it } from "vitest";
import { roles } from "#core/platform/access/contract.ts";
import { mapRolesToGrantableScopes } from "./grantable.ts";

const grant = (role: string, clusterId: string | null = null, datacenter: string | null = null) => ({
  role,
  clusterId,
  datacenter,
});

describe("mapRolesToGrantableScopes", () => {
  it("lets an administrator of all clusters give every role everywhere", () => {
    expect(Object.values(mapRolesToGrantableScopes([grant("administrator")]))).toEqual(roles.map(() => null));
  });

  it("never offers a role with more permissions than the user has", () => {
    const grantable = mapRolesToGrantableScopes([grant("operator")]);
    expect(grantable.operator).toBeNull();
    expect(grantable.restorer).toEqual([]);
    expect(grantable.administrator).toEqual([]);
  });

  it("offers a role only for the scopes where the user has it", () => {
    const grantable = mapRolesToGrantableScopes([
      grant("viewer"),
      grant("operator", "c-1"),
      grant("restorer", "c-2", "dc1"),
    ]);
    expect(grantable.viewer).toBeNull();
    expect(grantable.operator).toEqual([
      { clusterId: "c-1", datacenter: null },
      { clusterId: "c-2", datacenter: "dc1" },
    ]);
    expect(grantable.restorer).toEqual([{ clusterId: "c-2", datacenter: "dc1" }]);
  });

  it("returns nothing for an unknown role", () => {
    expect(mapRolesToGrantableScopes([grant("emperor")]).viewer).toEqual([]);
  });
});
