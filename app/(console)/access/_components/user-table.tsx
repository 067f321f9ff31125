"use client";
import { IconBan, IconKey } from "@tabler/icons-react";
import { Tag } from "#app/_ui/status/state-badge.tsx";
import { StateText } from "#app/_ui/status/state-text.tsx";
import type { TableColumn } from "#app/_ui/table/column.ts";
import { SortableTable } from "#app/_ui/table/sortable-table.tsx";
import { unknownText } from "#app/_ui/text/format.ts";
import { Ago } from "#app/_ui/text/time.tsx";
import type { UserView } from "#core/platform/access/contract.ts";
import { describeSignInMethods, describeTwoFactor, isAdminWithOnlyPassword } from "../_lib/user-text.ts";
import css from "./access.module.css";
import { GrantList } from "./grant-list.tsx";
import { type UserMenuAction, UserRowMenu } from "./user-row-menu.tsx";

type Props = {
  users: readonly UserView[];
  onAct: (act: UserMenuAction, user: UserView) => void;
};

const formatRoles = ({ grants }: UserView): string => grants.map(({ role }) => role).join(" ");

const columns: readonly TableColumn<UserView>[] = [
  { head: "Name", cell: (user) => <UserName user={user} />, sortBy: ({ name }) => name },
  {
    head: "Roles",
    wraps: true,
    phone: "value",
    cell: ({ grants }) => <GrantList grants={grants} />,
    sortBy: (user) => formatRoles(user) || null,
  },
  {
    head: "Sign-in method",
    className: "t2",
    phone: "value",
    cell: ({ ways }) => describeSignInMethods(ways),
    sortBy: ({ ways }) => describeSignInMethods(ways),
  },
  {
    head: "Two-factor",
    cell: (user) => <SecondFactor user={user} />,
    sortBy: (user) => describeTwoFactor(user) ?? "",
  },
  {
    head: "Last sign-in",
    className: "tn",
    cell: ({ lastSignInAt: at }) =>
      at === null ? <span className="t3">never</span> : <Ago at={at} suffix=" ago" />,
    sortBy: ({ lastSignInAt }) => lastSignInAt ?? "",
    sortFirst: "descending",
  },
  {
    head: "Sessions",
    numeric: true,
    cell: ({ sessions }) => sessions,
    sortBy: ({ sessions }) => sessions,
    sortFirst: "descending",
  },
  {
    head: "State",
    columnClass: css.behindNumber,
    phone: "side",
    cell: (user) => <UserState user={user} />,
  },
];

export function UserTable({ users, onAct }: Props) {
  return (
    <SortableTable
      label="Users"
      columns={columns}
      rows={users}
      rowKey={({ id }) => id}
      filter={{ label: "Filter users", text: (user) => `${user.name} ${formatRoles(user)}` }}
      look={({ disabledAt }) => ({ tone: disabledAt === null ? undefined : "muted" })}
      actions={(user) => <UserRowMenu user={user} onAct={onAct} />}
    />
  );
}

function UserName({ user }: { user: UserView }) {
  return (
    <span className="row gap6">
      <span className="med trunc">{user.name}</span>
      {user.you && <Tag>you</Tag>}
      {user.breakGlass && <Tag>break-glass</Tag>}
    </span>
  );
}

function SecondFactor({ user }: { user: UserView }) {
  const words = describeTwoFactor(user);
  if (words !== null) return <span className="t2">{words}</span>;
  return isAdminWithOnlyPassword(user) ? (
    <StateText state="warning" word="none" small />
  ) : (
    <span className="t3">none</span>
  );
}

function UserState({ user }: { user: UserView }) {
  if (user.disabledAt !== null) {
    return (
      <span className="nowrap c-idle">
        <IconBan size={15} aria-hidden /> Disabled
      </span>
    );
  }
  if (user.mustChangePassword) {
    return (
      <span className="nowrap t2" title="Has a one-time password and hasn't set their own yet">
        <IconKey size={15} className="t3" aria-hidden /> One-time password
      </span>
    );
  }
  if (user.grants.length === 0) return <span className="t3">No role</span>;
  return <span className="t3">{user.lastSignInAt === null ? unknownText : "Active"}</span>;
}
