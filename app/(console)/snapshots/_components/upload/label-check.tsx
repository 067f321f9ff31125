"use client";

import { useQuery } from "@tanstack/react-query";
import { formatDatacenterLabel } from "#app/_client/datacenter-label.ts";
import { snapshotDetailQuery } from "#app/_client/snapshot-queries.ts";
import { formatSnapshotDatacenter } from "#app/_ui/text/snapshot-name.ts";
import { describeOriginSource } from "#core/restore/origin/names.ts";
import { originQuery } from "../../queries.ts";

/** Warns if a stored archive contradicts what the user has chosen as *Taken from*. */
export function LabelCheck({ id }: { id: string }) {
  const snapshot = useQuery(snapshotDetailQuery(id)).data;
  const isLabelled = snapshot !== undefined && snapshot.clusterId !== null;
  const { data: origin, error } = useQuery({ ...originQuery(id), enabled: isLabelled });
  if (!isLabelled) return null;
  const label = formatSnapshotDatacenter(snapshot);
  const warning =
    origin?.kind === "other"
      ? `This archive is from ${describeOriginSource(origin, formatDatacenterLabel)}, but you chose ${label}. It is stored under ${label}. To correct that, delete it and upload it again.`
      : error && `Could not check whether this archive is from ${label}. ${error.message}`;
  return (
    warning && (
      <p className="c-warn fs12" role="alert">
        {warning}
      </p>
    )
  );
}
