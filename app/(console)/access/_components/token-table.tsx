"use client";
import { IconTrash } from "@tabler/icons-react";
import { useCan, useViewer } from "#app/_client/session/use-viewer.ts";
import { ActionMenu } from "#app/_ui/popups/action-menu.tsx";
import { StateText } from "#app/_ui/status/state-text.tsx";
import type { TableColumn } from "#app/_ui/table/column.ts";
import { SortableTable } from "#app/_ui/table/sortable-table.tsx";
import { Ago, Time, useNow } from "#app/_ui/text/time.tsx";
import { everywhere } from "#core/kernel/operations/scope.ts";
import type { TokenView } from "#core/platform/tokens/contract.ts";
import { isExpiringSoon, isTokenInactive } from "../_lib/token-text.ts";
import { GrantList } from "./grant-list.tsx";

type Props = { tokens: readonly TokenView[]; onRevoke: (token: TokenView) => void };

const formatRoles = ({ grants }: TokenView): string => grants.map(({ role }) => role).join(" ");

const columns: readonly TableColumn<TokenView>[] = [
  { head: "Name", className: "med", cell: ({ name }) => name, sortBy: ({ name }) => name },
  { head: "Prefix", className: "mono", phone: "value", cell: ({ prefix }) => `${prefix}…` },
  {
    head: "Roles",
    wraps: true,
    phone: "value",
    cell: (token) => (
      <>
        <GrantList grants={token.grants} />
        <Unserved token={token} />
      </>
    ),
    sortBy: formatRoles,
  },
  {
    head: "By",
    id: "created-by",
    className: "t2",
    cell: ({ makerName }) => makerName,
    sortBy: ({ makerName }) => makerName,
  },
  {
    head: "Expires",
    className: "tn",
    cell: (token) => <Expires token={token} />,
    sortBy: ({ expiresAt }) => (expiresAt === null ? Number.POSITIVE_INFINITY : Date.parse(expiresAt)),
  },
  {
    head: "Last used",
    className: "tn",
    cell: (token) => <LastUsed token={token} />,
    sortBy: ({ lastUsedAt }) => lastUsedAt ?? "",
    sortFirst: "descending",
  },
  {
    head: "State",
    phone: "side",
    cell: (token) => <TokenState token={token} />,
    sortBy: ({ state }) => state,
  },
];

export function TokenTable({ tokens, onRevoke }: Props) {
  return (
    <SortableTable
      label="API tokens"
      columns={columns}
      rows={tokens}
      rowKey={({ id }) => id}
      filter={{
        label: "Filter tokens",
        text: (token) => `${token.name} ${token.prefix} ${token.makerName} ${formatRoles(token)}`,
      }}
      look={(token) => ({ tone: isTokenInactive(token) ? "muted" : undefined })}
      actions={(token) => <TokenMenu token={token} onRevoke={onRevoke} />}
    />
  );
}

function Expires({ token }: { token: TokenView }) {
  const now = useNow(60_000);
  if (token.expiresAt === null) return <span className="t3">never</span>;
  return (
    <span className={isExpiringSoon(token, now) ? "c-warn med" : undefined}>
      <Time at={token.expiresAt} as="day" />
      {isExpiringSoon(token, now) && <span className="sr-only">, soon</span>}
    </span>
  );
}

function LastUsed({ token }: { token: TokenView }) {
  if (token.lastUsedAt === null) return <span className="t3">never</span>;
  return (
    <>
      <Ago at={token.lastUsedAt} suffix=" ago" />
      {token.lastUsedBy !== null && <span className="mono t3"> {token.lastUsedBy}</span>}
    </>
  );
}

function Unserved({ token: { unserved } }: { token: TokenView }) {
  if (unserved === null) return null;
  return (
    <p className="fs12 c-warn">
      Refused <span className="mono">{unserved.request}</span> <Ago at={unserved.at} suffix=" ago" />. The
      script must send this request directly to Consul.
    </p>
  );
}

function TokenState({ token }: { token: TokenView }) {
  switch (token.state) {
    case "active":
      return <span className="t3">Active</span>;
    case "expired":
      return <span className="t3">Expired</span>;
    case "revoked":
      return <span className="t3">{token.canReturn ? "Left the settings file" : "Revoked"}</span>;
    case "maker gone":
      return <StateText state="warning" word="Rejected" detail="its creator was removed or disabled" />;
    default:
      return token.state satisfies never;
  }
}

function TokenMenu({ token, onRevoke }: { token: TokenView; onRevoke: Props["onRevoke"] }) {
  const viewer = useViewer();
  const can = useCan("access.manage", everywhere);
  const refusal = token.makerId === viewer.userId || can.allowed ? null : can.reason;
  return (
    <ActionMenu
      label={`Actions for ${token.name}`}
      actions={[
        {
          label: "Revoke…",
          icon: IconTrash,
          danger: true,
          disabledReason: token.revokedAt === null || token.canReturn ? refusal : "Already revoked",
          onSelect: () => onRevoke(token),
        },
      ]}
    />
  );
}
