"use client";

import { Button } from "@mantine/core";
import { Link } from "#app/_ui/controls/link.tsx";
import { ErrorPanel } from "#app/_ui/status/error-panel.tsx";
import type { Comparison } from "#core/inspect/comparisons/contract.ts";

type Props = { comparison: Comparison; isLive: boolean; onAgain: () => void };

export function FailedPanel({ comparison, isLive, onAgain }: Props) {
  const broken = (["a", "b"] as const).find(
    (name) => comparison[name].state === "corrupt" && comparison[name].snapshotId !== null,
  );
  return (
    <ErrorPanel
      title="Could not compare the snapshots"
      error={new Error(comparison.failureText ?? "Unknown error.")}
      onRetry={onAgain}
      actions={
        broken !== undefined && (
          <Button size="xs" component={Link} href={`/snapshots/${comparison[broken].snapshotId}`}>
            Open {broken.toUpperCase()}
          </Button>
        )
      }
    >
      {broken === undefined
        ? `No data was changed. ${isLive ? "Try again with the current state of the cluster, or choose a stored snapshot as B." : "Choose another snapshot above, or try again."}`
        : `${broken.toUpperCase()} is damaged or missing, so its contents can't be compared. Choose another snapshot above.`}
    </ErrorPanel>
  );
}
