"use client";

import { Button } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { pickPanelError } from "#app/_client/requests/staleness.ts";
import type { DatacenterUrl } from "#app/_client/url/datacenter-url.ts";
import { Link } from "#app/_ui/controls/link.tsx";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { SkeletonList } from "#app/_ui/status/skeleton-rows.tsx";
import { StateText } from "#app/_ui/status/state-text.tsx";
import { toSnapshotStateName } from "#app/_ui/status/states.ts";
import { formatBytes, formatDuration } from "#app/_ui/text/format.ts";
import { useTimeFormatters } from "#app/_ui/text/time.tsx";
import type { SnapshotRow } from "#core/backup/snapshots/contract.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import type { DifferenceFocus } from "#core/restore/differences/contract.ts";
import { pickedSnapshotQuery } from "../queries.ts";
import { actionButtonLooks } from "./action-button.tsx";
import css from "./picked-snapshot-panel.module.css";
import { RestoreChoices } from "./restore-choices.tsx";
import split from "./split.module.css";

type Props = {
  dc: Datacenter;
  id: string;
  url: DatacenterUrl;
  focus: DifferenceFocus;
  /** Keeps this snapshot picked, even if a newer one arrives. */
  onKeep: () => void;
  /** Goes back to the steps for a lost leader, if there are any. */
  onSteps: (() => void) | null;
};

/** What a restore of the picked snapshot would do. */
export function PickedSnapshotPanel({ dc, id, url, focus, onKeep, onSteps }: Props) {
  const times = useTimeFormatters();
  const { data, error, isPlaceholderData } = useQuery(pickedSnapshotQuery(dc, id, url));
  const row = data?.snapshot;
  return (
    // While another snapshot loads, the buttons would still restore the previous one.
    <section aria-label="Picked snapshot" className={css.picked} inert={isPlaceholderData}>
      <header className={split.tools}>
        <h2>{row === undefined ? "Snapshot" : `Snapshot from ${times.exact(row.takenAt)}`}</h2>
        {onSteps !== null && (
          <Button {...actionButtonLooks.link} onClick={onSteps}>
            Next steps
          </Button>
        )}
        <Button {...actionButtonLooks.link} component={Link} href={`/snapshots/${encodeURIComponent(id)}`}>
          Details
        </Button>
      </header>
      {pickPanelError({ data, error }) !== null && (
        <ErrorNote title="Could not load this snapshot." error={error} />
      )}
      {error === null && data === undefined && <SkeletonList rows={6} height={36} />}
      {data !== undefined && (
        <>
          <About row={data.snapshot} />
          <RestoreChoices
            key={`${data.snapshot.id} ${url.key} ${url.row}`}
            picked={data}
            dc={dc}
            focus={focus}
            onChoose={onKeep}
          />
        </>
      )}
    </section>
  );
}

function About({ row }: { row: SnapshotRow }) {
  const facts = [
    formatBytes(row.archiveBytes),
    ...(row.mode === "consistent" || row.mode === "stale" ? [`${row.mode} mode`] : []),
    ...(row.isFoundCopy ? ["mode unknown"] : []),
    ...(row.leader === null ? [] : [`leader ${row.leaderName ?? row.leader}`]),
    ...(row.knownLeader === false ? ["no known leader"] : []),
    ...(row.lastContactMs === null ? [] : [`staleness ${formatDuration(row.lastContactMs)}`]),
  ];
  return (
    <p className={css.about}>
      <StateText state={toSnapshotStateName(row)} small />
      {facts.map((fact) => (
        <span key={fact}>{fact}</span>
      ))}
    </p>
  );
}
