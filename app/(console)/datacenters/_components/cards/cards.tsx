"use client";

import { useQuery } from "@tanstack/react-query";
import { pickPanelError } from "#app/_client/requests/staleness.ts";
import { buildTimelineHref, datacenterParams } from "#app/_client/url/datacenter-url.ts";
import { useUrlState } from "#app/_client/url/use-url-state.ts";
import { PageHead } from "#app/_ui/layout/page-head.tsx";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { WrittenAtContext } from "#app/_ui/text/local-times.tsx";
import { useTimeFormatters } from "#app/_ui/text/time.tsx";
import { LatestSnapshots, TakeHost } from "#app/(console)/snapshots/index.ts";
import { toScopeKey } from "#core/kernel/operations/scope.ts";
import type { FleetOverviewData } from "#core/monitoring/datacenters/contract.ts";
import { datacenterCardsQuery } from "../../queries.ts";
import { ApprovalsWaitingForUser, useGroupsWithoutAnnouncedRequests } from "../approvals.tsx";
import { AlertGroups } from "../fleet/alert-groups.tsx";
import { groupLinesByDatacenter, isNotAboutOneDatacenter } from "../fleet/alert-lines.ts";
import { KeyNote } from "../fleet/key-note.tsx";
import { SilencedLink } from "../fleet/silenced-link.tsx";
import { TryIt } from "../try-it.tsx";
import { DatacenterOverviewCard } from "./card.tsx";
import css from "./cards.module.css";

/** The overview of a few datacenters: the shared alerts, their cards with the worst first, and the latest snapshots. */
export function DatacenterCardsOverview({ list, demo }: { list: FleetOverviewData; demo: string | null }) {
  const [{ key, since }] = useUrlState(datacenterParams);
  const cards = useQuery(datacenterCardsQuery(useTimeFormatters().timeZone));
  const error = pickPanelError(cards);
  const groups = useGroupsWithoutAnnouncedRequests(list.groups);
  const shared = groups.filter(isNotAboutOneDatacenter);
  const lines = groupLinesByDatacenter(groups);
  return (
    <>
      <PageHead
        title="Overview"
        sub={list.summary.headline}
        actions={<SilencedLink count={list.silencedAlerts} />}
      />
      <TryIt demo={demo} datacenters={list.datacenters} />
      <ApprovalsWaitingForUser />
      {shared.length > 0 && <AlertGroups groups={shared} />}
      <KeyNote name={key} />
      <ErrorNote title="Could not load the details of the datacenters." error={error} />
      <WrittenAtContext value={cards.dataUpdatedAt}>
        <div className={css.cards}>
          {list.datacenters.map((row) => (
            <DatacenterOverviewCard
              key={toScopeKey(row)}
              row={row}
              card={cards.data?.datacenters?.find((card) => toScopeKey(card) === toScopeKey(row))}
              href={buildTimelineHref(row, { key, since })}
              lines={lines.get(toScopeKey(row)) ?? []}
            />
          ))}
        </div>
      </WrittenAtContext>
      <LatestSnapshots />
      <TakeHost />
    </>
  );
}
