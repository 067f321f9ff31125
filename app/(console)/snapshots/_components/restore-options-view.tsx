"use client";

import { useQuery } from "@tanstack/react-query";
import { snapshotDetailQuery } from "#app/_client/shared-data/snapshot-queries.ts";
import { explainNotRestorable } from "#app/_client/shared-data/snapshot-state.ts";
import { buildDifferencesHref } from "#app/_client/url/restore-url.ts";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { Crumbs } from "#app/_ui/layout/crumbs.tsx";
import { PageHead } from "#app/_ui/layout/page-head.tsx";
import { Panel } from "#app/_ui/layout/panel.tsx";
import { AlternativeItem, AlternativeList } from "#app/_ui/restores/alternatives.tsx";
import layout from "#app/_ui/restores/restore-page.module.css";
import { RestoreSkeleton } from "#app/_ui/restores/restore-skeleton.tsx";
import { LoadError } from "#app/_ui/status/load-error.tsx";
import { useTimeFormatters } from "#app/_ui/text/time.tsx";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import { buildNewCopyHref, buildNewRestoreHref } from "#core/restore/full/names.ts";
import { formatSnapshotTitle } from "../_lib/snapshot-title.ts";
import { useCopyRestoreBlocker } from "../_lib/use-copy-restore-blocker.ts";

/** The ways to restore from a snapshot, the smallest first. */
export function RestoreOptionsView({ id }: { id: string }) {
  const { data, error, refetch } = useQuery(snapshotDetailQuery(id));
  if (data !== undefined) return <Choices row={data} />;
  if (error === null) return <RestoreSkeleton />;
  return (
    <LoadError
      what="snapshot"
      id={id}
      error={error}
      onRetry={refetch}
      list={{ href: "/snapshots", words: "All snapshots" }}
      gone="It may have been deleted."
      goesOn="The archive is not affected."
    />
  );
}

function Choices({ row }: { row: SnapshotDetail }) {
  const title = formatSnapshotTitle(row, useTimeFormatters());
  const href = `/snapshots/${row.id}`;
  const button = {
    permission: "restore.run",
    scopes: [row],
    reason: explainNotRestorable(row),
    w: 176,
  } as const;
  const whyNoCopy = useCopyRestoreBlocker(row);
  return (
    <>
      <Crumbs
        items={[
          { label: "Snapshots", href: "/snapshots" },
          { label: row.id, href, mono: true },
          { label: "Restore" },
        ]}
      />
      <PageHead title="What do you want to restore?" sub={title} />
      <div className={layout.grid}>
        <Panel aria-label="Ways to restore">
          <AlternativeList>
            <AlternativeItem
              title="Individual keys, folders or records"
              text="Restores only the items that you select in the snapshot."
            >
              <GuardedButton {...button} href={href}>
                Browse the snapshot
              </GuardedButton>
            </AlternativeItem>
            <AlternativeItem
              title="Data removed or changed since the snapshot"
              text="Restores only the items that you select from a list of differences."
            >
              <GuardedButton {...button} href={buildDifferencesHref(row.id)}>
                Compare with now
              </GuardedButton>
            </AlternativeItem>
            <AlternativeItem
              title="Everything"
              text="Replaces all data in the datacenter. Anything written after the snapshot is lost."
            >
              <GuardedButton {...button} href={buildNewRestoreHref(row.id)}>
                Restore everything…
              </GuardedButton>
            </AlternativeItem>
            <AlternativeItem
              title="Everything, into another cluster"
              text="Replaces all data in the datacenter that you choose, such as staging. It also gets the secrets."
            >
              <GuardedButton {...button} reason={whyNoCopy} href={buildNewCopyHref(row.id)}>
                Copy into…
              </GuardedButton>
            </AlternativeItem>
          </AlternativeList>
        </Panel>
      </div>
    </>
  );
}
