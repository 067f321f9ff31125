"use client";

import { IconArrowForwardUp } from "@tabler/icons-react";
import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import { buildDifferencesHref } from "#app/_client/url/restore-url.ts";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { DialogSlot } from "#app/_ui/dialogs/dialog-slot.tsx";
import { lazyDialog } from "#app/_ui/dialogs/lazy-dialog.tsx";
import { useDialog } from "#app/_ui/dialogs/use-dialog.ts";
import { Panel } from "#app/_ui/layout/panel.tsx";
import { StepsAfterRestore } from "#app/_ui/restores/next-steps.tsx";
import layout from "#app/_ui/restores/restore-page.module.css";
import { Note } from "#app/_ui/status/note.tsx";
import { Time } from "#app/_ui/text/time.tsx";
import type { PartialRestore } from "#core/restore/partial/contract.ts";
import { isInEffect } from "../_lib/partial-restore-text.ts";

/** What to check and do after a partial restore, and its undo. */
export function ResultRail({ row }: { row: PartialRestore }) {
  return (
    <div className={layout.column}>
      {row.clusterId !== null && isInEffect(row) ? (
        <ResultSteps row={row} clusterId={row.clusterId} />
      ) : (
        <StepsAfterRestore steps={row.nextSteps} />
      )}
      <Undo row={row} />
    </div>
  );
}

function ResultSteps({ row, clusterId }: { row: PartialRestore; clusterId: string }) {
  const dc = { clusterId, datacenter: row.datacenter };
  return (
    <StepsAfterRestore steps={row.nextSteps}>
      <li>
        <div className="med">Check what still differs</div>
        <p className="t2">
          If keys were deleted, an application may have written defaults to {formatDatacenterLabel(row)}{" "}
          before Snapkeep noticed.
        </p>
        <div>
          <GuardedButton
            permission="snapshot.take"
            scopes={[dc]}
            size="xs"
            href={buildDifferencesHref(row.snapshotId, dc)}
          >
            Compare with now
          </GuardedButton>
        </div>
      </li>
    </StepsAfterRestore>
  );
}

const UndoDialog = lazyDialog(() => import("./undo-dialog.tsx"), "UndoDialog");

/** Offers to undo the restore. Explains the reason if that isn't possible. */
function Undo({ row }: { row: PartialRestore }) {
  const dialog = useDialog<string>();
  return (
    <>
      {row.canUndo && (
        <Panel aria-label="Undo" className={layout.confirm}>
          <GuardedButton
            permission="restore.run"
            scopes={[row]}
            leftSection={<IconArrowForwardUp aria-hidden />}
            onClick={() => dialog.open(row.id)}
          >
            Undo…
          </GuardedButton>
          <span className="fs12 t3">
            You can undo this restore until <Time at={row.valuesKeptUntil} as="day" />.
          </span>
        </Panel>
      )}
      {!row.canUndo && row.withoutUndoText !== null && (
        <Note tone="warn" title="This restore can't be undone.">
          {row.withoutUndoText}
        </Note>
      )}
      <DialogSlot dialog={dialog}>{(common) => <UndoDialog row={row} {...common} />}</DialogSlot>
    </>
  );
}
