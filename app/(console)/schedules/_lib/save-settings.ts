import { pickFormError } from "#app/_client/forms/field-errors.ts";
import { awaitActionData } from "#app/_client/server-actions/action-result.ts";
import type { SettingsPart } from "#app/_client/url/settings-url.ts";
import { toastIfAwaitingApproval } from "#app/_ui/dialogs/approval-toast.ts";
import { saveDrillSchedule, saveRetention, saveSchedule } from "../actions.ts";
import type { ScheduleSettingsTarget, SettingsDraft } from "./settings-draft.ts";

/**
 * Saves the given parts. A schedule and its rules are one change, so that they need one approval.
 * @param drilled the datacenters that get the drills, because a cluster has no drill schedule.
 * @param onFailure gets the part that the error is about, before it is thrown.
 */
export async function saveScheduleRetentionAndDrills(
  target: ScheduleSettingsTarget,
  { schedule, retention, drill }: Partial<SettingsDraft>,
  drilled: readonly string[],
  onFailure?: (part: SettingsPart) => void,
): Promise<void> {
  async function savePart(part: SettingsPart, action: ReturnType<typeof saveSchedule>): Promise<void> {
    try {
      toastIfAwaitingApproval(await awaitActionData(action));
    } catch (error) {
      onFailure?.(pickFormError(error, ["retention", "last"]) === null ? "retention" : part);
      throw error;
    }
  }
  if (schedule !== undefined) await savePart("schedule", saveSchedule({ ...target, ...schedule, retention }));
  else if (retention !== undefined) await savePart("retention", saveRetention({ ...target, ...retention }));
  if (drill === undefined) return;
  for (const datacenter of drilled)
    await savePart("drill", saveDrillSchedule({ clusterId: target.clusterId, datacenter, ...drill }));
}
