"use client";

import { IconCamera, IconHourglassLow } from "@tabler/icons-react";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { Panel } from "#app/_ui/layout/panel.tsx";
import { Glyph } from "#app/_ui/status/glyph.tsx";
import { getStateSpec, toSnapshotStateName } from "#app/_ui/status/states.ts";
import { formatSnapshotDatacenter } from "#app/_ui/text/snapshot-name.ts";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import { isArchiveMissing, isRemoteOnly } from "#core/backup/snapshots/names.ts";
import { ensureFullStop } from "#core/kernel/text/sentence.ts";
import { reopenTakeDialog, showTakeProgress } from "../../_lib/take-store.ts";
import { FailureLines } from "../failure-lines.tsx";
import classes from "./detail.module.css";

/** Explains with Consul's own message why there is no archive, and offers the next step. */
export function FailurePanel({ row }: { row: SnapshotDetail }) {
  const tone = row.state === "cancelled" ? "idle" : "bad";
  return (
    <Panel className={classes.failure} aria-label="Error">
      <Glyph tone={tone} icon={getStateSpec(toSnapshotStateName(row)).icon} />
      <div className="grow stack gap12">
        <div>
          <h2 className={classes.failureTitle}>{formatFailureTitle(row)}</h2>
          <p className="t2">{explainArchiveState(row)}</p>
        </div>
        {row.state !== "corrupt" && <FailureLines row={row} />}
        {row.mode !== "file" && row.state !== "corrupt" && (
          <div className="row wrap">
            <Again row={row} />
          </div>
        )}
      </div>
    </Panel>
  );
}

function Again({ row }: { row: SnapshotDetail }) {
  const noLeader = row.failureCode === "consul_no_leader" && row.clusterId !== null;
  return (
    <>
      {noLeader && (
        <GuardedButton
          permission="snapshot.take"
          scopes={[row]}
          size="xs"
          variant="primary"
          leftSection={<IconHourglassLow size={14} aria-hidden />}
          onClick={() => showTakeProgress(row.id)}
        >
          Take stale snapshot…
        </GuardedButton>
      )}
      <GuardedButton
        permission="snapshot.take"
        scopes={[row]}
        size="xs"
        leftSection={<IconCamera size={14} aria-hidden />}
        onClick={() => reopenTakeDialog(row)}
      >
        Take snapshot…
      </GuardedButton>
    </>
  );
}

function formatFailureTitle(row: SnapshotDetail): string {
  if (row.state === "cancelled") return "This snapshot was cancelled";
  if (isArchiveMissing(row)) return "The archive of this snapshot is missing";
  if (row.state === "corrupt") return "This archive failed verification";
  if (row.failureCode === "consul_no_leader") return `No cluster leader in ${formatSnapshotDatacenter(row)}`;
  return row.mode === "file" ? "This archive was rejected" : "This snapshot failed";
}

function explainArchiveState(row: SnapshotDetail): string {
  // This message is Snapkeep's own, because the request to Consul had succeeded.
  const failureSentence = ensureFullStop(row.failureText ?? "");
  if (isArchiveMissing(row) && !isRemoteOnly(row))
    return `${failureSentence} Put ${row.id}.snap back into the archive folder. Snapkeep then verifies it automatically.`;
  if (isArchiveMissing(row)) return `${failureSentence} It can't be restored until a copy is available.`;
  if (row.state === "corrupt")
    return `${failureSentence} The archive is kept for inspection but can't be restored.`;
  return "Nothing was stored. Other snapshots are not affected.";
}
