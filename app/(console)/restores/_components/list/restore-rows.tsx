"use client";

import { Button } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import type { ReactNode } from "react";
import { useViewer } from "#app/_client/session/use-viewer.ts";
import { datacentersQuery } from "#app/_client/shared-data/cluster-queries.ts";
import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import { DatacenterLabel } from "#app/_ui/clusters/datacenter-label.tsx";
import { Link } from "#app/_ui/controls/link.tsx";
import { Panel } from "#app/_ui/layout/panel.tsx";
import { StateBadge, Tag } from "#app/_ui/status/state-badge.tsx";
import { StateIcon } from "#app/_ui/status/state-text.tsx";
import { Ago, Time, useNow, useTimeFormatters } from "#app/_ui/text/time.tsx";
import { KeyNameText } from "#app/_ui/values/key-name.tsx";
import { toScopeKey } from "#core/kernel/operations/scope.ts";
import type { RestoreRow } from "#core/restore/full/contract.ts";
import type { PartialRestoreRow } from "#core/restore/partial/contract.ts";
import { toFullRestoreLine } from "../../_lib/list/full-line.ts";
import { toPartialRestoreLine } from "../../_lib/list/partial-line.ts";
import type { RestoreLine } from "../../_lib/list/restore-line.ts";
import css from "./restore-rows.module.css";

export type ListedRestore = RestoreRow | PartialRestoreRow;
export const isPartialRestoreRow = (row: ListedRestore): row is PartialRestoreRow => "plannedAt" in row;

/** One page of restores: the waiting requests, and then the others by day. */
export function RestoreRows({ rows, footer }: { rows: readonly ListedRestore[]; footer: ReactNode }) {
  const times = useTimeFormatters();
  const nowMs = useNow(10_000);
  const datacenters = useQuery(datacentersQuery).data?.datacenters ?? [];
  const hasSeveralDatacenters = new Set([...datacenters, ...rows].map(toScopeKey)).size > 1;
  const entries = rows
    .map((row) => ({
      row,
      line: isPartialRestoreRow(row)
        ? toPartialRestoreLine(row, times)
        : toFullRestoreLine(row, times, nowMs),
      hasSeveralDatacenters,
    }))
    .sort((entry, other) => Date.parse(other.line.at) - Date.parse(entry.line.at));
  const requests = entries.filter(({ line }) => line.state.name === "waiting");
  const others = entries.filter((entry) => !requests.includes(entry));
  return (
    <>
      {requests.length > 0 && (
        <Panel aria-label="Waiting for approval" className={`${css.list} ${css.waiting}`}>
          <h2>
            Waiting for approval <span>Nothing is sent to Consul until someone else approves.</span>
          </h2>
          <ol>
            {requests.map((entry) => (
              <Row key={entry.row.id} {...entry} />
            ))}
          </ol>
        </Panel>
      )}
      <Panel aria-label="Restores" className={css.list}>
        {[...Map.groupBy(others, ({ line }) => times.dayHeading(line.at))].map(([heading, dayEntries]) => (
          <div key={heading}>
            <h2>{heading}</h2>
            <ol>
              {dayEntries.map((entry) => (
                <Row key={entry.row.id} {...entry} />
              ))}
            </ol>
          </div>
        ))}
        {footer}
      </Panel>
    </>
  );
}

type RowProps = { row: ListedRestore; line: RestoreLine; hasSeveralDatacenters: boolean };

function Row({ row, line, hasSeveralDatacenters }: RowProps) {
  const { href, at, state, path, reason, stateText } = line;
  const times = useTimeFormatters();
  const tooltip = [reason, times.title(at), ...line.details].filter((text) => text !== "").join("\n");
  const isProblem = state.tone === "bad" || state.tone === "warn";
  return (
    <li className={css.row} data-tone={state.tone}>
      <Time at={at} as="minute" className={`t3 tn ${css.time}`} />
      <StateIcon state={state.name} label={state.word} />
      <Link href={href} prefetch={false} className={css.sentence} title={tooltip}>
        <b>
          <bdi>{line.byName}</bdi> {line.action}
          {path !== "" && " "}
          {path !== "" && <KeyNameText text={path} charsMax={60} className="" />}
          {line.ending}
        </b>{" "}
        {line.isFull && <Tag>Full restore</Tag>} <bdi className={css.reason}>{reason}</bdi>
      </Link>
      <span className={css.state}>
        {state.name === "waiting" && <RequestAction row={row} href={href} />}
        {state.name !== "waiting" &&
          (isProblem ? <StateBadge state={state.name} word={stateText} /> : stateText)}
      </span>
      {hasSeveralDatacenters && <DatacenterLabel dc={row} className={`t2 ${css.datacenter}`} />}
      <Ago at={at} suffix=" ago" className={`t3 nowrap ${css.age}`} />
    </li>
  );
}

/** The viewer's next step. The restore's page checks again whether they may approve. */
function RequestAction({ row, href }: { row: ListedRestore; href: string }) {
  const viewer = useViewer();
  const isOwn = isPartialRestoreRow(row) ? row.request?.isOwn : row.byName === viewer.name;
  if (isOwn) return "Someone else must approve";
  const canApprove = isPartialRestoreRow(row) ? row.request?.mayApprove : row.mayApprove;
  if (!canApprove) return null;
  return (
    <Button
      size="xs"
      variant="primary"
      component={Link}
      href={href}
      aria-label={`Review the restore of ${formatDatacenterLabel(row)}`}
    >
      Review
    </Button>
  );
}
