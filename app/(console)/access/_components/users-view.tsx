"use client";
import { IconUserPlus } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useCan } from "#app/_client/session/use-viewer.ts";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { Link } from "#app/_ui/controls/link.tsx";
import { DialogSlot } from "#app/_ui/dialogs/dialog-slot.tsx";
import { lazyDialog } from "#app/_ui/dialogs/lazy-dialog.tsx";
import { useDialog } from "#app/_ui/dialogs/use-dialog.ts";
import { Panel } from "#app/_ui/layout/panel.tsx";
import { Empty } from "#app/_ui/status/empty.tsx";
import { ErrorPanel } from "#app/_ui/status/error-panel.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import { SkeletonList } from "#app/_ui/status/skeleton-rows.tsx";
import { everywhere } from "#core/kernel/operations/scope.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type { UserList, UserView } from "#core/platform/access/contract.ts";
import { usersQuery } from "../queries.ts";
import { AccessFrame } from "./access-frame.tsx";
import type { UserMenuAction } from "./user-row-menu.tsx";
import { UserTable } from "./user-table.tsx";

const AddUserDialog = lazyDialog(() => import("./add-user-dialog.tsx"), "AddUserDialog");
const RolesDialog = lazyDialog(() => import("./roles-dialog.tsx"), "RolesDialog");
const UserActionDialog = lazyDialog(() => import("./user-action-dialog.tsx"), "UserActionDialog");

type Open = { act: "add"; user: null } | { act: UserMenuAction; user: UserView };

/** Users belong to no cluster, so a role for a single one isn't enough. */

/** The users and their roles. */
export function UsersView() {
  const can = useCan("access.manage", everywhere);
  const users = useQuery({ ...usersQuery, enabled: can.allowed });
  const dialog = useDialog<Open>();
  const list = users.data;
  const add = (
    <GuardedButton
      permission="access.manage"
      scopes={[everywhere]}
      variant="primary"
      leftSection={<IconUserPlus aria-hidden />}
      onClick={() => dialog.open({ act: "add", user: null })}
    >
      Add user…
    </GuardedButton>
  );
  return (
    <AccessFrame
      tab="people"
      actions={add}
      sub={list === undefined ? undefined : formatCountWithNoun(list.people.length, "user")}
    >
      {!can.allowed && <NotShown />}
      {can.allowed && users.error !== null && list === undefined && (
        <ErrorPanel title="Could not load users" error={users.error} onRetry={users.refetch} />
      )}
      {list !== undefined && <BreakGlassNote list={list} />}
      {can.allowed && (list !== undefined || users.error === null) && (
        <Panel aria-busy={users.isPending}>
          {list === undefined && <SkeletonList rows={4} />}
          {list !== undefined && (
            <UserTable users={list.people} onAct={(action, user) => dialog.open({ act: action, user })} />
          )}
        </Panel>
      )}
      <DialogSlot dialog={dialog}>
        {(common, request) => <OpenDialog asked={request} provider={list?.provider ?? null} {...common} />}
      </DialogSlot>
    </AccessFrame>
  );
}

function NotShown() {
  return (
    <Panel>
      <Empty title="You can't view users" picture={false}>
        Requires the administrator role for all clusters. To see your own roles, password and sessions, go to{" "}
        <Link className="link" href="/account">
          your account
        </Link>
        .
      </Empty>
    </Panel>
  );
}

/** Only if the others can't sign in with a password. */
function BreakGlassNote({ list }: { list: UserList }) {
  if (list.provider === null || list.localSignIn === "all") return null;
  if (list.people.some((user) => user.breakGlass && user.disabledAt === null)) return null;
  return (
    <Note tone="warn" title="No break-glass account">
      Until a break-glass account exists, every local administrator can sign in with a password. Choose one
      for when {list.provider} is down.
    </Note>
  );
}

type DialogProps = { asked: Open; provider: string | null; opened: boolean; onClose: () => void };

function OpenDialog({ asked, provider, ...common }: DialogProps) {
  if (asked.act === "add") return <AddUserDialog provider={provider} {...common} />;
  if (asked.act === "roles") return <RolesDialog user={asked.user} {...common} />;
  return <UserActionDialog act={asked.act} user={asked.user} {...common} />;
}
