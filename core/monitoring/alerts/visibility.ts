import type { CallerRoles } from "#core/kernel/operations/operation.ts";
import type { Permission } from "#core/kernel/operations/permission.ts";
import { computeReach, isPartlyInReach, type Reach } from "#core/platform/access/contract.ts";
import { getConditionKind } from "./conditions/find-conditions.ts";
import type { AlertView } from "./contract.ts";

/** @param viewer null: Snapkeep itself, which can see everything. */
export const getViewerReach = (viewer: CallerRoles | null, permission: Permission): Reach =>
  viewer === null ? null : computeReach(viewer, permission);

export const createAlertVisibilityFilter =
  (viewer: CallerRoles | null) =>
  (alert: Pick<AlertView, "clusterId" | "condition" | "datacenter">): boolean => {
    const { seenWith = "snapshot.read", isShared } = getConditionKind(alert.condition);
    const reach = getViewerReach(viewer, seenWith);
    return isShared ? reach?.length !== 0 : isPartlyInReach(reach, alert);
  };
