"use client";
import { useQuery } from "@tanstack/react-query";
import { alertsQuery } from "#app/_client/alert-queries.ts";
import { clustersQuery, datacentersQuery } from "#app/_client/cluster-queries.ts";
import { useAction } from "#app/_client/use-action.ts";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import { sayFailed } from "#app/_ui/status/say-failed.ts";
import { type Datacenter, toScopeKey } from "#core/kernel/scope.ts";
import { dismissMove } from "../actions.ts";
import css from "./address-notes.module.css";
import { AddressSides } from "./address-sides.tsx";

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
  const act = useAction(dismissMove);
  const { clusterId, datacenter } = dc;
  return (
    <GuardedButton
      permission="cluster.manage"
      scopes={[dc]}
      loading={act.isPending}
      onClick={() =>
        act.mutate({ clusterId, datacenter }, { onError: sayFailed("Could not dismiss the alert") })
      }
    >
      Dismiss
    </GuardedButton>
  );
}
