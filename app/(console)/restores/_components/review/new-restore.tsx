"use client";

import { lazy, useCallback } from "react";
import { useUrlState } from "#app/_client/url/use-url-state.ts";
import { Crumbs } from "#app/_ui/layout/crumbs.tsx";
import { LazyContent } from "#app/_ui/layout/lazy.tsx";
import { RestoreSkeleton } from "#app/_ui/restores/restore-skeleton.tsx";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import { newRestoreParams } from "../../_lib/url.ts";

const RestoreReview = lazy(() =>
  import("./restore-review.tsx").then((module) => ({ default: module.RestoreReview })),
);

/** A restore before it starts. The URL contains snapshot and preflight, so the approver sees the same. */
export function NewRestore() {
  const [{ snapshot, preflight, cluster, datacenter, servers, copy }, setParams] =
    useUrlState(newRestoreParams);
  const onPreflight = useCallback(
    (snapshotId: string, preflightId: string | null, target?: Datacenter) =>
      setParams({
        snapshot: snapshotId,
        ...(target && { cluster: target.clusterId, datacenter: target.datacenter }),
        preflight: preflightId,
      }),
    [setParams],
  );
  return (
    <>
      <Crumbs items={[{ label: "Restores", href: "/restores" }, { label: "New restore" }]} />
      <LazyContent fallback={<RestoreSkeleton />}>
        <RestoreReview
          snapshotId={snapshot}
          preflightId={preflight}
          linkedTarget={datacenter === null ? undefined : { clusterId: cluster, datacenter }}
          hasNewServers={servers === "new"}
          isCopy={copy}
          onPreflight={onPreflight}
        />
      </LazyContent>
    </>
  );
}
