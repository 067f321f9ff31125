"use client";

import { IconPlayerStop } from "@tabler/icons-react";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { Panel, PanelBody, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { Phases } from "#app/_ui/status/phases.tsx";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import { describeSnapshotPhase } from "../../_lib/snapshot-text.ts";
import { listSnapshotPhases } from "../../_lib/take-phases.tsx";
import { cancelTake } from "../../actions.ts";
import classes from "./detail.module.css";

/** The progress of a snapshot or an upload, the same for every user. */
export function ProgressPanel({ row }: { row: SnapshotDetail }) {
  const cancel = useActionAndRefresh(() => cancelTake({ id: row.id }));
  if (row.state === "deleting") return null;
  const cancellable = row.progress?.cancellable === true;
  return (
    <Panel>
      <PanelHeader
        title={row.state === "uploading" ? "Uploading archive" : "Taking snapshot"}
        sub="The archive is stored only after its checksums are verified."
        actions={
          <GuardedButton
            permission="snapshot.take"
            scopes={[row]}
            reason={cancellable ? null : "Can't be cancelled at this stage"}
            size="xs"
            variant="danger-outline"
            leftSection={<IconPlayerStop size={14} aria-hidden />}
            loading={cancel.isPending}
            onClick={() => cancel.mutate()}
          >
            Cancel snapshot
          </GuardedButton>
        }
      />
      <PanelBody className={classes.progress}>
        <Phases phases={listSnapshotPhases(row)} />
        <ErrorNote title="Could not cancel the snapshot." error={cancel.error} />
        <p className="sr-only" role="status" aria-live="polite">
          {row.progress === null ? "" : describeSnapshotPhase(row.progress.phase, row.mode === "file")}
        </p>
      </PanelBody>
    </Panel>
  );
}
