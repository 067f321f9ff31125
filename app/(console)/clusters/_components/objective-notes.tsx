"use client";
import { useQuery } from "@tanstack/react-query";
import { lazy } from "react";
import { datacentersQuery } from "#app/_client/cluster-queries.ts";
import { LazyContent } from "#app/_ui/layout/lazy.tsx";
import { groupBy } from "#core/kernel/group-by.ts";
import { type Datacenter, toScopeKey } from "#core/kernel/scope.ts";
import { unmetObjective } from "./unmet-objective.ts";

const ObjectiveNote = lazy(() =>
  import("./objective-note.tsx").then((module) => ({ default: module.ObjectiveNote })),
);

/** The next cluster appears when one is fixed. */
const notesMax = 3;

/** The clusters whose schedules can't meet their objective. @param dc limits it to this datacenter. */
export function ObjectiveNotes({ dc }: { dc?: Datacenter }) {
  const all = useQuery(datacentersQuery).data?.datacenters ?? [];
  const wanted = all.filter((one) => dc === undefined || toScopeKey(one) === toScopeKey(dc));
  const groups = groupBy(wanted, (one) => `${one.clusterId} ${one.objectiveMinutes}`);
  const notes = [...groups].flatMap(([key, its]) => {
    const [first] = its;
    const unmet = first && unmetObjective(its, first.objectiveMinutes);
    return unmet
      ? [
          <LazyContent key={key}>
            <ObjectiveNote id={first.clusterId} name={first.clusterName} unmet={unmet} />
          </LazyContent>,
        ]
      : [];
  });
  return notes.slice(0, notesMax);
}
