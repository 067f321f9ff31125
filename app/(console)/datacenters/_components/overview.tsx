"use client";

import { useQuery } from "@tanstack/react-query";
import { lazy } from "react";
import { datacenterStatusesQuery } from "#app/_client/shared-data/status-queries.ts";
import { NoCluster } from "#app/_ui/clusters/no-cluster.tsx";
import { LazyContent } from "#app/_ui/layout/lazy.tsx";
import { PageHead } from "#app/_ui/layout/page-head.tsx";
import { WrittenAtContext } from "#app/_ui/text/local-times.tsx";
import { findSoleDatacenter } from "../_lib/only-datacenter.ts";
import { fitsOverviewCards } from "../_lib/overview-cards.ts";
import { DatacenterPagePlaceholder } from "./page-placeholder.tsx";

// Loaded on demand, because an installation shows only one of the three overviews.
const DatacenterCardsOverview = lazy(() =>
  import("./cards/cards.tsx").then((module) => ({ default: module.DatacenterCardsOverview })),
);
const FleetOverview = lazy(() =>
  import("./fleet/fleet.tsx").then((module) => ({ default: module.FleetOverview })),
);
const DatacenterView = lazy(() =>
  import("./datacenter-view.tsx").then((module) => ({ default: module.DatacenterView })),
);

/** The page of the only datacenter, cards for a few, or else the fleet's table. */
export function Overview({ demo }: { demo: string | null }) {
  const { data: list, error, dataUpdatedAt, refetch } = useQuery(datacenterStatusesQuery);
  if (list === undefined)
    return <DatacenterPagePlaceholder title="Overview" error={error} onRetry={() => void refetch()} />;
  if (list.datacenters.length + list.unreached.length === 0)
    return (
      <>
        <PageHead title="Overview" />
        <NoCluster />
      </>
    );
  const soleDatacenter = findSoleDatacenter(list);
  const Several = fitsOverviewCards(list) ? DatacenterCardsOverview : FleetOverview;
  const placeholder = <DatacenterPagePlaceholder title="Overview" error={null} onRetry={refetch} />;
  return (
    <WrittenAtContext value={dataUpdatedAt}>
      <LazyContent fallback={placeholder}>
        {soleDatacenter === null ? (
          <Several list={list} demo={demo} />
        ) : (
          <DatacenterView dc={soleDatacenter} demo={demo} />
        )}
      </LazyContent>
    </WrittenAtContext>
  );
}
