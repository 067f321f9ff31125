"use client";
import { useQuery } from "@tanstack/react-query";
import { alertsQuery } from "#app/_client/alert-queries.ts";
import { useCan } from "#app/_client/use-viewer.ts";
import { Crumbs } from "#app/_ui/layout/crumbs.tsx";
import { PageHead } from "#app/_ui/layout/page-head.tsx";
import { ListFrame } from "#app/_ui/lists/list-frame.tsx";
import { everywhere } from "#core/kernel/scope.ts";
import { DeliveriesPanel } from "./deliveries-panel.tsx";
import { ResolvedPanel } from "./resolved-panel.tsx";

/** Past alerts, and every notification that was sent. */
export function HistoryView() {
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
