"use client";

import type { ReactNode } from "react";
import { ErrorPanel } from "#app/_ui/status/error-panel.tsx";
import { type CompareParams, live } from "../_lib/params.ts";
import { FailedPanel } from "./failed-panel.tsx";
import { RunningPanel } from "./running-panel.tsx";
import type { ComparisonState } from "./use-comparison.ts";

type NotReadyProps = {
  params: CompareParams;
  state: ComparisonState;
  onAgain: () => void;
  children: ReactNode;
};

/** Why there are no differences yet. It shows its children while the comparison starts. */
export function NotReady({ params, state, onAgain, children }: NotReadyProps) {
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
  return children;
}
