"use client";
import { useQuery } from "@tanstack/react-query";
import { useCan } from "#app/_client/session/use-viewer.ts";
import { alertsQuery, formatAlertTitle } from "#app/_client/shared-data/alert-queries.ts";
import { Crumbs } from "#app/_ui/layout/crumbs.tsx";
import { PageHead } from "#app/_ui/layout/page-head.tsx";
import { Panel, PanelBody, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { createStateColumn } from "#app/_ui/lists/job-columns.tsx";
import { ListFrame } from "#app/_ui/lists/list-frame.tsx";
import { PagedTable } from "#app/_ui/lists/paged-table.tsx";
import { useListParams } from "#app/_ui/lists/use-list-params.ts";
import { StateText } from "#app/_ui/status/state-text.tsx";
import type { TableColumn } from "#app/_ui/table/column.ts";
import { LocalTimes } from "#app/_ui/text/local-times.tsx";
import { Ago, Time } from "#app/_ui/text/time.tsx";
import { everywhere } from "#core/kernel/operations/scope.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type { AlertView, DeliveryPage } from "#core/monitoring/alerts/contract.ts";
import { toDeliveryBadge } from "../_lib/channel-text.ts";
import { deliveriesQuery } from "../queries.ts";
import css from "./alerts.module.css";

/** Past alerts, and every notification that was sent. */
export function AlertHistoryView() {
  const alerts = useQuery(alertsQuery);
  const mayManage = useCan("alert.manage", everywhere).allowed;
  return (
    <>
      <Crumbs items={[{ label: "Alerts", href: "/alerts" }, { label: "History" }]} />
      <PageHead title="Alert history" sub="newest first" />
      <ListFrame
        list={alerts}
        failed="Could not load alerts"
        goesOn="This doesn't affect alert notifications."
      >
        {({ alarms: alerts }) => <ResolvedPanel alerts={alerts} />}
      </ListFrame>
      {mayManage && <DeliveriesPanel />}
    </>
  );
}

/** The recently resolved alerts. */
function ResolvedPanel({ alerts }: { alerts: readonly AlertView[] }) {
  const resolvedAlerts = alerts.filter(({ endedAt }) => endedAt !== null);
  return (
    <Panel>
      <PanelHeader title="Recently resolved" />
      {resolvedAlerts.length === 0 && (
        <PanelBody className="t2">No warnings or critical alerts have been resolved yet.</PanelBody>
      )}
      <ul className={`lines ${css.list} ${css.resolved}`} aria-label="Recently resolved alerts">
        {resolvedAlerts.map((alert) => (
          <li key={alert.id}>
            <StateText state="done" word="Resolved" />
            <div>
              <b className="med">
                <LocalTimes text={formatAlertTitle(alert)} />
              </b>
              <small>
                <LocalTimes text={alert.detail} />
              </small>
            </div>
            <span className="tn t3">
              <Time at={alert.since} as="short" /> to <Time at={alert.endedAt} as="short" />
            </span>
          </li>
        ))}
      </ul>
    </Panel>
  );
}

type Delivery = DeliveryPage["rows"][number];

/** The sent messages and their results. */
function DeliveriesPanel() {
  const { cursor, toCursor } = useListParams();
  const { data } = useQuery(deliveriesQuery(cursor === null ? {} : { cursor }));
  if (data === undefined) return null;
  return (
    <PagedTable label="Notifications" page={data} cursor={cursor} onCursor={toCursor} columns={columns} />
  );
}

const kinds = {
  raised: "",
  repeated: "Reminder: ",
  resolved: "Resolved: ",
  test: "Test: ",
  snapshot: "",
  restore: "",
} as const;
const formatDeliveryTitle = ({ kind, title }: Delivery): string => `${kinds[kind]}${title}`;
const describeDeliveryDetails = ({ attempts, text }: Delivery): string =>
  [attempts > 1 ? `${formatCountWithNoun(attempts, "attempt")}.` : "", text ?? ""].filter(Boolean).join(" ");

const columns: readonly TableColumn<Delivery>[] = [
  createStateColumn(toDeliveryBadge),
  {
    head: "Sent",
    sorted: "descending",
    className: "tn",
    phone: "side",
    cell: ({ at }) => (
      <>
        <Time at={at} as="short" /> <Ago at={at} className="t3" />
      </>
    ),
  },
  { head: "Channel", phone: "title", cell: ({ channelName }) => channelName },
  { head: "Alert", wraps: true, phone: "line", cell: formatDeliveryTitle },
  { head: "Details", className: "t2", wraps: true, phone: "line", cell: describeDeliveryDetails },
];
