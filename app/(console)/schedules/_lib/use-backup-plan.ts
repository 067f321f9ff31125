import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { awaitActionData } from "#app/_client/server-actions/action-result.ts";
import { useAction } from "#app/_client/server-actions/use-action.ts";
import { datacentersQuery } from "#app/_client/shared-data/cluster-queries.ts";
import { schedulesQuery } from "#app/_client/shared-data/schedule-queries.ts";
import type { SettingsPart } from "#app/_client/url/settings-url.ts";
import { useZoneChoice } from "#app/_ui/text/zone-choice.ts";
import { saveRpoFollowsSchedule } from "#app/(console)/_cluster-settings/index.ts";
import { drillAbilityQuery, drillSchedulesQuery } from "#app/(console)/drills/index.ts";
import { takeSnapshot } from "#app/(console)/snapshots/index.ts";
import { usualRules } from "#core/backup/retention/names.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import type { ClusterView } from "#core/platform/clusters/contract.ts";
import { retentionPreviewQuery, retentionsQuery } from "../queries.ts";
import { buildDefaultBackupPlan } from "./default-schedules.ts";
import { buildBackupPlanOffers, findChosenRpoMinutes } from "./plan-offers.ts";
import { saveScheduleRetentionAndDrills } from "./save-settings.ts";

export type BackupPlanState = ReturnType<typeof useBackupPlan>;

/** The preselected plan for a new cluster. @param onApplied gets its first datacenter. */
export function useBackupPlan(cluster: ClusterView, onApplied: (first: Datacenter | undefined) => void) {
  const health = useQuery({ ...datacentersQuery, refetchInterval: 1_000 });
  const filterOwn = (list: typeof health.data) =>
    (list?.datacenters ?? []).filter(({ clusterId }) => clusterId === cluster.id);
  const datacenters = filterOwn(health.data);
  const names = datacenters.map(({ datacenter }) => datacenter);
  const timeZone = useZoneChoice().own ?? "UTC";
  const { offers, error } = usePlanOffers(cluster, names, timeZone);
  const [switched, setSwitched] = useState<Partial<Record<SettingsPart, boolean>>>({});
  const isChosen = (part: SettingsPart) =>
    offers?.[part].state !== "unavailable" && (switched[part] ?? offers?.[part].state === "preselected");
  const finish = useAction({
    async mutationFn() {
      // Remote datacenters answer a moment after the first one, so the list on the page may still lack some.
      const { data } = await health.refetch();
      const currentNames = filterOwn(data).map(({ datacenter }) => datacenter);
      await savePlanAndTakeSnapshots(cluster, currentNames, isChosen, timeZone);
    },
    onSuccess: () => onApplied(datacenters[0]),
  });
  const choose = (part: SettingsPart, isOn: boolean) => setSwitched({ ...switched, [part]: isOn });
  const isReady = offers !== null && !health.isPending;
  return { cluster, datacenters, offers, error, isReady, isChosen, choose, finish };
}

/** Saves the chosen parts, and starts the first snapshot of each datacenter. It can be repeated after an error. */
async function savePlanAndTakeSnapshots(
  cluster: ClusterView,
  datacenters: readonly string[],
  isChosen: (part: SettingsPart) => boolean,
  timeZone: string,
): Promise<void> {
  const clusterId = cluster.id;
  const plan = buildDefaultBackupPlan(timeZone);
  if (isChosen("schedule") && !cluster.objectiveFollows && findChosenRpoMinutes(cluster) === null)
    await awaitActionData(saveRpoFollowsSchedule(cluster));
  const parts = {
    ...(isChosen("schedule") && { schedule: plan.schedule }),
    ...(isChosen("retention") && { retention: plan.retention }),
    ...(isChosen("drill") && { drill: plan.drill }),
  };
  await saveScheduleRetentionAndDrills({ clusterId, datacenter: null }, parts, datacenters);
  for (const datacenter of datacenters) await awaitActionData(takeSnapshot({ clusterId, datacenter }));
}

/** The minimum age would hide what the rules delete tomorrow, such as most snapshots that were imported today. */
const previewedRules = { ...usualRules, leastDays: 0 };

/** Loads what the plan depends on. `offers` is null until all of it is known. */
function usePlanOffers(cluster: ClusterView, datacenters: readonly string[], timeZone: string) {
  const schedules = useQuery(schedulesQuery);
  const rules = useQuery(retentionsQuery);
  const drills = useQuery(drillSchedulesQuery);
  const ability = useQuery(drillAbilityQuery);
  const preview = useQuery(
    retentionPreviewQuery({ clusterId: cluster.id, datacenter: null }, { ...previewedRules, timeZone }),
  );
  const error = schedules.error ?? rules.error ?? drills.error ?? ability.error ?? preview.error;
  if (!(schedules.data && rules.data && drills.data && ability.data && preview.data))
    return { offers: null, error };
  const belongsToCluster = ({ clusterId }: { clusterId: string }) => clusterId === cluster.id;
  const offers = buildBackupPlanOffers({
    isSaved: {
      schedule: schedules.data.schedules.some(belongsToCluster),
      retention: rules.data.retentions.some(belongsToCluster),
      drill: drills.data.schedules.some(belongsToCluster),
    },
    effect: preview.data.now,
    drillProblem: datacenters.length === 0 ? "Drills need a datacenter." : ability.data.problem,
    objectiveMinutes: findChosenRpoMinutes(cluster),
  });
  return { offers, error };
}
