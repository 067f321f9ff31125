"use client";
import type { Permission } from "#core/kernel/operations/permission.ts";
import type { Scope } from "#core/kernel/operations/scope.ts";
import type { AccessDecision } from "#core/platform/access/contract.ts";
import { useCan, useScopePermissionCheck } from "./viewer.tsx";

/** `useCan` for several scopes, which all have to allow it. Without any, one allowed scope is enough. */
export function useCanInAllScopes(
  permission: Permission,
  scopes: readonly Scope[] | undefined,
): AccessDecision {
  const can = useScopePermissionCheck(permission);
  return useCan(permission, scopes?.find((scope) => !can(scope)) ?? scopes?.[0]);
}
