"use client";

import { IconArrowForwardUp } from "@tabler/icons-react";
import { lazy } from "react";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { DialogSlot } from "#app/_ui/dialogs/dialog-slot.tsx";
import { useDialog } from "#app/_ui/dialogs/use-dialog.ts";
import { Panel, PanelHeader } from "#app/_ui/layout/panel.tsx";
import layout from "#app/_ui/restores/restore-page.module.css";
import { Note } from "#app/_ui/status/note.tsx";
import { Time } from "#app/_ui/text/time.tsx";
import type { PartialRestore } from "#core/restore/partial/contract.ts";
import { countOfSelected } from "../_lib/partial-restore-words.ts";

const UndoDialog = lazy(() => import("./undo-dialog.tsx").then((module) => ({ default: module.UndoDialog })));

/** Offers to undo the restore. Explains the reason if that isn't possible. */
export function UndoPanel({ row }: { row: PartialRestore }) {
  const dialog = useDialog<string>();
  if (!row.canUndo && row.withoutUndoText === null && dialog.shown === null) return null;
  return (
    <Panel aria-label="Undo">
      <PanelHeader title="Undo" />
      <div className={layout.confirm}>
        {row.canUndo ? (
          <>
            <p className="t2">
              You can reset {countOfSelected(row, row.counts.applied)} in {row.datacenter} to the previous
              state until <Time at={row.valuesKeptUntil} as="day" />. Anything changed since is skipped.
            </p>
            <GuardedButton
              permission="restore.run"
              scopes={[row]}
              fullWidth
              variant="danger-outline"
              leftSection={<IconArrowForwardUp aria-hidden />}
              onClick={() => dialog.open(row.id)}
            >
              Undo…
            </GuardedButton>
          </>
        ) : (
          row.withoutUndoText !== null && (
            <Note tone="warn" title="This can't be undone.">
              {row.withoutUndoText}
            </Note>
          )
        )}
      </div>
      <DialogSlot dialog={dialog}>{(common) => <UndoDialog row={row} {...common} />}</DialogSlot>
    </Panel>
  );
}
