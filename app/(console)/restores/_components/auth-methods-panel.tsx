"use client";

import { IconKey } from "@tabler/icons-react";
import { lazy } from "react";
import { datacenterLabel } from "#app/_client/datacenter-label.ts";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { DialogSlot } from "#app/_ui/dialogs/dialog-slot.tsx";
import { useDialog } from "#app/_ui/dialogs/use-dialog.ts";
import { Panel, PanelHeader } from "#app/_ui/layout/panel.tsx";
import layout from "#app/_ui/restores/restore-page.module.css";
import { Time } from "#app/_ui/text/time.tsx";
import type { RestoreDetail } from "#core/restore/full/contract.ts";
import { writeAuthMethods } from "../actions.ts";

const TokenActionDialog = lazy(() =>
  import("./token-action-dialog.tsx").then((module) => ({ default: module.TokenActionDialog })),
);

/**
 * Old Consul versions leave auth methods out of their snapshots. This panel restores them, after a restore as well as
 * after a rollback.
 */
export function AuthMethodsPanel({ row }: { row: RestoreDetail }) {
  const dialog = useDialog<string>();
  const kept = row.authMethods;
  if (kept === null) return null;
  return (
    <Panel>
      <PanelHeader title="Auth methods" sub="saved with the safety snapshot" />
      <div className={layout.confirm}>
        <p className="t2">
          These existed before the restore. Older Consul versions save only the first auth method in a
          snapshot, so the others may be missing now.
        </p>
        <ul className="stack" style={{ gap: 4 }} aria-label="Saved auth methods">
          {kept.methods.map(({ name, type }) => (
            <li key={name} className="row between">
              <span className="mono trunc">{name}</span>
              <span className="t3 fs12">{type}</span>
            </li>
          ))}
        </ul>
        <GuardedButton
          permission="restore.run"
          scopes={[row]}
          reason={kept.whyNot}
          fullWidth
          leftSection={<IconKey aria-hidden />}
          onClick={() => dialog.open(row.id)}
        >
          Recreate missing auth methods…
        </GuardedButton>
        <span className="fs12 t3" role="status">
          {kept.whyNot ??
            (kept.writtenBackAt !== null && (
              <>
                Recreated <Time at={kept.writtenBackAt} />
              </>
            ))}
        </span>
      </div>
      <DialogSlot dialog={dialog}>
        {(common, id) => (
          <TokenActionDialog
            id={id}
            act={writeAuthMethods}
            title={`Recreate auth methods in ${datacenterLabel(row)}`}
            verb="Recreate"
            failed="Could not recreate all auth methods."
            {...common}
          >
            Missing auth methods are created again with their previous configuration. Existing ones are not
            changed.
          </TokenActionDialog>
        )}
      </DialogSlot>
    </Panel>
  );
}
