"use client";

import { IconArrowBackUp, IconShieldCheck } from "@tabler/icons-react";
import { lazy } from "react";
import { datacenterLabel } from "#app/_client/datacenter-label.ts";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { Link } from "#app/_ui/controls/link.tsx";
import { DialogSlot } from "#app/_ui/dialogs/dialog-slot.tsx";
import { useDialog } from "#app/_ui/dialogs/use-dialog.ts";
import { Panel, PanelHeader } from "#app/_ui/layout/panel.tsx";
import layout from "#app/_ui/restores/restore-page.module.css";
import { pointInTime } from "#app/_ui/restores/restore-words.ts";
import { Note } from "#app/_ui/status/note.tsx";
import { formatBytes } from "#app/_ui/text/format.ts";
import { useTimes } from "#app/_ui/text/time.tsx";
import type { RestoreDetail } from "#core/restore/full/contract.ts";
import classes from "./restores.module.css";

const ReturnDialog = lazy(() =>
  import("./return-dialog.tsx").then((module) => ({ default: module.ReturnDialog })),
);

/** Offers the rollback while it is possible. */
export function SafetyPanel({ row }: { row: RestoreDetail }) {
  const times = useTimes();
  const dialog = useDialog<string>();
  const safety = row.safetySnapshot;
  if (safety === null) return <NoSafety row={row} />;
  const back = row.returnedBy.at(-1);
  return (
    <Panel>
      <PanelHeader title="Roll back" />
      <div className={layout.confirm}>
        <p className="t2">
          Reset {datacenterLabel(row)} to {pointInTime(safety.takenAt, times)}, right before this{" "}
          {row.returnOf === null ? "restore" : "rollback"}. Everything written since then is lost.
        </p>
        <SafetyCard safety={safety} />
        {back !== undefined && (
          <Link className="link" href={`/restores/${back}`}>
            Rolled back by <span className="mono">{back}</span>
          </Link>
        )}
        <GuardedButton
          permission="restore.run"
          scopes={[row]}
          reason={row.canReturn ? null : (row.whyNoReturn ?? "Nothing to roll back to")}
          fullWidth
          variant="danger-outline"
          leftSection={<IconArrowBackUp aria-hidden />}
          onClick={() => dialog.open(row.id)}
        >
          Roll back…
        </GuardedButton>
        {!row.canReturn && row.whyNoReturn !== null && <span className="fs12 t3">{row.whyNoReturn}</span>}
      </div>
      <DialogSlot dialog={dialog}>
        {(common) => <ReturnDialog row={row} snapshotId={safety.id} takenAt={safety.takenAt} {...common} />}
      </DialogSlot>
    </Panel>
  );
}

function SafetyCard({ safety }: { safety: NonNullable<RestoreDetail["safetySnapshot"]> }) {
  const facts = [formatBytes(safety.archiveBytes), safety.state, safety.pinned ? "pinned" : "not pinned"];
  return (
    <div className={classes.card}>
      <IconShieldCheck
        size={16}
        className={safety.state === "verified" ? "c-good" : "c-warn"}
        aria-hidden
        style={{ flex: "none" }}
      />
      <div className="grow">
        <div className="med mono trunc">{safety.id}</div>
        <div className="fs12 t3">{facts.join(", ")}</div>
      </div>
      <Link className="link fs12" href={`/snapshots/${safety.id}`} aria-label="Open the safety snapshot">
        Open
      </Link>
    </div>
  );
}

/** Reminds the user that a rollback isn't possible, although they chose so. */
function NoSafety({ row }: { row: RestoreDetail }) {
  if (row.withoutSafetyReason === null) return null;
  return (
    <Panel>
      <PanelHeader title="Roll back" />
      <div className={layout.confirm}>
        <Note tone="warn" title="No safety snapshot.">
          Snapkeep can't bring back the previous data of {datacenterLabel(row)}.
        </Note>
        <p className="t2">Reason for skipping it: {row.withoutSafetyReason}</p>
      </div>
    </Panel>
  );
}
