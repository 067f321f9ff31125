"use client";

import { lazy, useCallback } from "react";
import { useUrlState } from "#app/_client/url/use-url-state.ts";
import { Crumbs } from "#app/_ui/layout/crumbs.tsx";
import { LazyContent, LazyControl } from "#app/_ui/layout/lazy.tsx";
import { pageFill } from "#app/_ui/layout/page-fill.ts";
import { Panel } from "#app/_ui/layout/panel.tsx";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { SkeletonList } from "#app/_ui/status/skeleton-rows.tsx";
import { formatSnapshotDatacenter } from "#app/_ui/text/snapshot-name.ts";
import {
  type CompareParams,
  compareParams,
  createCompareParams,
  liveSideParam,
  type UpdateCompareParams,
} from "../_lib/params.ts";
import css from "./compare.module.css";
import { CompareHead } from "./compare-head.tsx";
import { DifferencesPanel } from "./panel/differences-panel.tsx";
import { ComparisonSidesBar } from "./sides.tsx";
import { type ComparisonState, useStartOrLoadComparison } from "./use-comparison.ts";
import { type LoadedDifferences, useDifferences } from "./use-differences.ts";
import { type DifferenceRestoreState, useDifferenceRestore } from "./use-restore.ts";

const ComparisonNotReady = lazy(() =>
  import("./not-ready.tsx").then((module) => ({ default: module.ComparisonNotReady })),
);
const LiveDatacenterField = lazy(() =>
  import("./datacenter-field.tsx").then((module) => ({ default: module.LiveDatacenterField })),
);
const PlanTargetOptions = lazy(() =>
  import("./restore-options.tsx").then((module) => ({ default: module.PlanTargetOptions })),
);
const ChoiceCarrier = lazy(() =>
  import("./choice-carrier.tsx").then((module) => ({ default: module.ChoiceCarrier })),
);
const ChoiceNotes = lazy(() =>
  import("./choice-notes.tsx").then((module) => ({ default: module.ChoiceNotes })),
);
const SideNotes = lazy(() => import("./side-notes.tsx").then((module) => ({ default: module.SideNotes })));
const OtherSideSuggestions = lazy(() =>
  import("./other-side.tsx").then((module) => ({ default: module.OtherSideSuggestions })),
);
const NothingDiffers = lazy(() =>
  import("./nothing-differs.tsx").then((module) => ({ default: module.NothingDiffers })),
);
const LostWritesNotes = lazy(() =>
  import("./lost-writes-notes.tsx").then((module) => ({ default: module.LostWritesNotes })),
);

/** Compares two snapshots, or one with the live cluster. The URL has everything but the checkboxes. */
export function ComparisonPageView() {
  const [params, change] = useUrlState(compareParams);
  const setId = useCallback((id: string) => change({ id }), [change]);
  const state = useStartOrLoadComparison(params, setId);
  const differences = useDifferences(state.comparison, params);
  const restore = useDifferenceRestore(differences);
  const pickSides = (a: string | null, b: string | null) => change(createCompareParams(a, b), "push");
  const compareAgain = () => {
    state.retry();
    // The live cluster at another time is another comparison.
    if (params.b === liveSideParam) change({ id: null, key: null });
  };
  const sideWithDatacenter = [state.a.side, state.b.side].find((side) => side?.datacenter);
  const name =
    params.view === "lost" ? "Lost writes" : params.b === liveSideParam ? "Compare with now" : "Compare";
  return (
    <>
      <Crumbs
        items={[
          { label: "Snapshots", href: "/snapshots" },
          ...(sideWithDatacenter ? [{ label: formatSnapshotDatacenter(sideWithDatacenter) }] : []),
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
        onAgain={compareAgain}
      />
      <ComparisonSidesBar params={params} state={state} isForRestore={restore !== null} onPick={pickSides}>
        {params.b === liveSideParam && state.a.side?.clusterId === null && (
          <LazyControl>
            <LiveDatacenterField state={state} onChange={change} />
          </LazyControl>
        )}
        {restore !== null && (params.b !== liveSideParam || restore.hasOwnTarget || restore.token !== "") && (
          <LazyControl>
            <PlanTargetOptions restore={restore} isLive={params.b === liveSideParam} />
          </LazyControl>
        )}
      </ComparisonSidesBar>
      {params.a === null || params.b === null ? (
        <LazyContent>
          <OtherSideSuggestions params={params} state={state} onPick={pickSides} />
        </LazyContent>
      ) : differences === null ? (
        <LazyContent fallback={<Waiting />}>
          <ComparisonNotReady params={params} state={state} onAgain={compareAgain}>
            <Waiting />
          </ComparisonNotReady>
        </LazyContent>
      ) : (
        <>
          {(restore?.hasOwnTarget || !areVerifiedFromSameDatacenter(state)) && (
            <LazyContent>
              <SideNotes state={state} restore={restore} />
            </LazyContent>
          )}
          {restore?.error && <ErrorNote title="Could not create the plan." error={restore.error} />}
          {restore !== null && (restore.emptiedGroups.length > 0 || restore.isUnsaved) && (
            <LazyContent>
              <ChoiceNotes state={restore} />
            </LazyContent>
          )}
          {restore?.carry ? (
            <LazyContent fallback={<Waiting />}>
              <ChoiceCarrier carry={restore.carry}>
                <Waiting />
              </ChoiceCarrier>
            </LazyContent>
          ) : (
            <Ready differences={differences} restore={restore} params={params} onChange={change} />
          )}
        </>
      )}
    </>
  );
}

/** Two good sides of one datacenter need no note. */
const areVerifiedFromSameDatacenter = ({ a: { side: a }, b: { side: b } }: ComparisonState): boolean =>
  a?.state === "verified" &&
  b?.state === "verified" &&
  a.clusterId === b.clusterId &&
  a.datacenter === b.datacenter;

type ReadyProps = {
  differences: LoadedDifferences;
  restore: DifferenceRestoreState | null;
  params: CompareParams;
  onChange: UpdateCompareParams;
};

function Ready(props: ReadyProps) {
  const { differences, params, onChange } = props;
  const { comparison, outline, list, focus, listId } = differences;
  const isEmpty = outline?.total === 0 && (!params.churn || outline.churn === 0);
  const isLost = focus.view === "lost";
  return (
    <LazyContent fallback={<Waiting />}>
      {isLost && list !== undefined && <LostWritesNotes list={list} onChange={onChange} />}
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
