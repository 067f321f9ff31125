"use client";
import { useQuery } from "@tanstack/react-query";
import { datacentersQuery } from "#app/_client/cluster-queries.ts";
import { useAction } from "#app/_client/use-action.ts";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { sayIfWaiting } from "#app/_ui/dialogs/say-if-waiting.ts";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import { groupBy } from "#core/kernel/group-by.ts";
import { type Datacenter, keyOf } from "#core/kernel/scope.ts";
import { followSchedule } from "./follow-schedule.ts";
import { type UnmetObjective, unmetObjective } from "./unmet-objective.ts";

/** The next cluster appears when one is fixed. */
const notesMax = 3;

/** The clusters whose schedules can't meet their objective. @param dc limits it to this datacenter. */
export function ObjectiveNotes({ dc }: { dc?: Datacenter }) {
  const all = useQuery(datacentersQuery).data?.datacenters ?? [];
  const wanted = all.filter((one) => dc === undefined || keyOf(one) === keyOf(dc));
  const groups = groupBy(wanted, (one) => `${one.clusterId} ${one.objectiveMinutes}`);
  const notes = [...groups].flatMap(([key, its]) => {
    const [first] = its;
    const unmet = first && unmetObjective(its, first.objectiveMinutes);
    return unmet
      ? [<ObjectiveNote key={key} id={first.clusterId} name={first.clusterName} unmet={unmet} />]
      : [];
  });
  return notes.slice(0, notesMax);
}

/** Offers to let the objective of a cluster follow its schedules. */
export function ObjectiveNote({ id, name, unmet }: { id: string; name: string; unmet: UnmetObjective }) {
  const follow = useAction(() => followSchedule({ id, name }), sayIfWaiting);
  const action = (
    <GuardedButton
      permission="cluster.manage"
      scopes={[{ clusterId: id, datacenter: null }]}
      size="xs"
      loading={follow.isPending}
      onClick={() => follow.mutate()}
    >
      Follow the schedule
    </GuardedButton>
  );
  return (
    <>
      <Note tone="warn" title={unmet.title} action={action}>
        {unmet.text} Take snapshots more often, or let the RPO follow the schedule for the whole {name}{" "}
        cluster.
      </Note>
      {follow.error !== null && <ErrorNote title="Could not change the RPO." error={follow.error} />}
    </>
  );
}
