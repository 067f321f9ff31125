import { z } from "zod";
import { type Caller, findCallerUserId } from "#core/kernel/operations/operation.ts";
import { type Grant, type Permission, permissions } from "#core/kernel/operations/permission.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import { evaluateAccess } from "#core/platform/access/contract.ts";
import { getApprovalScopes } from "./audience.ts";
import type { ApprovalRecord } from "./store.ts";

export type RequesterDeps = {
  /** The permission that an operation requires. */
  getRequiredPermission: (operation: string) => Permission;
  /** @returns null if the user was removed or disabled. */
  readUserGrants: (userId: string) => Promise<readonly Grant[] | null>;
  isTokenActive: (tokenId: string) => Promise<boolean>;
};
type Requester = Pick<ApprovalRecord, "byUserId" | "byTokenId">;

const storedAccess = defineStoredJson(
  "the permission that a request needs",
  z.object({
    permission: z.enum(permissions).optional(),
    scopes: z
      .array(
        z.object({
          clusterId: z.string().nullable(),
          datacenter: z.string().nullable(),
          folder: z.string().optional(),
        }),
      )
      .optional(),
  }),
);

export const toRequester = (caller: Caller): Requester => ({
  byUserId: findCallerUserId(caller),
  byTokenId: caller.kind === "token" ? caller.tokenId : null,
});

export function isRequestedBy(request: Requester, caller: Caller): boolean {
  const { byUserId, byTokenId } = toRequester(caller);
  return request.byUserId === byUserId && request.byTokenId === byTokenId;
}

/** A user and their API tokens count as one. */
export const isOwnRequest = ({ byUserId }: Pick<Requester, "byUserId">, caller: Caller): boolean =>
  byUserId !== null && byUserId === findCallerUserId(caller);

/** @returns why no role lets this caller approve the request, or null. */
export function explainWrongApprover(request: Pick<Requester, "byUserId">, caller: Caller): string | null {
  if (caller.kind !== "person") return "Only a user can approve this, not an API token.";
  return isOwnRequest(request, caller) ? "You can't approve your own request." : null;
}

/** What the requester needed. For a plan or a restore, that includes the scope of the snapshot. */
export function parseRequesterAccess(request: ApprovalRecord) {
  const { permission, scopes } = storedAccess.readOr(request.accessJson, {
    scopes: [{ clusterId: null, datacenter: null }],
  });
  return { permission, scopes: scopes ?? getApprovalScopes(request) };
}

/** Empty unless it is for a revert. */
export const listRequestedFolders = (request: ApprovalRecord): string[] =>
  parseRequesterAccess(request)
    .scopes.map(({ folder }) => folder)
    .filter((folder) => folder !== undefined);

/** The roles of an API token never change, so only those of its creator are checked again. */
export async function explainLostAccess(
  deps: RequesterDeps,
  request: ApprovalRecord,
): Promise<string | null> {
  const { byUserId, byTokenId, byName, operation } = request;
  const userName = byTokenId === null ? byName : `The creator of ${byName}`;
  if (byUserId !== null) {
    const grants = await deps.readUserGrants(byUserId);
    if (grants === null) return `${userName} was removed or disabled.`;
    const { permission = deps.getRequiredPermission(operation), scopes } = parseRequesterAccess(request);
    if (!evaluateAccess({ grants }, permission, scopes).allowed)
      return `${userName} no longer has the role for it.`;
  }
  const isTokenGone = byTokenId !== null && !(await deps.isTokenActive(byTokenId));
  return isTokenGone ? `The token ${byName} was revoked or has expired.` : null;
}
