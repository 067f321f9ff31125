"use client";

import { IconCamera, IconGitCompare } from "@tabler/icons-react";
import { Panel, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { type Phase, Phases } from "#app/_ui/status/phases.tsx";
import { ProgressBar } from "#app/_ui/status/progress-bar.tsx";
import { RemoteArchiveNote } from "#app/_ui/status/remote-archive-note.tsx";
import { formatSnapshotDatacenter } from "#app/_ui/text/snapshot-name.ts";
import { Ago } from "#app/_ui/text/time.tsx";
import type { Comparison } from "#core/inspect/comparisons/contract.ts";
import classes from "./compare.module.css";

/** The current step and its progress. The comparison continues if the user leaves the page. */
export function RunningPanel({ comparison }: { comparison: Comparison }) {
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
      ...(taking ? describeProgress(comparison, "Taking") : {}),
    });
  }
  phases.push({
    key: "comparing",
    what: "Comparing records",
    state: taking ? "wait" : "run",
    icon: IconGitCompare,
    ...(taking ? {} : describeProgress(comparison, "Comparing")),
  });
  return phases;
}

function describeProgress(comparison: Comparison, label: string): Pick<Phase, "when" | "more"> {
  const percent = comparison.progress === null ? null : Math.floor(comparison.progress * 100);
  return {
    ...(percent === null ? {} : { when: <span className="tn">{percent}%</span> }),
    more: <ProgressBar percent={percent} label={label} />,
  };
}
