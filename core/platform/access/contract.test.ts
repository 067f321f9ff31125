import { describe, expect, it } from "vitest";
import { type Grant, type Permission, permissions } from "#core/kernel/operations/permission.ts";
import { everywhere } from "#core/kernel/operations/scope.ts";
import {
  areGrantsWithin,
  computeReach,
  evaluateAccess,
  findStrongestRole,
  isPartlyInReach,
  passwordSchema,
  type Role,
  roles,
  usernameSchema,
} from "./contract.ts";

/** The permissions of each role: backup, viewer, operator, restorer, auditor, administrator. */
const table: Record<Permission, string> = {
  "cluster.read": "v o r u a",
  "cluster.manage": "        a",
  "snapshot.read": "v o r u a",
  "snapshot.values": "    r   a",
  "snapshot.take": "  o r   a",
  "snapshot.save": "    r   a b",
  "snapshot.upload": "  o r   a",
  "snapshot.download": "    r   a",
  "snapshot.pin": "  o r   a",
  "snapshot.delete": "  o r   a",
  "schedule.manage": "        a",
  "alert.manage": "        a",
  "alert.silence": "  o r   a",
  "destination.manage": "        a",
  "restore.read": "v o r u a",
  "restore.run": "    r   a",
  "restore.approve": "    r   a",
  "folder.read": "v o r u a   f",
  "folder.restore": "    r   a   f",
  "drill.run": "  o r   a",
  "audit.read": "      u a",
  "audit.manage": "        a",
  "secret.reveal": "    r   a",
  "token.make": "v o r u a",
  "access.manage": "        a",
};
const letters: Record<Role, string> = {
  folder: "f",
  backup: "b",
  viewer: "v",
  operator: "o",
  restorer: "r",
  auditor: "u",
  administrator: "a",
};
const grant = (role: string, clusterId: string | null = null, datacenter: string | null = null): Grant => ({
  role,
  clusterId,
  datacenter,
});
const scope = (clusterId: string | null, datacenter: string | null = null) => ({ clusterId, datacenter });

describe("permissions of roles", () => {
  it("are all listed in this test's table", () => {
    expect(Object.keys(table).sort()).toEqual([...permissions].sort());
  });

  it.each(roles)("%s has exactly the permissions in its column", (role) => {
    const grants = [role === "folder" ? { ...grant(role, "c-1", "dc1"), folder: "app/" } : grant(role)];
    for (const permission of permissions) {
      const verdict = evaluateAccess({ grants }, permission, grants);
      expect(verdict.allowed, permission).toBe(table[permission].includes(letters[role]));
    }
  });

  it.each(["none", "", "Administrator", "root", "__proto__", "constructor", "toString"])(
    "an unknown role (%j) has none",
    (role) => {
      for (const permission of permissions)
        expect(evaluateAccess({ grants: [grant(role)] }, permission).allowed, permission).toBe(false);
    },
  );

  it("nobody has an unknown permission", () => {
    const unknown = "snapshot.burn" as Permission;
    expect(evaluateAccess({ grants: [grant("administrator")] }, unknown).allowed).toBe(false);
  });

  it("a refusal names every role that has the permission", () => {
    expect(evaluateAccess({ grants: [grant("viewer")] }, "restore.run")).toEqual({
      allowed: false,
      reason: "Requires the restorer or administrator role",
    });
    expect(evaluateAccess({ grants: [grant("viewer")] }, "snapshot.take")).toEqual({
      allowed: false,
      reason: "Requires the operator, restorer or administrator role",
    });
  });

  it("actions without a permission are allowed for every signed-in user", () => {
    expect(evaluateAccess({ grants: [] }, null)).toEqual({ allowed: true });
  });
});

describe("a role's scope", () => {
  const inA = { grants: [grant("operator", "c-a"), grant("viewer", "c-b", "dc2")] };

  it.each([
    ["its cluster", scope("c-a"), true],
    ["a datacenter of it", scope("c-a", "dc1"), true],
    ["another cluster", scope("c-b"), false],
    ["another cluster's datacenter where the user is only a viewer", scope("c-b", "dc2"), false],
    ["what belongs to no cluster", everywhere, false],
  ])("taking a snapshot of %s is %j: %s", (_words, where, allowed) => {
    expect(evaluateAccess(inA, "snapshot.take", [where]).allowed).toBe(allowed);
  });

  it("of one datacenter lets the user see its cluster, but not manage it", () => {
    const grants = [grant("administrator", "c-b", "dc2")];
    expect(evaluateAccess({ grants }, "cluster.manage", [scope("c-b", "dc2")]).allowed).toBe(true);
    expect(evaluateAccess({ grants }, "cluster.manage", [scope("c-b")])).toEqual({
      allowed: false,
      reason: "Requires the administrator role for the whole cluster",
    });
    const reach = computeReach({ grants }, "cluster.read");
    expect(
      [scope("c-b"), scope("c-b", "dc2"), scope("c-b", "dc1"), scope("c-a")].map((one) =>
        isPartlyInReach(reach, one),
      ),
    ).toEqual([true, true, false, false]);
  });

  it("has to cover every datacenter that an action affects", () => {
    const grants = [grant("restorer", "c-a")];
    expect(
      evaluateAccess({ grants }, "restore.run", [scope("c-a", "dc1"), scope("c-b", "dc1")]).allowed,
    ).toBe(false);
    expect(
      evaluateAccess({ grants: [...grants, grant("restorer", "c-b")] }, "restore.run", [
        scope("c-a", "dc1"),
        scope("c-b", "dc1"),
      ]).allowed,
    ).toBe(true);
  });

  it("limits lists to the clusters and datacenters where the user has the permission", () => {
    expect(computeReach({ grants: [grant("viewer")] }, "snapshot.read")).toBeNull();
    expect(computeReach(inA, "snapshot.read")).toEqual([scope("c-a"), scope("c-b", "dc2")]);
    expect(computeReach(inA, "snapshot.take")).toEqual([scope("c-a")]);
    expect(computeReach({ grants: [] }, "snapshot.read")).toEqual([]);
  });
});

describe("a token's permissions", () => {
  it("are the ones that both the token and its creator have", () => {
    const rights = {
      grants: [grant("operator")],
      within: [grant("administrator", "c-a"), grant("viewer", "c-b")],
    };
    expect(computeReach(rights, "snapshot.take")).toEqual([scope("c-a")]);
    expect(evaluateAccess(rights, "snapshot.take", [scope("c-a", "dc1")]).allowed).toBe(true);
    expect(evaluateAccess(rights, "snapshot.take", [scope("c-b", "dc1")]).allowed).toBe(false);
    expect(evaluateAccess(rights, "restore.run", [scope("c-a", "dc1")]).allowed).toBe(false);
  });

  it("are empty if the creator has no roles", () => {
    const rights = { grants: [grant("administrator")], within: [] };
    for (const permission of permissions) expect(evaluateAccess(rights, permission).allowed).toBe(false);
    expect(computeReach(rights, "snapshot.read")).toEqual([]);
  });

  it.each([
    [[grant("viewer")], [grant("operator")], true],
    [[grant("operator")], [grant("operator", "c-a")], false],
    [[grant("operator", "c-a", "dc1")], [grant("operator", "c-a")], true],
    [[grant("auditor")], [grant("restorer")], false],
    [[grant("restorer", "c-a")], [grant("operator"), grant("restorer", "c-a")], true],
  ])("%j within %j: %s", (inner, outer, within) => {
    expect(areGrantsWithin(inner, outer)).toBe(within);
  });
});

it("the strongest of several roles is found, and unknown roles don't count", () => {
  expect(findStrongestRole([grant("viewer"), grant("restorer", "c-a")])).toBe("restorer");
  expect(findStrongestRole([grant("root")])).toBe("none");
});

describe("an account's name and password", () => {
  it.each(["ab", "a1._-x", "0x", "a".repeat(40), " trimmed "])("%j is a valid name", (name) => {
    expect(usernameSchema.safeParse(name).success).toBe(true);
  });
  it.each(["", "a", "Admin", "a".repeat(41), ".a", "a b", "ä1", "a/b", "a@b"])(
    "%j is an invalid name",
    (name) => {
      expect(usernameSchema.safeParse(name).success).toBe(false);
    },
  );
  it("a password has 12 to 128 characters", () => {
    const lengths = [11, 12, 128, 129].map((length) => passwordSchema.safeParse("x".repeat(length)).success);
    expect(lengths).toEqual([false, true, true, false]);
  });
});

it("names the folder role to a member who has lost it", () => {
  expect(evaluateAccess({ grants: [] }, "folder.restore")).toEqual({
    allowed: false,
    reason: "Requires the folder, restorer or administrator role",
  });
});
