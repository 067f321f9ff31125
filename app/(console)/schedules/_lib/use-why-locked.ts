import { useCan } from "#app/_client/use-viewer.ts";
import type { Permission } from "#core/kernel/permission.ts";
import { findEffectiveEntry, type Target } from "./settings-draft.ts";

/** Why the user can't change a part of the settings: a missing role, or the settings file. null: they can. */
export function useWhyLocked(
  permission: Permission,
  target: Target,
  entries: readonly (Target & { fixed?: string | null })[],
): string | null {
  const may = useCan(permission, target);
  const effectiveEntry = findEffectiveEntry(entries, target);
  if (!may.allowed) return may.reason;
  return effectiveEntry?.datacenter === target.datacenter ? (effectiveEntry.fixed ?? null) : null;
}
