"use client";

import { LocalTimes } from "#app/_ui/text/local-times.tsx";
import { TakeHost } from "#app/(console)/snapshots/index.ts";
import type { FleetOverviewData } from "#core/monitoring/datacenters/contract.ts";
import { ApprovalsWaitingForUser, useGroupsWithoutAnnouncedRequests } from "../approvals.tsx";
import { StatusHead } from "../status-head.tsx";
import { TryIt } from "../try-it.tsx";
import { AlertGroups } from "./alert-groups.tsx";
import { isNotAboutOneDatacenter } from "./alert-lines.ts";
import { FleetTable } from "./fleet-table.tsx";
import { SilencedLink } from "./silenced-link.tsx";

type Props = { list: FleetOverviewData; demo: string | null };

/** One status for several datacenters, the shared alerts, and a table with everything else. */
export function FleetOverview({ list, demo }: Props) {
  const { tone, headline, sentence } = list.summary;
  const groups = useGroupsWithoutAnnouncedRequests(list.groups);
  const shared = groups.filter(isNotAboutOneDatacenter);
  return (
    <>
      <StatusHead tone={tone} headline={<LocalTimes text={headline} />} sentence={sentence}>
        <SilencedLink count={list.silencedAlerts} />
      </StatusHead>
      <TryIt demo={demo} datacenters={list.datacenters} />
      <ApprovalsWaitingForUser />
      {shared.length > 0 && <AlertGroups groups={shared} />}
      {list.datacenters.length > 0 && <FleetTable rows={list.datacenters} groups={groups} />}
      <TakeHost />
    </>
  );
}
