import { permissions, secretPermissions } from "#core/kernel/operations/permission.ts";
import { parseTransientJson } from "#core/kernel/stored-json.ts";
import { sortByName } from "#core/kernel/text/compare-names.ts";
import type { HeldGrant } from "./account-histories.ts";
import type { EvidenceReport } from "./contract.ts";
import { toRolePeriods } from "./held-roles.ts";
import { type Accounts, givesPermission, mapRoles } from "./holders.ts";

type Row = EvidenceReport["accounts"][number];
type RoleColumns = Pick<Row, "role" | "scope" | "couldRestore" | "couldDelete" | "couldGetSecrets">;

const noRole: RoleColumns = {
  role: null,
  scope: "",
  couldRestore: false,
  couldDelete: false,
  couldGetSecrets: false,
};

/** One row for each role of each user and API token, and each time that it was held since the period began. */
export function listAccounts(
  { histories, formatGrantScope }: Accounts,
  { from, now }: { from: Date; now: Date },
): Row[] {
  const toColumns = (heldGrant: HeldGrant): RoleColumns => ({
    role: heldGrant.grant.role,
    scope: formatGrantScope(heldGrant.grant),
    couldRestore: givesPermission(heldGrant, ["restore.run", "folder.restore"]),
    couldDelete: givesPermission(heldGrant, ["snapshot.delete"]),
    couldGetSecrets: givesPermission(heldGrant, secretPermissions),
  });
  // A token's row also ends when its creator's new role changes what it can do.
  const toRowKeys = (grants: readonly HeldGrant[]): string[] =>
    grants
      .filter((heldGrant) => givesPermission(heldGrant, permissions))
      .map((heldGrant) => JSON.stringify(toColumns(heldGrant)));
  const rows: Row[] = [];
  for (const history of histories) {
    const { id, kind, user, token } = history;
    const account = {
      id,
      kind,
      createdBy: token?.makerName ?? null,
      twoFactor: user?.twoFactor ?? null,
    };
    const periods = toRolePeriods(mapRoles(history, toRowKeys).states).filter(
      ({ untilMs }) => untilMs > from.getTime(),
    );
    for (const { name, role, fromMs, untilMs, endedBy } of periods) {
      const hasEnded = untilMs <= now.getTime();
      rows.push({
        name,
        ...account,
        ...parseTransientJson<RoleColumns>(role),
        from: fromMs <= from.getTime() ? null : new Date(fromMs).toISOString(),
        until: hasEnded ? new Date(untilMs).toISOString() : null,
        endedBy: hasEnded ? endedBy : null,
      });
    }
    if (user?.disabledAt === null && periods.length === 0) {
      const createdAt = user.createdAt <= from.toISOString() ? null : user.createdAt;
      rows.push({ name: user.name, ...account, ...noRole, from: createdAt, until: null, endedBy: null });
    }
  }
  return sortByName(rows);
}
