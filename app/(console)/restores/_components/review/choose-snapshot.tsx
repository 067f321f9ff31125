"use client";

import { useQuery } from "@tanstack/react-query";
import { redirect } from "next/navigation";
import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import { datacenterPageQuery } from "#app/_client/shared-data/status-queries.ts";
import { Crumbs } from "#app/_ui/layout/crumbs.tsx";
import { PageHead } from "#app/_ui/layout/page-head.tsx";
import { Panel } from "#app/_ui/layout/panel.tsx";
import { BothSnapshots } from "#app/_ui/restores/both-snapshots.tsx";
import layout from "#app/_ui/restores/restore-page.module.css";
import { RestoreSkeleton } from "#app/_ui/restores/restore-skeleton.tsx";
import { ErrorPanel } from "#app/_ui/status/error-panel.tsx";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import { buildNewRestoreHref } from "#core/restore/full/names.ts";

type Props = { dc: Datacenter; hasNewServers: boolean };

/** Comes before the form if Snapkeep picks no snapshot. */
export function ChooseSnapshot({ dc, hasNewServers }: Props) {
  const { data, error } = useQuery(datacenterPageQuery(dc));
  if (data === undefined)
    return error === null ? (
      <RestoreSkeleton />
    ) : (
      <ErrorPanel title="Could not load the snapshots" error={error} />
    );
  const choice = data.toRestore;
  if (choice === null) redirect("/");
  if (choice.pick !== "none")
    redirect(buildNewRestoreHref((choice.complete ?? choice.latest).id, hasNewServers));
  return (
    <>
      <Crumbs items={[{ label: "Restores", href: "/restores" }, { label: "New restore" }]} />
      <PageHead title={`Choose a snapshot of ${formatDatacenterLabel(data)}`} />
      <div className={layout.grid}>
        <Panel aria-label="Snapshots">
          <BothSnapshots choice={choice} buildSnapshotHref={(id) => buildNewRestoreHref(id, hasNewServers)} />
        </Panel>
      </div>
    </>
  );
}
