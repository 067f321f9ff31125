import { useQuery } from "@tanstack/react-query";
import { schedulesQuery } from "#app/_client/schedule-queries.ts";
import { drillAbilityQuery, drillSchedulesQuery } from "#app/(console)/drills/index.ts";
import { usualRules } from "#core/backup/retention/names.ts";
import type { ClusterView } from "#core/platform/clusters/contract.ts";
import { keepsQuery, retentionsQuery } from "../queries.ts";
import { buildPlanOffers, findChosenRpoMinutes } from "./plan-offers.ts";

/** The minimum age would hide what the rules delete tomorrow, such as most snapshots that were imported today. */
const previewedRules = { ...usualRules, leastDays: 0, timeZone: "UTC" };

/** Loads what the plan depends on. `offers` is null until all of it is known. */
export function usePlanOffers(cluster: ClusterView, datacenters: readonly string[]) {
  const schedules = useQuery(schedulesQuery);
  const rules = useQuery(retentionsQuery);
  const drills = useQuery(drillSchedulesQuery);
  const ability = useQuery(drillAbilityQuery);
  const preview = useQuery(keepsQuery({ clusterId: cluster.id, datacenter: null }, previewedRules));
  const error = schedules.error ?? rules.error ?? drills.error ?? ability.error ?? preview.error;
  if (!(schedules.data && rules.data && drills.data && ability.data && preview.data))
    return { offers: null, error };
  const isOwn = ({ clusterId }: { clusterId: string }) => clusterId === cluster.id;
  const offers = buildPlanOffers({
    isSaved: {
      schedule: schedules.data.schedules.some(isOwn),
      retention: rules.data.retentions.some(isOwn),
      drill: drills.data.schedules.some(isOwn),
    },
    effect: preview.data.now,
    drillProblem: datacenters.length === 0 ? "Drills need a datacenter." : ability.data.problem,
    objectiveMinutes: findChosenRpoMinutes(cluster),
  });
  return { offers, error };
}
