"use client";

import { Button } from "@mantine/core";
import { IconPlugConnected } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { lazy } from "react";
import { verdictsQuery } from "#app/_client/verdict-queries.ts";
import { Empty } from "#app/_ui/empty.tsx";
import { LazyContent } from "#app/_ui/lazy.tsx";
import { Link } from "#app/_ui/link.tsx";
import { PageHead } from "#app/_ui/page-head.tsx";
import { Panel } from "#app/_ui/panel.tsx";
import { StaleBanner } from "#app/_ui/stale-banner.tsx";
import { onlyDatacenter } from "../_lib/only-datacenter.ts";
import { NotLoaded } from "./not-loaded.tsx";

// An installation needs only one of the two.
const AllDatacenters = lazy(() =>
  import("./all-datacenters.tsx").then((module) => ({ default: module.AllDatacenters })),
);
const DatacenterView = lazy(() =>
  import("./datacenter-view.tsx").then((module) => ({ default: module.DatacenterView })),
);

/** The page of the only datacenter, or else the open alerts and a table of all datacenters. */
export function Overview({ demo }: { demo: string | null }) {
  const { data: list, error, dataUpdatedAt, refetch } = useQuery(verdictsQuery);
  if (list === undefined) return <NotLoaded title="Overview" error={error} onRetry={() => void refetch()} />;
  if (list.datacenters.length + list.unreached.length === 0) return <NoCluster />;
  const only = onlyDatacenter(list);
  const waiting = <NotLoaded title="Overview" error={null} onRetry={refetch} />;
  return (
    <>
      {only === null && error !== null && <StaleBanner error={error} at={dataUpdatedAt} />}
      <LazyContent fallback={waiting}>
        {only === null ? (
          <AllDatacenters list={list} demo={demo} />
        ) : (
          <DatacenterView place={only} demo={demo} />
        )}
      </LazyContent>
    </>
  );
}

function NoCluster() {
  return (
    <>
      <PageHead title="Overview" />
      <Panel>
        <Empty
          title="No Consul cluster connected"
          actions={
            <Button
              component={Link}
              href="/clusters"
              variant="primary"
              leftSection={<IconPlugConnected aria-hidden />}
            >
              Connect a cluster
            </Button>
          }
        >
          Connect a cluster to take its first snapshot.
        </Empty>
      </Panel>
    </>
  );
}
