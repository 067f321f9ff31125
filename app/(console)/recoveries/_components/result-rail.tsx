"use client";

import { formatDatacenterLabel } from "#app/_client/datacenter-label.ts";
import { buildDifferencesHref } from "#app/_client/restore-url.ts";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { NextSteps } from "#app/_ui/restores/next-steps.tsx";
import layout from "#app/_ui/restores/restore-page.module.css";
import { TakeHost } from "#app/(console)/snapshots/index.ts";
import type { PartialRestore } from "#core/restore/partial/contract.ts";
import { isInEffect } from "../_lib/partial-restore-words.ts";
import { OutdatedSnapshot } from "./outdated-snapshot.tsx";
import { Undo } from "./undo.tsx";

/** What to check and do after a partial restore, and its undo. */
export function ResultRail({ row }: { row: PartialRestore }) {
  return (
    <div className={layout.column}>
      {row.clusterId !== null && isInEffect(row) ? (
        <ResultSteps row={row} clusterId={row.clusterId} />
      ) : (
        <NextSteps steps={row.nextSteps} />
      )}
      <Undo row={row} />
    </div>
  );
}

function ResultSteps({ row, clusterId }: { row: PartialRestore; clusterId: string }) {
  const dc = { clusterId, datacenter: row.datacenter };
  return (
    <>
      <NextSteps steps={row.nextSteps}>
        <li>
          <div className="med">Check what still differs</div>
          <p className="t2">
            If keys were deleted, an application may have written defaults to {formatDatacenterLabel(row)}{" "}
            before Snapkeep noticed.
          </p>
          <div>
            <GuardedButton
              permission="snapshot.take"
              scopes={[dc]}
              size="xs"
              href={buildDifferencesHref(row.snapshotId, dc)}
            >
              Compare with now
            </GuardedButton>
          </div>
        </li>
        <OutdatedSnapshot id={row.id} dc={dc} />
      </NextSteps>
      <TakeHost />
    </>
  );
}
