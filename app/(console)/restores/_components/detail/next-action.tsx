"use client";

import { IconCamera, IconCheck, IconPlayerStop, IconRestore } from "@tabler/icons-react";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { isRestoreMonitored } from "#app/_client/shared-data/restore-state.ts";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { openTakeDialog, TakeHost } from "#app/(console)/snapshots/index.ts";
import type { RestoreDetail } from "#core/restore/full/contract.ts";
import { buildNewRestoreHref } from "#core/restore/full/names.ts";
import { cancelRestore, finishWatch } from "../../actions.ts";
import { RollbackAgain } from "../rollback/rollback-offer.tsx";

type Props = { row: RestoreDetail };

/** The button that fits the state of the restore. */
export function NextAction({ row }: Props) {
  switch (row.state) {
    case "waiting":
    case "running":
      return <CancelRestoreButton row={row} />;
    case "interrupted":
      return null;
    case "succeeded":
      return isRestoreMonitored(row) ? <EndMonitoring row={row} /> : <TakeSnapshot row={row} />;
    case "unknown":
    case "refused":
    case "failed":
    case "cancelled":
    case "declined":
    case "expired":
      return <TryAgain row={row} />;
    default:
      return row.state satisfies never;
  }
}

function TryAgain({ row }: Props) {
  const newRestore = (
    <GuardedButton
      permission="restore.run"
      scopes={[row]}
      leftSection={<IconRestore aria-hidden />}
      href={buildNewRestoreHref(row)}
    >
      Restore again…
    </GuardedButton>
  );
  if (row.returnOf === null) return newRestore;
  return (
    <RollbackAgain restoreId={row.returnOf} reason={row.reason}>
      {newRestore}
    </RollbackAgain>
  );
}

/** Shown until the first byte is sent to Consul, because the restore can't be cancelled after that. */
function CancelRestoreButton({ row }: Props) {
  const cancel = useActionAndRefresh(cancelRestore);
  return (
    <>
      {row.cancellable && (
        <GuardedButton
          permission="restore.run"
          scopes={[row]}
          leftSection={<IconPlayerStop aria-hidden />}
          loading={cancel.isPending}
          onClick={() => cancel.mutate({ id: row.id })}
        >
          {row.returnOf === null ? "Cancel restore" : "Cancel rollback"}
        </GuardedButton>
      )}
      <ErrorNote title="Could not cancel the restore." error={cancel.error} />
    </>
  );
}

function EndMonitoring({ row }: Props) {
  const finish = useActionAndRefresh(finishWatch);
  return (
    <>
      <GuardedButton
        permission="restore.run"
        scopes={[row]}
        leftSection={<IconCheck aria-hidden />}
        loading={finish.isPending}
        onClick={() => finish.mutate({ id: row.id })}
      >
        End monitoring
      </GuardedButton>
      <ErrorNote title="Could not end monitoring." error={finish.error} />
    </>
  );
}

function TakeSnapshot({ row }: Props) {
  const { clusterId, datacenter } = row;
  return (
    <>
      <GuardedButton
        permission="snapshot.take"
        scopes={[row]}
        leftSection={<IconCamera aria-hidden />}
        onClick={() => openTakeDialog({ datacenter, ...(clusterId === null ? {} : { clusterId }) })}
      >
        Take snapshot…
      </GuardedButton>
      <TakeHost />
    </>
  );
}
