"use client";

import { Button } from "@mantine/core";
import { IconCamera, IconGitCompare } from "@tabler/icons-react";
import type { ReactNode } from "react";
import { Link } from "#app/_ui/controls/link.tsx";
import { Panel, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { ErrorPanel } from "#app/_ui/status/error-panel.tsx";
import { type Phase, Phases } from "#app/_ui/status/phases.tsx";
import { ProgressBar } from "#app/_ui/status/progress-bar.tsx";
import { RemoteArchiveNote } from "#app/_ui/status/remote-archive-note.tsx";
import { formatSnapshotDatacenter } from "#app/_ui/text/snapshot-name.ts";
import { Ago, useTimeFormatters } from "#app/_ui/text/time.tsx";
import type { Comparison } from "#core/inspect/comparisons/contract.ts";
import { type CompareParams, liveSideParam } from "../_lib/params.ts";
import { describeSideSnapshot } from "../_lib/side-text.ts";
import classes from "./compare.module.css";
import type { ComparisonState } from "./use-comparison.ts";

type NotReadyProps = {
  params: CompareParams;
  state: ComparisonState;
  onAgain: () => void;
  children: ReactNode;
};

/** Why there are no differences yet. It shows its children while the comparison starts. */
export function ComparisonNotReady({ params, state, onAgain, children }: NotReadyProps) {
  const { comparison } = state;
  if (comparison?.state === "running") return <RunningPanel comparison={comparison} />;
  if (comparison?.state === "failed")
    return <FailedPanel comparison={comparison} isLive={params.b === liveSideParam} onAgain={onAgain} />;
  const sideError = state.a.error ?? state.b.error;
  if (sideError !== null) {
    return (
      <ErrorPanel title="Could not load the snapshot" error={sideError}>
        Choose another snapshot above.
      </ErrorPanel>
    );
  }
  if (params.b === liveSideParam && params.id === null && state.a.side !== null && state.liveDc === null)
    return (
      <p className="t2">This file isn't assigned to a cluster, so you can compare it with any datacenter.</p>
    );
  if (state.error !== null) {
    const wasLive = params.b === liveSideParam && params.id !== null;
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
  return children;
}

type Props = { comparison: Comparison; isLive: boolean; onAgain: () => void };

function FailedPanel({ comparison, isLive, onAgain }: Props) {
  const times = useTimeFormatters();
  const broken = [comparison.a, comparison.b].find(
    ({ state, snapshotId }) => state === "corrupt" && snapshotId !== null,
  );
  return (
    <ErrorPanel
      title="Could not compare the snapshots"
      error={new Error(comparison.failureText ?? "Unknown error.")}
      onRetry={onAgain}
      actions={
        broken !== undefined && (
          <Button size="xs" component={Link} href={`/snapshots/${broken.snapshotId}`}>
            Open snapshot
          </Button>
        )
      }
    >
      {broken === undefined
        ? `No data was changed. ${isLive ? "Try again with the current state of the cluster, or choose a stored snapshot instead." : "Choose another snapshot above, or try again."}`
        : `${describeSideSnapshot(broken, times)} is damaged or missing, so its contents can't be compared. Choose another snapshot above.`}
    </ErrorPanel>
  );
}

/** The current step and its progress. The comparison continues if the user leaves the page. */
function RunningPanel({ comparison }: { comparison: Comparison }) {
  return (
    <Panel>
      <PanelHeader title="Comparing" sub={<Ago at={comparison.startedAt} units={2} suffix=" so far" />} />
      <div className={classes.running}>
        <RemoteArchiveNote snapshotId={comparison.a.snapshotId} />
        <RemoteArchiveNote snapshotId={comparison.b.snapshotId} />
        <Phases phases={listPhases(comparison)} />
        <p className="t3 fs12">Both archives are read in full. You can leave this page.</p>
        <span className="sr-only" role="status">
          {comparison.phase === "taking" ? "Taking a snapshot of the live cluster" : "Comparing"}
        </span>
      </div>
    </Panel>
  );
}

function listPhases(comparison: Comparison): Phase[] {
  const taking = comparison.phase === "taking";
  const phases: Phase[] = [];
  if (comparison.b.snapshotId === null) {
    phases.push({
      key: "taking",
      what: `Taking a snapshot of ${formatSnapshotDatacenter(comparison.b)}`,
      state: taking ? "run" : "done",
      icon: IconCamera,
      ...(taking ? renderPhaseProgress(comparison, "Taking") : {}),
    });
  }
  phases.push({
    key: "comparing",
    what: "Comparing records",
    state: taking ? "wait" : "run",
    icon: IconGitCompare,
    ...(taking ? {} : renderPhaseProgress(comparison, "Comparing")),
  });
  return phases;
}

function renderPhaseProgress(comparison: Comparison, label: string): Pick<Phase, "when" | "more"> {
  const percent = comparison.progress === null ? null : Math.floor(comparison.progress * 100);
  return {
    ...(percent === null ? {} : { when: <span className="tn">{percent}%</span> }),
    more: <ProgressBar percent={percent} label={label} />,
  };
}
