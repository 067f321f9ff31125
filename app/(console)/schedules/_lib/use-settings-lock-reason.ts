import { useCan } from "#app/_client/session/use-viewer.ts";
import type { Permission } from "#core/kernel/operations/permission.ts";
import { findEffectiveSetting, type ScheduleSettingsTarget } from "./settings-draft.ts";

/** Why the user can't change a part of the settings: a missing role, or the settings file. null: they can. */
export function useSettingsLockReason(
  permission: Permission,
  target: ScheduleSettingsTarget,
  entries: readonly (ScheduleSettingsTarget & { fixed?: string | null })[],
): string | null {
  const may = useCan(permission, target);
  const effectiveEntry = findEffectiveSetting(entries, target);
  if (!may.allowed) return may.reason;
  return effectiveEntry?.datacenter === target.datacenter ? (effectiveEntry.fixed ?? null) : null;
}
