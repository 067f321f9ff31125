import { IconCheck } from "@tabler/icons-react";
import { Panel, PanelFooter } from "#app/_ui/layout/panel.tsx";
import type { TableColumn } from "#app/_ui/table/column.ts";
import { DataTable } from "#app/_ui/table/data-table.tsx";
import type { Grant, Permission } from "#core/kernel/operations/permission.ts";
import { permissionsOfRole, type Role, roles } from "#core/platform/access/contract.ts";
import { groupPermissions } from "../_lib/permission-text.ts";
import { roleTexts } from "../_lib/role-names.ts";
import { AccessFrame } from "./access-frame.tsx";
import css from "./roles-matrix.module.css";

type Line = ReturnType<typeof groupPermissions>[number]["permissions"][number];

const permissionColumn: TableColumn<Line> = {
  head: "Permission",
  rowHead: true,
  wraps: true,
  columnClass: css.what,
  cell: ({ permission, does, note }) => (
    <>
      <span className={css.does}>
        <span>{does}</span>
        <span className="mono t3">{permission}</span>
      </span>
      {note !== undefined && <span className={css.note}>{note}</span>}
    </>
  ),
};

const createRoleColumn = (role: Role, isMine: boolean): TableColumn<Line> => ({
  head: role,
  afterHead: isMine && <span className={css.note}>yours</span>,
  columnClass: css.role,
  className: isMine ? css.mine : undefined,
  cell: ({ permission }) => <Holds role={role} permission={permission} />,
});

/** The permissions of each role, as the server checks them. Rendered on the server, so browsers load no code for it. */
export function RolesMatrix({ grants }: { grants: readonly Grant[] }) {
  const viewerRoles = new Set(grants.map((grant) => grant.role));
  return (
    <AccessFrame tab="roles" sub="assigned for all clusters, one cluster or one datacenter">
      <Panel aria-label="Role permissions">
        <DataTable
          label="Permissions by role"
          narrow
          columns={[permissionColumn, ...roles.map((role) => createRoleColumn(role, viewerRoles.has(role)))]}
          groups={groupPermissions().map(({ title, permissions }) => ({
            key: title,
            head: title,
            rows: permissions,
          }))}
          rowKey={({ permission }) => permission}
        />
        <PanelFooter>
          <span>
            An auditor {roleTexts.auditor}. Roles are additive: a user can be auditor for all clusters and
            operator for one. Unknown roles grant no permissions.
          </span>
        </PanelFooter>
      </Panel>
    </AccessFrame>
  );
}

function Holds({ role, permission }: { role: Role; permission: Permission }) {
  if (!permissionsOfRole[role].includes(permission)) {
    return (
      <span className="t3">
        <span aria-hidden>·</span>
        <span className="sr-only">no</span>
      </span>
    );
  }
  return <IconCheck role="img" aria-label="yes" />;
}
