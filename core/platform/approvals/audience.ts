import type { OperationTarget } from "#core/kernel/operations/operation.ts";
import { everywhere, type Scope } from "#core/kernel/operations/scope.ts";
import type { ApprovalRecord } from "./store.ts";

/** Destinations and channels belong to no cluster, whichever ones they serve. */
const globalOperationTexts: Partial<Record<string, string>> = {
  copies: "change a destination",
  alerts: "change a notification channel",
};
const describeGlobalOperation = (operation: string): string | undefined =>
  globalOperationTexts[operation.split(".")[0] ?? ""];

/** Where a user needs the permission for a request. */
export const getApprovalScopes = ({
  operation,
  clusterId,
  datacenter,
}: Scope & { operation: string }): Scope[] =>
  describeGlobalOperation(operation) === undefined ? [{ clusterId, datacenter }] : [everywhere];

/** The text for users who can't approve a request, and for alerts: without a name, location or recipient. */
export const describeRequestPublicly = ({ operation, text }: { operation: string; text: string }): string =>
  describeGlobalOperation(operation) ??
  (operation === "losses.markIntended" ? "mark a loss as intended" : text);

export const toRequestTarget = ({ id, text, clusterId, datacenter }: ApprovalRecord): OperationTarget => ({
  kind: "request",
  id,
  label: text,
  scopes: [{ clusterId, datacenter }],
});
