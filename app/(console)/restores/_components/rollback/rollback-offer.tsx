"use client";

import { IconArrowBackUp } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import type { ReactNode } from "react";
import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { Link } from "#app/_ui/controls/link.tsx";
import { DialogSlot } from "#app/_ui/dialogs/dialog-slot.tsx";
import { lazyDialog } from "#app/_ui/dialogs/lazy-dialog.tsx";
import { useDialog } from "#app/_ui/dialogs/use-dialog.ts";
import { Note } from "#app/_ui/status/note.tsx";
import { useTimeFormatters } from "#app/_ui/text/time.tsx";
import type { RestoreDetail } from "#core/restore/full/contract.ts";
import { buildNewRestoreHref } from "#core/restore/full/names.ts";
import { restoreDetailQuery } from "../../queries.ts";

const RollbackDialog = lazyDialog(() => import("./rollback-dialog.tsx"), "RollbackDialog");

/** Offers the rollback, or says why it isn't possible. */
export function RollbackOffer({ row }: { row: RestoreDetail }) {
  const dialog = useDialog<string>();
  const times = useTimeFormatters();
  const safety = row.safetySnapshot;
  const mayHaveReplaced = row.state === "succeeded" || row.state === "unknown";
  if (safety === null || !mayHaveReplaced) return null;
  const rollbackId = row.returnedBy.at(-1);
  return (
    <>
      <GuardedButton
        permission="restore.run"
        scopes={[row]}
        reason={row.whyNoReturn}
        variant="danger-outline"
        leftSection={<IconArrowBackUp aria-hidden />}
        onClick={() => dialog.open(row.id)}
      >
        {row.returnOf === null ? "Roll back…" : "Reverse this rollback…"}
      </GuardedButton>
      <span className="fs12 t3">
        {row.whyNoReturn ?? `Rollback is available until ${times.exact(row.returnUntil)}.`}
      </span>
      {!row.canReturn && !row.isRolledBack && safety.state === "verified" && (
        <Link className="link" href={buildNewRestoreHref({ ...row, snapshotId: safety.id })}>
          Review a restore of the safety snapshot…
        </Link>
      )}
      {rollbackId !== undefined && (
        <Link className="link" href={`/restores/${rollbackId}`}>
          Open the rollback
        </Link>
      )}
      <DialogSlot dialog={dialog}>
        {(common) => <RollbackDialog row={row} snapshotId={safety.id} takenAt={safety.takenAt} {...common} />}
      </DialogSlot>
    </>
  );
}

type AgainProps = { restoreId: string; reason: string; children: ReactNode };

/** Repeats a rollback that didn't succeed. `children` are shown if its restore can no longer be rolled back directly. */
export function RollbackAgain({ restoreId, reason, children }: AgainProps) {
  const dialog = useDialog<string>();
  const { data: restore, isPending } = useQuery(restoreDetailQuery(restoreId));
  if (isPending || restore?.isRolledBack) return null;
  const safety = restore?.safetySnapshot;
  if (!restore?.canReturn || !safety) return children;
  return (
    <>
      <GuardedButton
        permission="restore.run"
        scopes={[restore]}
        leftSection={<IconArrowBackUp aria-hidden />}
        onClick={() => dialog.open(restoreId)}
      >
        Roll back again…
      </GuardedButton>
      <DialogSlot dialog={dialog}>
        {(common) => (
          <RollbackDialog
            row={restore}
            snapshotId={safety.id}
            takenAt={safety.takenAt}
            reason={reason}
            {...common}
          />
        )}
      </DialogSlot>
    </>
  );
}

export function NoRollbackNote({ row }: { row: RestoreDetail }) {
  if (row.safetySnapshot !== null || row.withoutSafetyReason === null) return null;
  return (
    <Note tone="warn" title="No safety snapshot.">
      Snapkeep can't roll back {formatDatacenterLabel(row)}. Reason for skipping the snapshot:{" "}
      {row.withoutSafetyReason}
    </Note>
  );
}
