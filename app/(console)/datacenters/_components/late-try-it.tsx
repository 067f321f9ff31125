"use client";

import { lazy } from "react";
import { LazyContent } from "#app/_ui/layout/lazy.tsx";
import type { Datacenter } from "#core/kernel/scope.ts";
import { environmentClusterId } from "#core/platform/clusters/names.ts";

const TryIt = lazy(() => import("./try-it.tsx").then((module) => ({ default: module.TryIt })));

/** The datacenter in which the demo tells its story. */
const isDemoDatacenter = ({ clusterId, datacenter }: Datacenter): boolean =>
  clusterId === environmentClusterId && datacenter === "dc1";

type Props = { demo: string | null; datacenters: readonly Datacenter[] };

/** Shows *Try it* if the page has the demo's datacenter. An installation never loads its code. */
export function LateTryIt({ demo, datacenters }: Props) {
  const dc = datacenters.find(isDemoDatacenter);
  if (demo === null || dc === undefined) return null;
  return (
    <LazyContent>
      <TryIt demo={demo} dc={dc} />
    </LazyContent>
  );
}
