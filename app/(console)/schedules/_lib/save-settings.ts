import { unwrapAsync } from "#app/_client/server-actions/action-result.ts";
import { toastIfAwaitingApproval } from "#app/_ui/dialogs/approval-toast.ts";
import { saveDrillSchedule, saveRetention, saveSchedule } from "../actions.ts";
import type { ScheduleSettingsTarget, SettingsDraft } from "./settings-draft.ts";

/**
 * Saves the given parts. A schedule and its rules are one change, so that they need one approval.
 * @param drilled the datacenters that get the drills, because a cluster has no drill schedule.
 */
export async function saveSettings(
  target: ScheduleSettingsTarget,
  { schedule, retention, drill }: Partial<SettingsDraft>,
  drilled: readonly string[],
): Promise<void> {
  if (schedule !== undefined)
    toastIfAwaitingApproval(await unwrapAsync(saveSchedule({ ...target, ...schedule, retention })));
  else if (retention !== undefined)
    toastIfAwaitingApproval(await unwrapAsync(saveRetention({ ...target, ...retention })));
  if (drill === undefined) return;
  for (const datacenter of drilled)
    toastIfAwaitingApproval(
      await unwrapAsync(saveDrillSchedule({ clusterId: target.clusterId, datacenter, ...drill })),
    );
}
