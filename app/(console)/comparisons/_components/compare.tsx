"use client";

import { lazy, useCallback } from "react";
import { useUrlState } from "#app/_client/use-url-state.ts";
import { DatacenterSelect } from "#app/_ui/clusters/datacenter-select.tsx";
import { Crumbs } from "#app/_ui/layout/crumbs.tsx";
import { LazyContent } from "#app/_ui/layout/lazy.tsx";
import { Panel } from "#app/_ui/layout/panel.tsx";
import { ErrorPanel } from "#app/_ui/status/error-panel.tsx";
import { SkeletonList } from "#app/_ui/status/skeleton-rows.tsx";
import { datacenterOf } from "#app/_ui/text/snapshot-name.ts";
import type { Comparison } from "#core/inspect/comparisons/contract.ts";
import { type ChangeParams, type CompareParams, compareParams, live, pairOf } from "../_lib/params.ts";
import { CompareHead } from "./compare-head.tsx";
import { FailedPanel } from "./failed-panel.tsx";
import { OtherSide } from "./other-side.tsx";
import { RunningPanel } from "./running-panel.tsx";
import classes from "./side-cards.module.css";
import { SideCards } from "./side-cards.tsx";
import { SideNotes } from "./side-notes.tsx";
import { type ComparisonState, useComparison } from "./use-comparison.ts";

const Workspace = lazy(() => import("./workspace.tsx").then((module) => ({ default: module.Workspace })));

/** Compares two snapshots, or one with the live cluster. The URL has the complete state. */
export function Compare() {
  const [params, setParams] = useUrlState(compareParams);
  const change = useCallback<ChangeParams>((next, how = "replace") => setParams(next, how), [setParams]);
  const setId = useCallback((id: string) => change({ id }), [change]);
  const state = useComparison(params, setId);
  // Only a preflight has the live cluster as A. A new comparison has it as B.
  const shown = state.a.side?.snapshotId === null ? pairOf(live, params.a) : params;
  const pick = (a: string | null, b: string | null) =>
    change(a === live ? pairOf(b, a) : pairOf(a, b), "push");
  const named = [state.a.side, state.b.side].find((side) => side?.datacenter);
  return (
    <>
      <Crumbs
        items={[
          { label: "Snapshots", href: "/snapshots" },
          { label: named ? `Compare ${datacenterOf(named)}` : "Compare" },
        ]}
      />
      <CompareHead state={state} />
      <SideCards params={shown} state={state} onPick={pick} />
      {params.b === live && state.a.side?.clusterId === null && (
        <div className={classes.liveChoice}>
          <DatacenterSelect
            label="Live datacenter"
            description="This file isn't assigned to a cluster, so you can compare it with any datacenter."
            value={state.liveDc}
            onChange={(dc) =>
              dc && change({ cluster: dc.clusterId, datacenter: dc.datacenter, id: null, key: null }, "push")
            }
          />
        </div>
      )}
      {params.a === null || params.b === null ? (
        <OtherSide a={params.a} b={params.b} known={state.a.side ?? state.b.side} onPick={pick} />
      ) : (
        <Body params={params} state={state} onChange={change} />
      )}
    </>
  );
}

type BodyProps = { params: CompareParams; state: ComparisonState; onChange: ChangeParams };

function Body({ params, state, onChange }: BodyProps) {
  const { comparison } = state;
  const again = () => {
    state.retry();
    // The live cluster at another time is another comparison.
    if (params.b === live) onChange({ id: null, key: null });
  };
  if (comparison === undefined) return <NotYet params={params} state={state} onAgain={again} />;
  switch (comparison.state) {
    case "running":
      return <RunningPanel comparison={comparison} />;
    case "failed":
      return <FailedPanel comparison={comparison} isLive={params.b === live} onAgain={again} />;
    case "ready":
      return <Ready comparison={comparison} params={params} state={state} onChange={onChange} />;
    default:
      return comparison.state satisfies never;
  }
}

function Ready({ comparison, params, state, onChange }: BodyProps & { comparison: Comparison }) {
  return (
    <>
      <SideNotes state={state} />
      <LazyContent fallback={<Waiting />}>
        <Workspace key={comparison.id} comparison={comparison} params={params} onChange={onChange} />
      </LazyContent>
    </>
  );
}

type NotYetProps = { params: CompareParams; state: ComparisonState; onAgain: () => void };

function NotYet({ params, state, onAgain }: NotYetProps) {
  const gone = state.a.error ?? state.b.error;
  if (gone !== null) {
    return (
      <ErrorPanel title={`Could not load snapshot ${state.a.error === null ? "B" : "A"}`} error={gone}>
        Choose another snapshot above.
      </ErrorPanel>
    );
  }
  if (params.b === live && params.id === null && state.a.side !== null && state.liveDc === null) return null;
  if (state.error !== null) {
    const wasLive = params.b === live && params.id !== null;
    return (
      <ErrorPanel
        title={wasLive ? "This comparison has expired" : "Could not start the comparison"}
        error={state.error}
        onRetry={onAgain}
      >
        {wasLive
          ? "It used the live data of that time. Try again to compare with the current data."
          : "No Consul data or archives were changed."}
      </ErrorPanel>
    );
  }
  return <Waiting />;
}

function Waiting() {
  return (
    <Panel aria-busy="true">
      <span className="sr-only" role="status">
        Loading the comparison
      </span>
      <SkeletonList rows={12} />
    </Panel>
  );
}
