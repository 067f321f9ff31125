"use client";

import {
  IconCalendarTime,
  IconKey,
  IconShieldCheck,
  type Icon as IconType,
  IconUpload,
  IconUser,
} from "@tabler/icons-react";
import type { ReactNode } from "react";
import { shouldHighlightStaleness } from "#app/_client/shared-data/snapshot-state.ts";
import { Link } from "#app/_ui/controls/link.tsx";
import { datacenterColumn } from "#app/_ui/lists/job-columns.tsx";
import { StateBadge } from "#app/_ui/status/state-badge.tsx";
import { StateText } from "#app/_ui/status/state-text.tsx";
import { toSnapshotStateName } from "#app/_ui/status/states.ts";
import { formatBytes, formatBytesChange, formatDuration, formatNumber } from "#app/_ui/text/format.ts";
import { describeSnapshotSource, formatSnapshotDatacenter } from "#app/_ui/text/snapshot-name.ts";
import { SnapshotNote } from "#app/_ui/text/snapshot-note.tsx";
import { Ago, Time, useTimeFormatters } from "#app/_ui/text/time.tsx";
import type { SnapshotRow, SnapshotSource } from "#core/backup/snapshots/contract.ts";
import { isArchiveMissing, isRemoteOnly, snapshotMeasures } from "#core/backup/snapshots/names.ts";
import { snapshotModeLabels } from "../../_lib/modes-and-states.ts";
import { formatStalenessBadge } from "../../_lib/staleness-badge.ts";
import { DrillMark } from "../drill-mark.tsx";
import { RecordChangeCounts } from "../record-changes.tsx";
import { RemoteArchiveMark } from "../remote-archive-mark.tsx";
import { UnloadableArchiveMark } from "../unloadable-archive-mark.tsx";
import type { HistoryColumnKey } from "./columns.ts";
import classes from "./history-table.module.css";

const sourceIcons: Record<SnapshotSource, IconType> = {
  manual: IconUser,
  upload: IconUpload,
  api: IconKey,
  schedule: IconCalendarTime,
  safety: IconShieldCheck,
};

/** The content of a cell: null for unknown, 0 for zero. @param hasDay a heading above the row names its day */
export function renderHistoryCell(key: HistoryColumnKey, row: SnapshotRow, hasDay: boolean): ReactNode {
  switch (key) {
    case "state":
      return <StateText state={toSnapshotStateName(row)} detail={renderStateDetail(row)} />;
    case "taken":
      return <TakenCell row={row} hasDay={hasDay} />;
    case "datacenter":
      return <span className={classes.datacenter}>{datacenterColumn.cell(row)}</span>;
    case "raftIndex":
      return row.raftIndex === null ? null : formatNumber(row.raftIndex);
    case "mode":
      return snapshotModeLabels[row.mode];
    case "leader":
      return renderSnapshotLeader(row);
    case "lastContact":
      return renderSnapshotStaleness(row);
    case "size":
      return row.archiveBytes === null ? null : formatBytes(row.archiveBytes);
    case "duration":
      return snapshotMeasures.duration(row) === null ? null : formatDuration(row.durationMs);
    case "change":
      return <ChangeCell row={row} />;
    case "records":
      return <RecordChangeCounts changes={row.recordChanges} />;
    case "verified":
      return renderVerification(row);
    case "by":
      return <CreatorCell row={row} />;
    case "note":
      return (
        row.note !== "" && (
          <span className={`t2 ${classes.note}`} title={row.note}>
            <SnapshotNote row={row} />
          </span>
        )
      );
    default:
      return key satisfies never;
  }
}

function renderStateDetail(row: SnapshotRow): ReactNode {
  const { loadProblem, drill } = row;
  if (loadProblem !== null) return <UnloadableArchiveMark problem={loadProblem} />;
  if (drill === null && !isRemoteOnly(row)) return null;
  return (
    <>
      <DrillMark drill={drill} /> {isRemoteOnly(row) && <RemoteArchiveMark />}
    </>
  );
}

function TakenCell({ row, hasDay }: { row: SnapshotRow; hasDay: boolean }) {
  const times = useTimeFormatters();
  const name = `Open snapshot of ${formatSnapshotDatacenter(row)}, ${times.title(row.takenAt)}`;
  return (
    <>
      <Link
        className={classes.open}
        href={`/snapshots/${row.id}`}
        prefetch={false}
        aria-label={name}
        data-opens
      >
        {!hasDay && `${times.date(row.takenAt)} `}
        <Time at={row.takenAt} as="time" />
      </Link>
      {hasDay && <Ago at={row.takenAt} className={`t3 ${classes.age}`} />}
    </>
  );
}

/** What the responding server knew counts, even if another server has named a leader. */
export function renderSnapshotLeader({
  knownLeader,
  leader,
  leaderName,
}: Pick<SnapshotRow, "knownLeader" | "leader" | "leaderName">): ReactNode {
  if (knownLeader === false) return <StateBadge state="stale" word="No leader" />;
  if (leader === null) return null;
  return (
    <span className={classes.leader} title={leaderName ? `${leaderName} (${leader})` : leader}>
      {leaderName || leader}
    </span>
  );
}

export function renderSnapshotStaleness(
  row: Pick<SnapshotRow, "behindIndex" | "knownLeader" | "lastContactMs">,
): ReactNode {
  if (snapshotMeasures.staleness(row) === null) return null;
  if (shouldHighlightStaleness(row)) return <StateBadge state="stale" word={formatStalenessBadge(row)} />;
  return <span className="t2">{formatDuration(row.lastContactMs)}</span>;
}

function ChangeCell({ row }: { row: SnapshotRow }) {
  if (row.changeBytes === null) return null;
  return <span className="t3 fs12">{formatBytesChange(row.changeBytes, { of: row.archiveBytes })}</span>;
}

/** The user or API token, or else how it was created. The tooltip has both. */
function CreatorCell({ row }: { row: SnapshotRow }) {
  const Icon = sourceIcons[row.source];
  const isNamed = row.source === "manual" || row.source === "api";
  return (
    <span
      className={classes.source}
      title={row.source === "schedule" ? undefined : `${describeSnapshotSource(row)}, by ${row.byName}`}
    >
      <Icon size={14} aria-hidden />
      <span className={classes.by}>{isNamed ? row.byName : describeSnapshotSource(row)}</span>
    </span>
  );
}

function renderVerification(row: SnapshotRow): ReactNode {
  if (isArchiveMissing(row)) return null;
  if (row.state === "corrupt") return <StateText state="failed" word="mismatch" />;
  if (row.verifiedAt === null) return null;
  return <StateText state="verified" word={<Time at={row.verifiedAt} as="short" />} />;
}
