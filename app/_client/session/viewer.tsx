"use client";
import { createContext, type ReactNode, useCallback, useContext } from "react";
import { isRoleValidInScope, type Permission } from "#core/kernel/operations/permission.ts";
import type { Scope } from "#core/kernel/operations/scope.ts";
import type { AccessDecision, Viewer } from "#core/platform/access/contract.ts";

/** A permission of the viewer: where it applies (null: everywhere), and the reason for other scopes. */
type PermissionCoverage = { reach: readonly Scope[] | null; reason: string };
export type CoverageByPermission = Partial<Record<Permission, PermissionCoverage>>;

type Value = { viewer: Viewer; rights: CoverageByPermission };
const ViewerContext = createContext<Value | null>(null);

/**
 * The server evaluates every permission once per page and hands the result over, because importing the role table
 * here would bring the whole of zod (94 kB) into every page.
 */
export function ViewerProvider({ viewer, rights, children }: Value & { children: ReactNode }) {
  return <ViewerContext value={{ viewer, rights }}>{children}</ViewerContext>;
}

export function useViewer(): Viewer {
  return useViewerContext().viewer;
}

/**
 * Whether the viewer has the permission, or else the reason for the disabled control.
 * @param scope if unset, one allowed scope is enough
 */
export function useCan(permission: Permission, scope?: Scope): AccessDecision {
  return useAccessDecider()(permission, scope);
}

/** The same as a function, for a list of actions. */
export function useAccessDecider(): (permission: Permission, scope?: Scope) => AccessDecision {
  const { rights } = useViewerContext();
  return (permission, scope) => {
    const right = rights[permission];
    if (right === undefined) return { allowed: false, reason: "Not allowed" };
    if (isAllowedInScope(right, scope)) return { allowed: true };
    return { allowed: false, reason: `${right.reason}${describeMissingScope(right, scope)}` };
  };
}

/** The same as a function, for many scopes. */
export function useScopePermissionCheck(permission: Permission): (scope: Scope) => boolean {
  const right = useViewerContext().rights[permission];
  return (scope) => right !== undefined && isAllowedInScope(right, scope);
}

/** The same for any permission. */
export function usePermissionCheck(): (permission: Permission, scope?: Scope) => boolean {
  const { rights } = useViewerContext();
  return useCallback(
    (permission, scope) => {
      const right = rights[permission];
      return right !== undefined && isAllowedInScope(right, scope);
    },
    [rights],
  );
}

/** Explains that the role exists but doesn't include this scope. */
function describeMissingScope({ reach }: PermissionCoverage, scope: Scope | undefined): string {
  if (reach === null || reach.length === 0 || scope === undefined) return "";
  return scope.clusterId === null ? " for all clusters" : " here";
}

function isAllowedInScope({ reach }: PermissionCoverage, scope: Scope | undefined): boolean {
  if (reach === null) return true;
  return scope === undefined ? reach.length > 0 : reach.some((grant) => isRoleValidInScope(grant, scope));
}

function useViewerContext(): Value {
  const value = useContext(ViewerContext);
  if (value === null) throw new Error("useViewer needs the console layout around it");
  return value;
}
