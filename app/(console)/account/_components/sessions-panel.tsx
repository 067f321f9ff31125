"use client";
import { Button } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { DialogSlot } from "#app/_ui/dialogs/dialog-slot.tsx";
import { lazyDialog } from "#app/_ui/dialogs/lazy-dialog.tsx";
import { useDialog } from "#app/_ui/dialogs/use-dialog.ts";
import { Panel, PanelBody, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { ErrorNote, ErrorPanel } from "#app/_ui/status/error-panel.tsx";
import { SkeletonList } from "#app/_ui/status/skeleton-rows.tsx";
import { Tag } from "#app/_ui/status/state-badge.tsx";
import type { TableColumn } from "#app/_ui/table/column.ts";
import { SortableTable } from "#app/_ui/table/sortable-table.tsx";
import { Ago, Time } from "#app/_ui/text/time.tsx";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type { SessionView } from "#core/platform/access/contract.ts";
import { describeUserAgent } from "../_lib/user-agent-text.ts";
import { endSession } from "../actions.ts";
import { sessionsQuery } from "../queries.ts";

const EndOtherSessionsDialog = lazyDialog(
  () => import("./end-other-sessions-dialog.tsx"),
  "EndOtherSessionsDialog",
);

/** All browsers in which the user is signed in. */
export function SessionsPanel() {
  const sessions = useQuery(sessionsQuery);
  const dialog = useDialog<null>();
  const end = useActionAndRefresh((id: string) => endSession({ id }));
  const rows = sessions.data?.sessions;
  const others = rows?.filter((session) => !session.current).length ?? 0;
  if (rows === undefined && sessions.error !== null) {
    return (
      <ErrorPanel title="Could not load your sessions" error={sessions.error} onRetry={sessions.refetch} />
    );
  }
  const row = { onEnd: end.mutate, ending: end.isPending ? end.variables : null };
  return (
    <Panel aria-busy={rows === undefined}>
      <PanelHeader
        title="Sessions"
        sub={rows === undefined ? undefined : formatCountWithNoun(rows.length, "browser")}
        actions={
          others > 0 ? (
            <Button size="xs" onClick={() => dialog.open(null)}>
              End all other sessions…
            </Button>
          ) : undefined
        }
      />
      {end.error !== null && (
        <PanelBody>
          <ErrorNote title="Could not end the session." error={end.error} />
        </PanelBody>
      )}
      {rows === undefined ? <SkeletonList rows={2} /> : <Sessions rows={rows} {...row} />}
      <DialogSlot dialog={dialog}>
        {(common) => <EndOtherSessionsDialog others={others} {...common} />}
      </DialogSlot>
    </Panel>
  );
}

type Acts = { onEnd: (id: string) => void; ending: string | null };

const columns: readonly TableColumn<SessionView>[] = [
  {
    head: "Browser",
    cell: (session) => <BrowserName session={session} />,
    sortBy: ({ userAgent }) => describeUserAgent(userAgent),
  },
  {
    head: "Address",
    className: "mono",
    phone: "value",
    cell: ({ address }) => address,
    sortBy: ({ address }) => address,
  },
  { head: "Signed in with", className: "t2", cell: ({ signedInWith }) => signedInWith },
  {
    head: "Since",
    className: "tn",
    cell: ({ startedAt }) => <Time at={startedAt} as="short" />,
    sortBy: ({ startedAt }) => startedAt,
    sortFirst: "descending",
  },
  {
    head: "Last seen",
    className: "tn",
    cell: ({ current, lastSeenAt }) => (current ? "now" : <Ago at={lastSeenAt} suffix=" ago" />),
    sortBy: ({ current, lastSeenAt }) => (current ? Number.POSITIVE_INFINITY : Date.parse(lastSeenAt)),
    sortFirst: "descending",
  },
  { head: "Expires", className: "tn t2", cell: ({ expiresAt }) => <Time at={expiresAt} as="short" /> },
];

function Sessions({ rows, ...acts }: Acts & { rows: readonly SessionView[] }) {
  return (
    <SortableTable
      label="Sessions"
      columns={columns}
      rows={rows}
      rowKey={({ id }) => id}
      actions={(session) => <EndButton session={session} {...acts} />}
    />
  );
}

function BrowserName({ session }: { session: SessionView }) {
  return (
    <span className="row gap6" title={session.userAgent ?? undefined}>
      <span className="med trunc">{describeUserAgent(session.userAgent)}</span>
      {session.current && <Tag>this session</Tag>}
    </span>
  );
}

/** The current session is ended by signing out. */
function EndButton({ session, onEnd, ending }: Acts & { session: SessionView }) {
  if (session.current) return null;
  return (
    <Button
      size="xs"
      variant="ghost"
      loading={ending === session.id}
      aria-label={`End the session in ${describeUserAgent(session.userAgent)}`}
      onClick={() => onEnd(session.id)}
    >
      End
    </Button>
  );
}
