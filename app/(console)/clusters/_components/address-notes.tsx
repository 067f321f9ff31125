"use client";
import { Button } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { alertsQuery } from "#app/_client/shared-data/alert-queries.ts";
import { clustersQuery, datacentersQuery } from "#app/_client/shared-data/cluster-queries.ts";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { DialogSlot } from "#app/_ui/dialogs/dialog-slot.tsx";
import { lazyDialog } from "#app/_ui/dialogs/lazy-dialog.tsx";
import { useDialog } from "#app/_ui/dialogs/use-dialog.ts";
import { createFailureToastHandler } from "#app/_ui/status/failure-toast.ts";
import { Note } from "#app/_ui/status/note.tsx";
import { type Datacenter, toScopeKey } from "#core/kernel/operations/scope.ts";
import type { AddressSide, ClusterView } from "#core/platform/clusters/contract.ts";
import { dismissMove } from "../actions.ts";
import css from "./address-notes.module.css";
import { useAddressChangeBlocker } from "./use-address-change-blocker.ts";

/** The alerts about addresses that lead to other servers, which link here. */
export function AddressNotes() {
  const alerts = useQuery(alertsQuery).data?.alarms ?? [];
  const datacenters = useQuery(datacentersQuery).data?.datacenters ?? [];
  const clusters = useQuery(clustersQuery).data?.clusters ?? [];
  return (
    <div id="addresses" className={css.notes}>
      {alerts
        .filter(({ condition, endedAt }) => condition === "address" && endedAt === null)
        .map((alert) => {
          const moved = datacenters.find(
            (dc) => dc.movedAddress !== undefined && toScopeKey(dc) === toScopeKey(alert),
          );
          const divided = clusters.find(
            ({ id, sides }) => sides && id === alert.clusterId && alert.datacenter === null,
          );
          return (
            <Note
              key={alert.id}
              tone="bad"
              title={alert.title}
              action={moved && <DismissButton dc={moved} />}
            >
              {alert.detail}
              {divided && <AddressSides cluster={divided} />}
            </Note>
          );
        })}
    </div>
  );
}

function DismissButton({ dc }: { dc: Datacenter }) {
  const dismiss = useActionAndRefresh(dismissMove);
  const { clusterId, datacenter } = dc;
  return (
    <GuardedButton
      permission="cluster.manage"
      scopes={[dc]}
      loading={dismiss.isPending}
      onClick={() =>
        dismiss.mutate(
          { clusterId, datacenter },
          { onError: createFailureToastHandler("Could not dismiss the alert") },
        )
      }
    >
      Dismiss
    </GuardedButton>
  );
}

const ChooseSideDialog = lazyDialog(() => import("./choose-side-dialog.tsx"), "ChooseSideDialog");

/** A button for each group of addresses. They look alike, because Snapkeep can't tell which is right. */
function AddressSides({ cluster }: { cluster: ClusterView }) {
  const dialog = useDialog<AddressSide>();
  const whyFixed = useAddressChangeBlocker(cluster);
  if (whyFixed !== null) return <p className={css.sides}>{whyFixed}</p>;
  return (
    <div className={css.sides}>
      {cluster.sides?.map((side) => (
        <Button key={side.addresses.join()} size="xs" onClick={() => dialog.open(side)}>
          Use only {side.addresses[0]}
          {side.addresses.length > 1 && ` and ${side.addresses.length - 1} more`}…
        </Button>
      ))}
      <DialogSlot dialog={dialog}>
        {(common, side) => <ChooseSideDialog cluster={cluster} side={side} {...common} />}
      </DialogSlot>
    </div>
  );
}
