"use client";

import { lazy, useCallback } from "react";
import { useUrlState } from "#app/_client/use-url-state.ts";
import { Crumbs } from "#app/_ui/layout/crumbs.tsx";
import { LazyContent, LazyControl } from "#app/_ui/layout/lazy.tsx";
import { pageFill } from "#app/_ui/layout/page-fill.ts";
import { Panel } from "#app/_ui/layout/panel.tsx";
import { ErrorNote, ErrorPanel } from "#app/_ui/status/error-panel.tsx";
import { SkeletonList } from "#app/_ui/status/skeleton-rows.tsx";
import { datacenterOf } from "#app/_ui/text/snapshot-name.ts";
import { type ChangeParams, type CompareParams, compareParams, live, pairOf } from "../_lib/params.ts";
import css from "./compare.module.css";
import { CompareHead } from "./compare-head.tsx";
import { DatacenterField, DifferencesPanel } from "./later.ts";
import { RestoreOptions } from "./restore-options.tsx";
import { SideNotes } from "./side-notes.tsx";
import { Sides } from "./sides.tsx";
import { type ComparisonState, useComparison } from "./use-comparison.ts";
import { type Differences, useDifferences } from "./use-differences.ts";
import { type Restore, useRestore } from "./use-restore.ts";

const RunningPanel = lazy(() =>
  import("./running-panel.tsx").then((module) => ({ default: module.RunningPanel })),
);
const FailedPanel = lazy(() =>
  import("./failed-panel.tsx").then((module) => ({ default: module.FailedPanel })),
);
const OtherSide = lazy(() => import("./other-side.tsx").then((module) => ({ default: module.OtherSide })));
const NothingDiffers = lazy(() =>
  import("./nothing-differs.tsx").then((module) => ({ default: module.NothingDiffers })),
);
const LostWritesNotes = lazy(() =>
  import("./lost-writes-notes.tsx").then((module) => ({ default: module.LostWritesNotes })),
);

/** Compares two snapshots, or one with the live cluster. The URL has everything but the checkboxes. */
export function Compare() {
  const [params, setParams] = useUrlState(compareParams);
  const change = useCallback<ChangeParams>((next, how = "replace") => setParams(next, how), [setParams]);
  const setId = useCallback((id: string) => change({ id }), [change]);
  const state = useComparison(params, setId);
  const differences = useDifferences(state.comparison, params);
  const restore = useRestore(differences);
  const pick = (a: string | null, b: string | null) => change(pairOf(a, b), "push");
  const again = () => {
    state.retry();
    // The live cluster at another time is another comparison.
    if (params.b === live) change({ id: null, key: null });
  };
  const named = [state.a.side, state.b.side].find((side) => side?.datacenter);
  const name = params.view === "lost" ? "Lost writes" : params.b === live ? "Compare with now" : "Compare";
  return (
    <>
      <Crumbs
        items={[
          { label: "Snapshots", href: "/snapshots" },
          ...(named ? [{ label: datacenterOf(named) }] : []),
          { label: name },
        ]}
      />
      <CompareHead
        name={name}
        params={params}
        state={state}
        differences={differences}
        restore={restore}
        onChange={change}
        onAgain={again}
      />
      <Sides params={params} state={state} isForRestore={restore !== null} onPick={pick}>
        {params.b === live && state.a.side?.clusterId === null && (
          <LazyControl>
            <DatacenterField
              label="Live datacenter"
              value={state.liveDc}
              onChange={({ clusterId, datacenter }) =>
                change({ cluster: clusterId, datacenter, id: null, key: null }, "push")
              }
            />
          </LazyControl>
        )}
        {restore !== null && <RestoreOptions restore={restore} isLive={params.b === live} />}
      </Sides>
      {params.a === null || params.b === null ? (
        <LazyContent>
          <OtherSide a={params.a} b={params.b} known={state.a.side ?? state.b.side} onPick={pick} />
        </LazyContent>
      ) : differences === null ? (
        <LazyContent fallback={<Waiting />}>
          <NotReady params={params} state={state} onAgain={again} />
        </LazyContent>
      ) : (
        <>
          <SideNotes state={state} target={restore?.hasOwnTarget ? restore.target : null} />
          {restore?.error && <ErrorNote title="Could not create the plan." error={restore.error} />}
          <Ready differences={differences} restore={restore} params={params} onChange={change} />
        </>
      )}
    </>
  );
}

type ReadyProps = {
  differences: Differences;
  restore: Restore | null;
  params: CompareParams;
  onChange: ChangeParams;
};

function Ready(props: ReadyProps) {
  const { differences, params, onChange } = props;
  const { comparison, outline, list, focus, listId } = differences;
  const isEmpty = outline?.total === 0 && (!params.churn || outline.churn === 0);
  const isLost = focus.view === "lost";
  return (
    <LazyContent fallback={<Waiting />}>
      {isLost && list !== undefined && (
        <LostWritesNotes list={list} onShowAll={() => onChange({ view: null }, "push")} />
      )}
      {isEmpty && !isLost && (
        <NothingDiffers comparison={comparison} hidden={outline.churn} onChange={onChange} />
      )}
      {!isEmpty && (
        <Panel
          className={`${pageFill} ${css.differences}`}
          aria-label={isLost ? "Lost writes" : "Differences"}
        >
          <DifferencesPanel key={listId} {...props} />
        </Panel>
      )}
    </LazyContent>
  );
}

type NotReadyProps = { params: CompareParams; state: ComparisonState; onAgain: () => void };

function NotReady({ params, state, onAgain }: NotReadyProps) {
  const { comparison } = state;
  if (comparison?.state === "running") return <RunningPanel comparison={comparison} />;
  if (comparison?.state === "failed")
    return <FailedPanel comparison={comparison} isLive={params.b === live} onAgain={onAgain} />;
  const gone = state.a.error ?? state.b.error;
  if (gone !== null) {
    return (
      <ErrorPanel title="Could not load the snapshot" error={gone}>
        Choose another snapshot above.
      </ErrorPanel>
    );
  }
  if (params.b === live && params.id === null && state.a.side !== null && state.liveDc === null)
    return (
      <p className="t2">This file isn't assigned to a cluster, so you can compare it with any datacenter.</p>
    );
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
