"use client";

import { IconKey, IconTool } from "@tabler/icons-react";
import { lazy } from "react";
import { placeName } from "#app/_client/place-name.ts";
import { useAction } from "#app/_client/use-action.ts";
import { DialogSlot } from "#app/_ui/dialog-slot.tsx";
import { ErrorNote } from "#app/_ui/error-panel.tsx";
import { formatCount } from "#app/_ui/format.ts";
import { GuardedButton } from "#app/_ui/guarded-button.tsx";
import { Note } from "#app/_ui/note.tsx";
import { Panel, PanelHeader } from "#app/_ui/panel.tsx";
import layout from "#app/_ui/restores/restore-page.module.css";
import { useDialog } from "#app/_ui/use-dialog.ts";
import type { RestoreDetail } from "#core/restore/contract.ts";
import { restorePreviousToken } from "../actions.ts";

const RepairNodesDialog = lazy(() =>
  import("./repair-nodes-dialog.tsx").then((module) => ({ default: module.RepairNodesDialog })),
);

/** What a restore onto new servers leaves to do. It stays afterwards, because sessions can still be ended. */
export function RepairsPanel({ row }: { row: RestoreDetail }) {
  const open = row.openRepairs;
  const isRebuilt = [...row.accepted, ...row.unaccepted.map(({ name }) => name)].includes("node_ids");
  const hasNodes = isRebuilt || (open !== null && open.staleNodes + open.unsyncedNodes > 0);
  if (row.state !== "succeeded" || (open === null && !hasNodes)) return null;
  return (
    <Panel aria-label="Repairs">
      <PanelHeader title="Repairs" />
      <div className={layout.confirm}>
        {open?.isTokenRejected && <PreviousToken row={row} whyNot={open.whyNoPreviousToken} />}
        {hasNodes && <Nodes row={row} />}
      </div>
    </Panel>
  );
}

function PreviousToken({ row, whyNot }: { row: RestoreDetail; whyNot: string | null }) {
  const act = useAction(restorePreviousToken);
  return (
    <>
      <Note tone="bad" title={`Snapshots of ${placeName(row)} fail.`}>
        Consul rejects the cluster's saved ACL token.{" "}
        {whyNot ?? "The token that took the snapshot works again."}
      </Note>
      {whyNot === null && (
        <GuardedButton
          permission="cluster.manage"
          places={[{ clusterId: row.clusterId, datacenter: null }]}
          fullWidth
          variant="primary"
          leftSection={<IconKey aria-hidden />}
          loading={act.isPending}
          onClick={() => act.mutate({ id: row.id })}
        >
          Use the previous token again
        </GuardedButton>
      )}
      {act.isError && <ErrorNote title="Could not change the token." error={act.error} />}
    </>
  );
}

function Nodes({ row }: { row: RestoreDetail }) {
  const dialog = useDialog<string>();
  const { staleNodes = 0, unsyncedNodes = 0, isTokenRejected = false } = row.openRepairs ?? {};
  return (
    <>
      {staleNodes > 0 && (
        <Note tone="bad" title={`Consul rejects ${formatCount(staleNodes, "new node")}.`}>
          The catalog has the IDs and addresses from the snapshot under their names.
        </Note>
      )}
      {unsyncedNodes > 0 && (
        <Note tone="warn" title={`Waiting for the agents of ${formatCount(unsyncedNodes, "node")}.`}>
          Consul returns an old address for each of them until its agent runs and has a valid token, and for
          up to two minutes afterwards.
        </Note>
      )}
      {staleNodes + unsyncedNodes === 0 && (
        <p className="t2">The last check found no node with an old address.</p>
      )}
      <GuardedButton
        permission="restore.run"
        places={[row]}
        fullWidth
        {...(staleNodes > 0 && !isTokenRejected && { variant: "primary" })}
        leftSection={<IconTool aria-hidden />}
        onClick={() => dialog.open(row.id)}
      >
        Repair nodes…
      </GuardedButton>
      <DialogSlot dialog={dialog}>{(common) => <RepairNodesDialog row={row} {...common} />}</DialogSlot>
    </>
  );
}
