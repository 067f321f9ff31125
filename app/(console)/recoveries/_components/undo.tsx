"use client";

import { IconArrowForwardUp } from "@tabler/icons-react";
import { lazy } from "react";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { DialogSlot } from "#app/_ui/dialogs/dialog-slot.tsx";
import { useDialog } from "#app/_ui/dialogs/use-dialog.ts";
import { Panel } from "#app/_ui/layout/panel.tsx";
import layout from "#app/_ui/restores/restore-page.module.css";
import { Note } from "#app/_ui/status/note.tsx";
import { Time } from "#app/_ui/text/time.tsx";
import type { PartialRestore } from "#core/restore/partial/contract.ts";

const UndoDialog = lazy(() => import("./undo-dialog.tsx").then((module) => ({ default: module.UndoDialog })));

/** Offers to undo the restore. Explains the reason if that isn't possible. */
export function Undo({ row }: { row: PartialRestore }) {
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
