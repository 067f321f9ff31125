"use client";

import { Button } from "@mantine/core";
import { datacenterLabel } from "#app/_client/datacenter-label.ts";
import { isWatched } from "#app/_client/restore-facts.ts";
import { useCan, useViewer } from "#app/_client/use-viewer.ts";
import { Link } from "#app/_ui/controls/link.tsx";
import { withDataFrom } from "#app/_ui/restores/foreign-source.ts";
import { timeLeft } from "#app/_ui/restores/job-words.ts";
import { pointInTime, restoreState, rolledBack } from "#app/_ui/restores/restore-words.ts";
import { StateBadge } from "#app/_ui/status/state-badge.tsx";
import { StateText } from "#app/_ui/status/state-text.tsx";
import { useNow, useTimes } from "#app/_ui/text/time.tsx";
import type { RestoreRow } from "#core/restore/full/contract.ts";

/** The state of a row. Only a request for approval has a filled badge. */
export function RowState({ row }: { row: RestoreRow }) {
  const now = useNow(10_000);
  const shown = row.isRolledBack ? rolledBack : restoreState(row.state);
  if (row.state === "waiting") return <StateBadge state={shown.name} word={shown.word} />;
  if (!isWatched(row)) return <StateText state={shown.name} word={shown.word} />;
  const left = timeLeft(row.watchUntil, now);
  return (
    <StateText
      state={shown.name}
      word={shown.word}
      detail={left === "" ? "monitoring" : `monitoring, ${left}`}
    />
  );
}

/** The point in time that is restored, with its source if that isn't the target. */
export function BackTo({ row }: { row: RestoreRow }) {
  const times = useTimes();
  return (
    <>
      {pointInTime(row.snapshotTakenAt, times)}
      {withDataFrom(row.origin)}
    </>
  );
}

/** The viewer's next action for a waiting request. The page itself checks whether they may do it. */
export function WaitingAct({ row }: { row: RestoreRow }) {
  const viewer = useViewer();
  const may = useCan("restore.approve", row);
  if (row.state !== "waiting") return null;
  const own = viewer.name === row.byName;
  if (!may.allowed || own) {
    return <span className="t3 fs12">{own ? "Someone else must approve" : "Waiting for approval"}</span>;
  }
  return (
    <Button
      size="xs"
      component={Link}
      href={`/restores/${row.id}`}
      aria-label={`Review the restore of ${datacenterLabel(row)}`}
    >
      Review…
    </Button>
  );
}
