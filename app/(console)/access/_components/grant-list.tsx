"use client";
import type { Grant } from "#core/kernel/operations/permission.ts";
import { describeGrantScope, encodeScopeOption } from "../_lib/grant-text.ts";
import { useClustersWithDatacenters } from "../_lib/use-scopes.ts";
import css from "./access.module.css";

/** Roles with their scope: **operator** all clusters, **restorer** dc1 in prod-us. */
export function GrantList({ grants }: { grants: readonly Grant[] }) {
  const clusters = useClustersWithDatacenters();
  if (grants.length === 0) return <span className="t3">no role</span>;
  return (
    <span className={css.grants}>
      {grants.map((grant) => (
        <span key={`${grant.role} ${encodeScopeOption(grant)} ${grant.folder}`}>
          <span className="med">{grant.role}</span>{" "}
          <span className="t3">{describeGrantScope(grant, clusters)}</span>
        </span>
      ))}
    </span>
  );
}
