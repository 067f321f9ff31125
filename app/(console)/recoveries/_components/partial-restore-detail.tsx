"use client";

import { useQuery, useQueryClient } from "@tanstack/react-query";
import { useEffect, useRef } from "react";
import { isGone } from "#app/_client/api.ts";
import { datacenterLabel } from "#app/_client/datacenter-label.ts";
import { Crumbs } from "#app/_ui/layout/crumbs.tsx";
import { Fold } from "#app/_ui/layout/fold.tsx";
import { PageHead } from "#app/_ui/layout/page-head.tsx";
import { withDataFrom } from "#app/_ui/restores/foreign-source.ts";
import { NextSteps } from "#app/_ui/restores/next-steps.tsx";
import layout from "#app/_ui/restores/restore-page.module.css";
import { RestoreWaiting } from "#app/_ui/restores/restore-waiting.tsx";
import { pointInTime } from "#app/_ui/restores/restore-words.ts";
import { Announcement } from "#app/_ui/status/announcement.tsx";
import { LoadError } from "#app/_ui/status/load-error.tsx";
import { StateBadge } from "#app/_ui/status/state-badge.tsx";
import { useTimes } from "#app/_ui/text/time.tsx";
import type { PartialRestoreState, PartialRestoreDetail as Row } from "#core/restore/partial/contract.ts";
import { LateTryIt } from "../../datacenters/index.ts";
import { PendingApprovals } from "../../schedules/index.ts";
import {
  isMoving,
  partialRestoreMeaning,
  partialRestoreState,
  partialRestoreVerdict,
} from "../_lib/partial-restore-words.ts";
import { partialRestoreItemsQuery, partialRestoreQuery } from "../queries.ts";
import { ItemList, ItemsPanel } from "./items-panel.tsx";
import { PartialRestoreFacts } from "./partial-restore-facts.tsx";
import { PartialRestoreRail } from "./partial-restore-rail.tsx";
import { PartialRestoreVerdict } from "./partial-restore-verdict.tsx";

/** A partial restore: the plan, its result, and how to undo it. */
export function PartialRestoreDetail({ id, demo }: { id: string; demo: string | null }) {
  const query = useQuery(partialRestoreQuery(id));
  const row = isGone(query.error) ? undefined : query.data;
  return (
    <>
      <Crumbs
        items={[
          { label: "Restores", href: "/restores" },
          row === undefined
            ? { label: id, mono: true }
            : { label: `Partial restore of ${datacenterLabel(row)}` },
        ]}
      />
      {row === undefined && query.isError && (
        <LoadError
          what="partial restore"
          id={id}
          error={query.error}
          onRetry={() => void query.refetch()}
          list={{ href: "/restores", words: "All restores" }}
          gone="Check the link."
          goesOn="This doesn't affect the restore if it is running."
        />
      )}
      {row === undefined && !query.isError && <RestoreWaiting />}
      {row !== undefined && <Detail key={row.id} row={row} />}
      {row?.state === "applied" && <LateTryIt demo={demo} datacenters={[row]} isAfterRestore />}
    </>
  );
}

function Detail({ row }: { row: Row }) {
  const times = useTimes();
  const shown = partialRestoreState(row.state);
  useItemsAfter(row.id, row.state);
  return (
    <>
      <PageHead
        title={`Partial restore of ${datacenterLabel(row)}`}
        badge={<StateBadge state={shown.name} word={shown.word} size="lg" />}
        sub={`Snapshot from ${pointInTime(row.snapshotTakenAt, times)}${withDataFrom(row.origin)}`}
      />
      {row.state === "planned" ? <Plan row={row} /> : <Result row={row} />}
      <Announcement
        goesOn={isMoving(row) || row.state === "planned"}
        words={`${partialRestoreVerdict(row)}. ${partialRestoreMeaning(row)}`}
      />
    </>
  );
}

function Plan({ row }: { row: Row }) {
  return (
    <>
      <div className={layout.grid}>
        <div className={layout.column}>
          {row.approvalText !== null && <PendingApprovals planId={row.id} />}
          <PartialRestoreVerdict row={row} list={<ItemList row={row} />} />
        </div>
        <PartialRestoreRail row={row} />
      </div>
      <Fold title="Details" look="section">
        <div className={layout.grid}>
          <PartialRestoreFacts row={row} />
        </div>
      </Fold>
    </>
  );
}

/** The list is collapsed, unless it names what went wrong. */
function Result({ row }: { row: Row }) {
  const isIncomplete = !isMoving(row) && row.state !== "applied" && row.state !== "undone";
  return (
    <>
      <PartialRestoreVerdict row={row} />
      <NextSteps steps={row.nextSteps} />
      <Fold title="Details" look="section" mustOpen={isIncomplete}>
        <div className={layout.grid}>
          {row.state !== "planning" && <ItemsPanel row={row} />}
          <PartialRestoreFacts row={row} />
        </div>
      </Fold>
    </>
  );
}

/** The results of the items are known when the state changes, so they are loaded again. */
function useItemsAfter(id: string, state: PartialRestoreState): void {
  const client = useQueryClient();
  const before = useRef(state);
  useEffect(() => {
    if (before.current === state) return;
    before.current = state;
    void client.invalidateQueries({ queryKey: partialRestoreItemsQuery(id, "").queryKey.slice(0, 2) });
  }, [client, id, state]);
}
