"use client";
import { useQuery, useQueryClient } from "@tanstack/react-query";
import { usePathname } from "next/navigation";
import { type ReactNode, useEffect } from "react";
import { Awake } from "#app/_client/awake.ts";
import { followChanges, reloadMissedChanges } from "#app/_client/changes.ts";
import { datacentersQuery } from "#app/_client/cluster-queries.ts";
import { type KnownClusters, noteClusters } from "#app/_client/datacenter-label.ts";
import { AfterUpgrade } from "./after-upgrade.tsx";
import { BottomTabs } from "./bottom-tabs.tsx";
import { JobWatcher } from "./job-watcher.tsx";
import { LoadingBar } from "./loading-bar.tsx";
import { SessionEnd } from "./session-end.tsx";
import css from "./shell.module.css";
import { Shortcuts } from "./shortcuts.tsx";
import { SideBar } from "./side-bar.tsx";
import { StaleBanner } from "./stale-banner.tsx";
import { TopBar } from "./top-bar.tsx";
import { useReturnToLink } from "./use-return-to-link.ts";

/** Must be rendered before all components that show a datacenter. */
function DatacenterLabels({ clusters, ...rest }: KnownClusters): null {
  const { data } = useQuery(datacentersQuery);
  noteClusters({
    clusters: data === undefined ? clusters : [...data.datacenters, ...data.unreached],
    ...rest,
  });
  return null;
}

/** The sidebar, the top bar, the scrolling page, and the tabs on phones. */
export function Shell({ children, ...knownClusters }: KnownClusters & { children: ReactNode }) {
  const client = useQueryClient();
  const path = usePathname();
  useEffect(() => followChanges(client), [client]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: with every page that has come.
  useEffect(() => reloadMissedChanges(client), [client, path]);
  useReturnToLink();
  return (
    <>
      <DatacenterLabels {...knownClusters} />
      <a href="#page" className={css.skip}>
        Skip to content
      </a>
      <div className={css.app}>
        <SideBar />
        <div className={css.main}>
          <TopBar />
          <StaleBanner />
          <main id="page" className={css.page} tabIndex={-1}>
            {children}
          </main>
        </div>
        <BottomTabs />
      </div>
      <LoadingBar />
      <JobWatcher />
      <Shortcuts />
      <SessionEnd />
      <AfterUpgrade />
      <Awake />
    </>
  );
}
