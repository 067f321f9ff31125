"use client";

import { Button } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { datacenterPageQuery } from "#app/_client/shared-data/status-queries.ts";
import { Link } from "#app/_ui/controls/link.tsx";
import { formatRestorePoint } from "#app/_ui/restores/restore-text.ts";
import { Note } from "#app/_ui/status/note.tsx";
import { useTimeFormatters } from "#app/_ui/text/time.tsx";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import type { NewerStaleSnapshot } from "#core/monitoring/datacenters/contract.ts";
import type { PreflightView } from "#core/restore/full/contract.ts";
import { buildNewRestoreHref } from "#core/restore/full/names.ts";
import { isTargetEmpty } from "../../_lib/preflight-text.ts";

type Props = {
  dc: Datacenter;
  snapshot: { id: string; takenAt: string };
  target: Datacenter | null;
  hasNewServers: boolean;
  preflight: PreflightView | undefined;
};

/** Says why the form doesn't have the latest snapshot, or that another one may be better. */
export function SnapshotChoiceNote({ dc, snapshot, target, hasNewServers, preflight }: Props) {
  const times = useTimeFormatters();
  const { toRestore: choice, newerStale: stale } = useQuery(datacenterPageQuery(dc)).data ?? {};
  const buildRestoreFormHref = (snapshotId: string) =>
    buildNewRestoreHref({ clusterId: null, datacenter: dc.datacenter, ...target, snapshotId }, hasNewServers);
  if (stale && (stale.isComplete || stale.id === snapshot.id))
    return (
      <StaleNote stale={stale} isChosen={stale.id === snapshot.id} href={buildRestoreFormHref(stale.id)} />
    );
  if (!choice) return null;
  const { latest, complete } = choice;
  // With data in the target, the preflight shows what an older snapshot would lose.
  const isAgeOpen =
    isTargetEmpty(preflight) &&
    !preflight?.lines.some(({ name, isExpected }) => name === "age" && isExpected);
  if (complete === null && !(isAgeOpen && snapshot.takenAt < latest.takenAt)) return null;
  const isComplete = snapshot.id === complete?.id;
  const [name, other] = isComplete || complete === null ? ["latest", latest] : ["complete", complete];
  return (
    <Note
      tone={isComplete && choice.pick === "complete" ? "idle" : "warn"}
      title={
        complete === null
          ? "A newer snapshot exists."
          : `This ${isComplete ? "is" : "isn't"} the last complete snapshot.`
      }
      action={
        <Button size="xs" component={Link} href={buildRestoreFormHref(other.id)}>
          Use the {name} snapshot
        </Button>
      }
    >
      {choice.reason} The {name} snapshot is from {formatRestorePoint(other.takenAt, times)} and has{" "}
      {other.countsText}.
    </Note>
  );
}

type StaleProps = { stale: NewerStaleSnapshot; isChosen: boolean; href: string };

function StaleNote({ stale, isChosen, href }: StaleProps) {
  const times = useTimeFormatters();
  return (
    <Note
      tone={isChosen && stale.isComplete ? "idle" : "warn"}
      title={`${isChosen ? "This" : "A"} stale snapshot has the most recent data.`}
      action={
        isChosen ? undefined : (
          <Button size="xs" component={Link} href={href}>
            Use the stale snapshot
          </Button>
        )
      }
    >
      It is from {formatRestorePoint(stale.takenAt, times)}, and has writes that came after the last good
      snapshot before the outage.
      {!stale.isComplete && " However, it is depleted: much of the earlier data is missing."}
    </Note>
  );
}
