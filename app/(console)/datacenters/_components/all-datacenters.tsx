"use client";

import { useQuery } from "@tanstack/react-query";
import { alertsQuery } from "#app/_client/alert-queries.ts";
import { OpenPanel } from "#app/(console)/alerts/index.ts";
import { TakeHost } from "#app/(console)/snapshots/index.ts";
import type { VerdictList } from "#core/datacenters/contract.ts";
import { Approvals } from "./approvals.tsx";
import { DatacenterTable } from "./datacenter-table.tsx";
import { demoDatacenter, TryIt } from "./try-it.tsx";
import { VerdictHead } from "./verdict-head.tsx";

/** One verdict for several datacenters, the open alerts, and a table. */
export function AllDatacenters({ list, demo }: { list: VerdictList; demo: string | null }) {
  const { tone, headline, sentence } = list.summary;
  const demoPlace = list.datacenters.find(({ datacenter }) => datacenter === demoDatacenter);
  return (
    <>
      <VerdictHead tone={tone} headline={headline} sentence={sentence} />
      {demo !== null && demoPlace !== undefined && <TryIt demo={demo} place={demoPlace} />}
      <Approvals />
      <OpenAlerts />
      {list.datacenters.length > 0 && <DatacenterTable rows={list.datacenters} />}
      <TakeHost />
    </>
  );
}

function OpenAlerts() {
  const alarms = useQuery(alertsQuery).data?.alarms ?? [];
  return alarms.some(({ endedAt }) => endedAt === null) && <OpenPanel alarms={alarms} />;
}
