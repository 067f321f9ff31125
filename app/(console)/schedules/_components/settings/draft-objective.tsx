"use client";
import { useQuery } from "@tanstack/react-query";
import { clustersQuery } from "#app/_client/cluster-queries.ts";
import { type Timetable, useTimetable } from "#app/_client/use-timetable.ts";
import { formatObjective } from "#app/_ui/text/format.ts";
import { describeUnmetRpo, ObjectiveNote } from "#app/(console)/clusters/index.ts";
import { runAllowanceMinutes } from "#core/backup/schedules/names.ts";
import type { Target } from "../../_lib/settings-draft.ts";

/** What a schedule that isn't saved yet means for the RPO. */
export function DraftObjective({ target, table }: { target: Target; table: Timetable }) {
  const cluster = useQuery(clustersQuery).data?.clusters.find(({ id }) => id === target.clusterId);
  const scheduleGapMinutes = useTimetable(table)?.gapMinutes;
  if (cluster === undefined || scheduleGapMinutes === undefined) return null;
  if (cluster.objectiveFollows) {
    const objective = formatObjective(scheduleGapMinutes + runAllowanceMinutes);
    return <p className="t3 fs12">RPO: {objective}, based on this schedule</p>;
  }
  // A schedule for the whole cluster goes by the name of the cluster.
  const labelScope =
    target.datacenter === null
      ? { clusterId: null, datacenter: cluster.name }
      : { clusterId: cluster.id, datacenter: target.datacenter };
  const unmet = describeUnmetRpo([{ ...labelScope, scheduleGapMinutes }], cluster.objectiveMinutes);
  return unmet && <ObjectiveNote id={cluster.id} name={cluster.name} unmet={unmet} />;
}
