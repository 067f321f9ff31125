"use client";

import { IconKey, IconTool } from "@tabler/icons-react";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { DialogSlot } from "#app/_ui/dialogs/dialog-slot.tsx";
import { lazyDialog } from "#app/_ui/dialogs/lazy-dialog.tsx";
import { useDialog } from "#app/_ui/dialogs/use-dialog.ts";
import { Panel, PanelHeader } from "#app/_ui/layout/panel.tsx";
import layout from "#app/_ui/restores/restore-page.module.css";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type { RestoreDetail } from "#core/restore/full/contract.ts";
import { uncheckedRepairsText } from "#core/restore/full/names.ts";
import { oldIdsText, unsyncedText } from "#core/restore/new-servers/names.ts";
import { dismissRepairs, restorePreviousToken } from "../../actions.ts";
import { formatPreviousTokenLabel } from "../tokens/rejected-token-note.tsx";

const RepairNodesDialog = lazyDialog(() => import("./repair-nodes-dialog.tsx"), "RepairNodesDialog");

/** What a restore onto new servers leaves to do. It stays afterwards, because sessions can still be ended. */
export function RepairsPanel({ row }: { row: RestoreDetail }) {
  const open = row.openRepairs;
  const hasNodes = row.nodeSource !== null || (open !== null && open.staleNodes + open.unsyncedNodes > 0);
  if (row.state !== "succeeded" || (open === null && !hasNodes)) return null;
  return (
    <Panel aria-label="Repairs">
      <PanelHeader title="Repairs" />
      <div className={layout.confirm}>
        {open?.hasOtherServers ? (
          <OtherServers row={row} />
        ) : (
          <>
            {open?.isTokenRejected && <PreviousToken row={row} whyNot={open.whyNoPreviousToken} />}
            {hasNodes && <Nodes row={row} />}
          </>
        )}
      </div>
    </Panel>
  );
}

function OtherServers({ row }: { row: RestoreDetail }) {
  const mutation = useActionAndRefresh(dismissRepairs);
  const button = (
    <GuardedButton
      permission="restore.run"
      scopes={[row]}
      loading={mutation.isPending}
      onClick={() => mutation.mutate({ id: row.id })}
    >
      Dismiss
    </GuardedButton>
  );
  return (
    <>
      <Note title="Snapkeep can't check the remaining repairs." action={button}>
        {uncheckedRepairsText}
      </Note>
      <ErrorNote title="Could not dismiss the repairs." error={mutation.error} />
    </>
  );
}

function PreviousToken({ row, whyNot }: { row: RestoreDetail; whyNot: string | null }) {
  const mutation = useActionAndRefresh(restorePreviousToken);
  const button = (
    <GuardedButton
      permission="cluster.manage"
      scopes={[{ clusterId: row.clusterId, datacenter: null }]}
      variant="primary"
      leftSection={<IconKey aria-hidden />}
      {...(whyNot === null
        ? { loading: mutation.isPending, onClick: () => mutation.mutate({ id: row.id }) }
        : { href: `/clusters?edit=${row.clusterId}` })}
    >
      {whyNot === null ? formatPreviousTokenLabel(row) : "Replace token…"}
    </GuardedButton>
  );
  return (
    <>
      <Note tone="bad" title={`Snapshots of ${formatDatacenterLabel(row)} are failing.`} action={button}>
        Consul rejects the cluster's saved ACL token.{" "}
        {whyNot ?? "The token that took the snapshot works again."}
      </Note>
      <ErrorNote title="Could not change the token." error={mutation.error} />
    </>
  );
}

function Nodes({ row }: { row: RestoreDetail }) {
  const dialog = useDialog<string>();
  const {
    staleNodes = 0,
    sameAddressNodes = 0,
    unsyncedNodes = 0,
    isTokenRejected = false,
  } = row.openRepairs ?? {};
  const hasMoved = staleNodes > sameAddressNodes;
  const button = (
    <GuardedButton
      permission="restore.run"
      scopes={[row]}
      {...(staleNodes > 0 && !isTokenRejected && { variant: "primary" })}
      leftSection={<IconTool aria-hidden />}
      onClick={() => dialog.open(row.id)}
    >
      Repair nodes…
    </GuardedButton>
  );
  return (
    <>
      {staleNodes > 0 ? (
        <Note
          tone={hasMoved ? "bad" : "warn"}
          title={hasMoved ? "Lookups can return hosts that no longer exist." : oldIdsText}
          action={button}
        >
          The snapshot contained {formatCountWithNoun(staleNodes, "old node")}, and Consul rejects new nodes
          with the same names.{" "}
          {row.steps.find(({ step, state }) => step === "nodes" && state === "failed")?.text}
        </Note>
      ) : (
        <Note action={button}>No node repairs are open. You can still end the sessions of old hosts.</Note>
      )}
      {unsyncedNodes > 0 && (
        <Note tone="warn" title={`Waiting for ${formatCountWithNoun(unsyncedNodes, "agent")}.`}>
          {unsyncedText}
        </Note>
      )}
      {row.nodeSource === "preflight" && (
        <Note tone="warn" title="Nodes that joined after the preflight aren't checked.">
          None of the cluster's addresses belongs to an agent of {formatDatacenterLabel(row)}. To check and
          repair all nodes, run <span className="mono">snapkeep restore --repair-only FILE</span> against such
          an agent.
        </Note>
      )}
      <DialogSlot dialog={dialog}>{(common) => <RepairNodesDialog row={row} {...common} />}</DialogSlot>
    </>
  );
}
