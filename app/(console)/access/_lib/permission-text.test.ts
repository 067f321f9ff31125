import { expect, it } from "vitest";
import { permissionsOfRole } from "#core/platform/access/contract.ts";
import { groupPermissions } from "./permission-text.ts";

it("explains every permission there is, once", () => {
  const explained = groupPermissions().flatMap(({ permissions }) =>
    permissions.map((description) => description.permission),
  );
  expect([...explained].sort()).toEqual([...permissionsOfRole.administrator].sort());
});
