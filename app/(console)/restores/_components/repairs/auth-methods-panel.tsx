"use client";

import { IconKey } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { DialogSlot } from "#app/_ui/dialogs/dialog-slot.tsx";
import { lazyDialog } from "#app/_ui/dialogs/lazy-dialog.tsx";
import { useDialog } from "#app/_ui/dialogs/use-dialog.ts";
import { Panel, PanelHeader } from "#app/_ui/layout/panel.tsx";
import layout from "#app/_ui/restores/restore-page.module.css";
import { Note } from "#app/_ui/status/note.tsx";
import { Time } from "#app/_ui/text/time.tsx";
import type { RestoreDetail } from "#core/restore/full/contract.ts";
import { writeAuthMethods } from "../../actions.ts";
import { authMethodsCheckQuery } from "../../queries.ts";

const TokenActionDialog = lazyDialog(() => import("../tokens/token-action-dialog.tsx"), "TokenActionDialog");

/**
 * Old Consul versions leave auth methods out of their snapshots. This panel restores them, after a restore as well as
 * after a rollback.
 */
export function AuthMethodsPanel({ row }: { row: RestoreDetail }) {
  const dialog = useDialog<string>();
  const authMethods = row.authMethods;
  if (authMethods === null) return null;
  return (
    <Panel>
      <PanelHeader title="Auth methods" sub="saved with the safety snapshot" />
      <div className={layout.confirm}>
        <p className="t2">
          These auth methods existed before the restore. Older Consul versions save only the first auth method
          in a snapshot, so the others may be missing now.
        </p>
        <ul className="stack gap4" aria-label="Saved auth methods">
          {authMethods.methods.map(({ name, type }) => (
            <li key={name} className="row">
              <span className="mono trunc">{name}</span>
              <span className="t3 fs12">{type}</span>
            </li>
          ))}
        </ul>
        <div className={layout.actions}>
          <GuardedButton
            permission="restore.run"
            scopes={[row]}
            reason={authMethods.whyNot}
            leftSection={<IconKey aria-hidden />}
            onClick={() => dialog.open(row.id)}
          >
            Recreate missing auth methods…
          </GuardedButton>
          <span className="fs12 t3" role="status">
            {authMethods.whyNot ??
              (authMethods.writtenBackAt !== null && (
                <>
                  Recreated <Time at={authMethods.writtenBackAt} />
                </>
              ))}
          </span>
        </div>
      </div>
      <DialogSlot dialog={dialog}>
        {(common, id) => (
          <TokenActionDialog
            id={id}
            act={writeAuthMethods}
            title={`Recreate auth methods in ${formatDatacenterLabel(row)}`}
            verb={`Recreate in ${formatDatacenterLabel(row)}`}
            failed="Could not recreate all auth methods."
            note={<AgentNote id={id} />}
            {...common}
          >
            Snapkeep recreates the missing auth methods with their previous configuration. It doesn't change
            existing auth methods.
          </TokenActionDialog>
        )}
      </DialogSlot>
    </Panel>
  );
}

function AgentNote({ id }: { id: string }) {
  const check = useQuery(authMethodsCheckQuery(id));
  if (check.isPending) return <Note title="Checking which datacenter the agent writes to…" />;
  const warning = check.isError ? check.error.message : check.data.warning;
  if (warning === null) return null;
  return (
    <Note tone="warn" title="Check the Consul agent first.">
      {warning}
    </Note>
  );
}
