"use client";
import { Switch } from "@mantine/core";
import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import { SkeletonList } from "#app/_ui/status/skeleton-rows.tsx";
import { formatShortList } from "#core/kernel/text/format-text.ts";
import type { BackupPlanState } from "../_lib/use-backup-plan.ts";

const parts = [
  ["schedule", "Take a snapshot every hour"],
  ["retention", "Delete old snapshots automatically"],
  ["drill", "Run a restore drill every week"],
] as const;

/** The parts of the plan for a new cluster, in the setup and after "Add cluster". */
export function BackupPlanFields({ plan }: { plan: BackupPlanState }) {
  const { cluster, datacenters, offers, error, isReady, isChosen, choose } = plan;
  return (
    <>
      {offers === null && error === null && <SkeletonList rows={3} />}
      {offers !== null &&
        parts.map(([part, label]) => (
          <Switch
            key={part}
            label={<b className="med">{label}</b>}
            description={offers[part].text}
            checked={isChosen(part)}
            disabled={offers[part].state === "unavailable"}
            onChange={(event) => choose(part, event.currentTarget.checked)}
          />
        ))}
      {datacenters.length > 0 && (
        <Note>
          When you finish, Snapkeep takes the first snapshot of{" "}
          {formatShortList(datacenters.map((dc) => formatDatacenterLabel(dc)))}.
        </Note>
      )}
      {datacenters.length === 0 && isReady && (
        <Note tone="warn" title={`No datacenters found in ${cluster.name} yet.`}>
          Snapkeep keeps checking. You can also finish without a first snapshot.
        </Note>
      )}
      <ErrorNote title="Could not load the suggested settings." error={error} />
    </>
  );
}
