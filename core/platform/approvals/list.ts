import type { Caller } from "#core/kernel/operations/operation.ts";
import type { Permission } from "#core/kernel/operations/permission.ts";
import { createDatacenterLabeler, insertDatacenterLabel } from "#core/kernel/text/datacenter-label.ts";
import { evaluateAccess } from "#core/platform/access/contract.ts";
import { describeRequestPublicly, getApprovalScopes } from "./audience.ts";
import type { ApprovalList, ShownChange } from "./contract.ts";
import { getRequestKind } from "./kinds.ts";
import { describeIfCron } from "./request-details.ts";
import { isOwnRequest, parseRequesterAccess } from "./requester.ts";
import type { WaitingRequest } from "./store.ts";

/** A waiting request as one caller may read it. @param clusterNames those of all clusters, by their IDs. */
export function toListedRequest(
  request: WaitingRequest & { permission: Permission; change: ShownChange | undefined },
  caller: Caller,
  clusterNames: ReadonlyMap<string, string>,
): ApprovalList["waiting"][number] {
  const { id, clusterId, datacenter, byName, permission } = request;
  const clusterName = clusterNames.get(clusterId) ?? clusterId;
  const scopes = getApprovalScopes(request);
  const mayDecide = caller.kind === "system" || evaluateAccess(caller, permission, scopes).allowed;
  const canReadPlan =
    caller.kind === "system" ||
    evaluateAccess(caller, "restore.read", parseRequesterAccess(request).scopes).allowed;
  const formatDatacenter = createDatacenterLabeler(
    [...clusterNames.keys()].map((clusterId) => ({ clusterId })),
  );
  const dc = datacenter === null ? null : { clusterId, clusterName, datacenter };
  const text = dc === null ? request.text : insertDatacenterLabel(request.text, dc, formatDatacenter(dc));
  return {
    id,
    clusterId,
    clusterName,
    datacenter,
    permission,
    places: scopes,
    text: mayDecide ? text : describeRequestPublicly(request),
    byName,
    at: request.at.toISOString(),
    expiresAt: request.expiresAt.toISOString(),
    isOwn: isOwnRequest(request, caller),
    change:
      mayDecide && request.change
        ? { ...request.change, fields: request.change.fields.map(describeIfCron) }
        : undefined,
    ...(getRequestKind(request).hasPlan && {
      recoveryId: request.basis,
      ...(canReadPlan && { reason: request.reason }),
    }),
  };
}
