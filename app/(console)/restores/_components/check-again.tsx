"use client";

import { IconGitCompare } from "@tabler/icons-react";
import { lazy } from "react";
import { datacenterLabel } from "#app/_client/datacenter-label.ts";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { DialogSlot } from "#app/_ui/dialogs/dialog-slot.tsx";
import { useDialog } from "#app/_ui/dialogs/use-dialog.ts";
import { Panel, PanelHeader } from "#app/_ui/layout/panel.tsx";
import layout from "#app/_ui/restores/restore-page.module.css";
import { Time } from "#app/_ui/text/time.tsx";
import type { RestoreDetail } from "#core/restore/full/contract.ts";
import { checkAgain } from "../actions.ts";

const TokenActionDialog = lazy(() =>
  import("./token-action-dialog.tsx").then((module) => ({ default: module.TokenActionDialog })),
);

/** Checks an unknown outcome again. The datacenter only has to respond once. */
export function CheckAgain({ row }: { row: RestoreDetail }) {
  const dialog = useDialog<string>();
  if (!row.canCheckAgain) return null;
  return (
    <Panel>
      <PanelHeader title={`Current data in ${datacenterLabel(row)}`} />
      <div className={layout.confirm}>
        <p className="t2">
          {row.checkedAt === null ? (
            "Not compared yet."
          ) : (
            <>
              Last compared at <Time at={row.checkedAt} />.
            </>
          )}{" "}
          Comparing takes a new snapshot and doesn't change anything.
        </p>
        <GuardedButton
          permission="restore.run"
          scopes={[row]}
          fullWidth
          variant="primary"
          leftSection={<IconGitCompare aria-hidden />}
          onClick={() => dialog.open(row.id)}
        >
          Compare again…
        </GuardedButton>
      </div>
      <DialogSlot dialog={dialog}>
        {(common, id) => (
          <TokenActionDialog
            id={id}
            act={checkAgain}
            title={`Compare current data in ${datacenterLabel(row)}`}
            verb="Compare"
            failed="Could not compare the data."
            {...common}
          >
            Takes a new snapshot of {datacenterLabel(row)} and compares it with the restored snapshot
            {row.safetySnapshot === null ? "" : " and the safety snapshot"}. Nothing is changed.
          </TokenActionDialog>
        )}
      </DialogSlot>
    </Panel>
  );
}
