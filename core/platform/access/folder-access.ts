// Tokens and users with the folder role are treated alike. All that differs for them follows from two questions.
import type { Caller } from "#core/kernel/operations/operation.ts";
import type { Permission } from "#core/kernel/operations/permission.ts";
import { type Scope, toScopeKey } from "#core/kernel/operations/scope.ts";
import { computeReach, evaluateAccess } from "./contract.ts";

/** The folders for which the caller has the folder role in a datacenter. A token only has those that its creator still has. */
export function listOwnFolders(caller: Caller, dc: Scope): string[] {
  if (caller.kind === "system") return [];
  const grants = caller.grants.filter(({ role }) => role === "folder");
  const scopes = computeReach({ ...caller, grants }, "folder.restore") ?? [];
  const folders = scopes.filter((scope) => toScopeKey(scope) === toScopeKey(dc)).map(({ folder }) => folder);
  return [...new Set(folders)].filter((folder) => folder !== undefined);
}

/**
 * Decides what an answer may contain. A caller who can't read the datacenter's snapshots only learns what belongs to
 * these folders, and gets fixed texts for errors.
 * @returns null if the caller isn't confined.
 */
export const findConfiningFolders = (caller: Caller, dc: Scope): string[] | null =>
  caller.kind === "system" || evaluateAccess(caller, "snapshot.read", [dc]).allowed
    ? null
    : listOwnFolders(caller, dc);

/**
 * Decides which limits and rules for approval apply to an allowed action.
 * @returns the ID of the token or the user if only the folder role allows it, and otherwise null.
 */
export function findFolderCallerId(
  caller: Caller,
  permission: Permission | null,
  scopes?: readonly Scope[],
): string | null {
  if (caller.kind === "system") return null;
  const otherGrants = caller.grants.filter(({ role }) => role !== "folder");
  if (evaluateAccess({ grants: otherGrants }, permission, scopes).allowed) return null;
  return caller.kind === "token" ? caller.tokenId : caller.userId;
}
