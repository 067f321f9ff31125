"use client";

import { Button } from "@mantine/core";
import { Link } from "#app/_ui/controls/link.tsx";
import { ErrorPanel } from "#app/_ui/status/error-panel.tsx";
import { useTimes } from "#app/_ui/text/time.tsx";
import type { Comparison } from "#core/inspect/comparisons/contract.ts";
import { describeSnapshot } from "../_lib/side-words.ts";

type Props = { comparison: Comparison; isLive: boolean; onAgain: () => void };

export function FailedPanel({ comparison, isLive, onAgain }: Props) {
  const times = useTimes();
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
        : `${describeSnapshot(broken, times)} is damaged or missing, so its contents can't be compared. Choose another snapshot above.`}
    </ErrorPanel>
  );
}
