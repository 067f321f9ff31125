"use client";

import { lazy } from "react";
import { LazyContent } from "#app/_ui/layout/lazy.tsx";
import { type Datacenter, type Scope, toScopeKey } from "#core/kernel/operations/scope.ts";
import { environmentClusterId } from "#core/platform/clusters/names.ts";

const TryIt = lazy(() => import("./try-it.tsx").then((module) => ({ default: module.TryIt })));

/** The datacenter in which the demo tells its story. */
const dc: Datacenter = { clusterId: environmentClusterId, datacenter: "dc1" };

type Props = { demo: string | null; datacenters: readonly Scope[]; isAfterRestore?: boolean };

/** Shows *Try it* if the page has the demo's datacenter. An installation never loads its code. */
export function LazyTryIt({ demo, datacenters, isAfterRestore = false }: Props) {
  if (demo === null || !datacenters.some((scope) => toScopeKey(scope) === toScopeKey(dc))) return null;
  return (
    <LazyContent>
      <TryIt demo={demo} dc={dc} isAfterRestore={isAfterRestore} />
    </LazyContent>
  );
}
