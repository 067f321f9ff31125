import { unwrapAsync } from "#app/_client/action-result.ts";
import type { SettingsPart } from "#app/_client/settings-url.ts";
import { followSchedule } from "#app/(console)/clusters/index.ts";
import { takeSnapshot } from "#app/(console)/snapshots/index.ts";
import type { ClusterView } from "#core/platform/clusters/contract.ts";
import { findChosenRpoMinutes } from "./plan-offers.ts";
import { saveSettings } from "./save-settings.ts";
import { usualPlan } from "./usual-timetables.ts";

/** Saves the chosen parts, and starts the first snapshot of each datacenter. It can be repeated after an error. */
export async function applyPlan(
  cluster: ClusterView,
  datacenters: readonly string[],
  isChosen: (part: SettingsPart) => boolean,
): Promise<void> {
  const clusterId = cluster.id;
  if (isChosen("schedule") && !cluster.objectiveFollows && findChosenRpoMinutes(cluster) === null)
    await unwrapAsync(followSchedule(cluster));
  const parts = {
    ...(isChosen("schedule") && { schedule: usualPlan.schedule }),
    ...(isChosen("retention") && { retention: usualPlan.retention }),
    ...(isChosen("drill") && { drill: usualPlan.drill }),
  };
  await saveSettings({ clusterId, datacenter: null }, parts, datacenters);
  for (const datacenter of datacenters) await unwrapAsync(takeSnapshot({ clusterId, datacenter }));
}
