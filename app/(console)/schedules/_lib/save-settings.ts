import { awaitActionData } from "#app/_client/server-actions/action-result.ts";
import { toastIfAwaitingApproval } from "#app/_ui/dialogs/approval-toast.ts";
import { saveDrillSchedule, saveRetention, saveSchedule } from "../actions.ts";
import type { ScheduleSettingsTarget, SettingsDraft } from "./settings-draft.ts";

/**
 * Saves the given parts. A schedule and its rules are one change, so that they need one approval.
 * @param drilled the datacenters that get the drills, because a cluster has no drill schedule.
 */
export async function saveScheduleRetentionAndDrills(
  target: ScheduleSettingsTarget,
  { schedule, retention, drill }: Partial<SettingsDraft>,
  drilled: readonly string[],
): Promise<void> {
  if (schedule !== undefined)
    toastIfAwaitingApproval(await awaitActionData(saveSchedule({ ...target, ...schedule, retention })));
  else if (retention !== undefined)
    toastIfAwaitingApproval(await awaitActionData(saveRetention({ ...target, ...retention })));
  if (drill === undefined) return;
  for (const datacenter of drilled)
    toastIfAwaitingApproval(
      await awaitActionData(saveDrillSchedule({ clusterId: target.clusterId, datacenter, ...drill })),
    );
}
