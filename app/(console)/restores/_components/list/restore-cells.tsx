"use client";

import { Button } from "@mantine/core";
import { useViewer } from "#app/_client/session/use-viewer.ts";
import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import { isRestoreMonitored } from "#app/_client/shared-data/restore-state.ts";
import { Link } from "#app/_ui/controls/link.tsx";
import { formatForeignSourceSuffix } from "#app/_ui/restores/foreign-source.ts";
import { formatTimeLeft } from "#app/_ui/restores/job-text.ts";
import { formatRestorePoint, rolledBackBadge, toRestoreBadge } from "#app/_ui/restores/restore-text.ts";
import { StateBadge } from "#app/_ui/status/state-badge.tsx";
import { StateText } from "#app/_ui/status/state-text.tsx";
import { useNow, useTimeFormatters } from "#app/_ui/text/time.tsx";
import type { RestoreRow } from "#core/restore/full/contract.ts";

/** The state of a row. Only a request for approval has a filled badge. */
export function RestoreStateCell({ row }: { row: RestoreRow }) {
  const now = useNow(10_000);
  const badge = row.isRolledBack ? rolledBackBadge : toRestoreBadge(row.state);
  if (row.state === "waiting") return <StateBadge state={badge.name} word={badge.word} />;
  if (!isRestoreMonitored(row)) return <StateText state={badge.name} word={badge.word} />;
  const timeLeft = formatTimeLeft(row.watchUntil, now);
  return (
    <StateText
      state={badge.name}
      word={badge.word}
      detail={timeLeft === "" ? "monitoring" : `monitoring, ${timeLeft}`}
    />
  );
}

/** The point in time that is restored, with its source if that isn't the target. */
export function RestorePointCell({ row }: { row: RestoreRow }) {
  const times = useTimeFormatters();
  return (
    <>
      {formatRestorePoint(row.snapshotTakenAt, times)}
      {formatForeignSourceSuffix(row.origin)}
    </>
  );
}

/** The viewer's next action for a waiting request. The page itself checks whether they may do it. */
export function WaitingRequestAction({ row }: { row: RestoreRow }) {
  const viewer = useViewer();
  if (row.state !== "waiting") return null;
  const isOwnRequest = viewer.name === row.byName;
  if (row.mayApprove !== true) {
    return (
      <span className="t3 fs12">{isOwnRequest ? "Someone else must approve" : "Waiting for approval"}</span>
    );
  }
  return (
    <Button
      size="xs"
      component={Link}
      href={`/restores/${row.id}`}
      aria-label={`Review the restore of ${formatDatacenterLabel(row)}`}
    >
      Review…
    </Button>
  );
}
