import { unwrapped } from "#app/_client/action-result.ts";
import type { SettingsPart } from "#app/_client/settings-url.ts";
import { draftOf, toInput, updateCluster } from "#app/(console)/clusters/index.ts";
import { hourlySnapshots, saveSettings, weeklyDrills } from "#app/(console)/schedules/index.ts";
import { takeSnapshot } from "#app/(console)/snapshots/index.ts";
import { usualRules } from "#core/backup/retention/names.ts";
import type { ClusterView } from "#core/platform/clusters/contract.ts";
import { objectiveOf } from "./plan-offers.ts";

/** Saves the chosen parts, and starts the first snapshot of each datacenter. It can be repeated after an error. */
export async function applyPlan(
  cluster: ClusterView,
  datacenters: readonly string[],
  isChosen: (part: SettingsPart) => boolean,
): Promise<void> {
  const clusterId = cluster.id;
  const objectiveMinutes = objectiveOf(cluster);
  if (isChosen("schedule") && objectiveMinutes !== cluster.objectiveMinutes)
    await unwrapped(updateCluster({ ...toInput(draftOf(cluster)), objectiveMinutes, id: clusterId }));
  const parts = {
    ...(isChosen("schedule") && { schedule: { ...hourlySnapshots, enabled: true } }),
    ...(isChosen("retention") && { retention: { ...usualRules, timeZone: "UTC", enabled: true } }),
    ...(isChosen("drill") && { drill: { ...weeklyDrills, enabled: true } }),
  };
  await saveSettings({ clusterId, datacenter: null }, parts, datacenters);
  for (const datacenter of datacenters) await unwrapped(takeSnapshot({ clusterId, datacenter }));
}
