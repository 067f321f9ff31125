"use client";
import { Button } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useMemo } from "react";
import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import { newestRestoresQuery } from "#app/_client/shared-data/restore-queries.ts";
import { Link } from "#app/_ui/controls/link.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import { PendingApproval, useChangesToApprove } from "#app/(console)/schedules/index.ts";
import type { AlertView } from "#core/monitoring/alerts/contract.ts";
import { buildPendingChangeHref } from "#core/monitoring/alerts/names.ts";
import type { AlertGroup } from "#core/monitoring/datacenters/contract.ts";
import type { RestoreRow } from "#core/restore/full/contract.ts";

/** Everything that waits for this user's approval. */
export function ApprovalsWaitingForUser() {
  const changes = useChangesToApprove();
  const restores = useRestoresToApprove();
  return (
    <>
      {restores.map((row) => (
        <Note
          key={row.id}
          tone="warn"
          title={`${row.byName} wants to restore ${formatDatacenterLabel(row)}.`}
          action={
            <Button size="xs" component={Link} href={buildRestoreHref(row)}>
              Review…
            </Button>
          }
        >
          Reason: <bdi>{row.reason}</bdi>
        </Note>
      ))}
      {changes.map((approval) => (
        <PendingApproval key={approval.id} waitingRequest={approval} />
      ))}
    </>
  );
}

/** Leaves out the alerts about requests that `ApprovalsWaitingForUser` already announces. */
export function useGroupsWithoutAnnouncedRequests(groups: readonly AlertGroup[]): AlertGroup[] {
  const announcedHrefs = [
    ...useChangesToApprove().flatMap(({ id, recoveryId: planId }) => [
      buildPendingChangeHref(id),
      `/recoveries/${planId}`,
    ]),
    ...useRestoresToApprove().map(buildRestoreHref),
  ].join(" ");
  // The fleet's table renders all its rows again for a new list.
  return useMemo(() => {
    const isAnnounced = ({ condition, action }: AlertView) =>
      (condition === "approval" || condition === "revert") &&
      action?.kind === "link" &&
      announcedHrefs.split(" ").includes(action.href);
    return groups.filter(({ alerts }) => !alerts.every(isAnnounced));
  }, [groups, announcedHrefs]);
}

const buildRestoreHref = ({ id }: Pick<RestoreRow, "id">): string => `/restores/${id}`;

function useRestoresToApprove(): RestoreRow[] {
  const { data } = useQuery(newestRestoresQuery);
  return (data?.rows ?? []).filter((row) => row.mayApprove === true);
}
