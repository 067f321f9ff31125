"use client";

import type { ReactNode } from "react";
import { Link } from "#app/_ui/controls/link.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import { StateText } from "#app/_ui/status/state-text.tsx";
import { Time } from "#app/_ui/text/time.tsx";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import type { DrillRow } from "#core/restore/drills/contract.ts";
import {
  describeDrillVersionMismatch,
  explainDrillResult,
  formatDrillTitle,
  summarizeDrillResult,
  toDrillBadge,
} from "../_lib/drill-text.ts";
import classes from "./drills.module.css";

type Props = {
  row: SnapshotDetail;
  drills: readonly DrillRow[];
  /** Shown while there is no proof. */
  unproven: ReactNode;
};

/** Cancelled and interrupted drills prove nothing, so the proof can be older than the latest drill. */
export function DrillProof({ row, drills, unproven }: Props) {
  const [latest] = drills;
  const ended = latest !== undefined && latest.finishedAt !== null ? latest : undefined;
  // The drills are polled more often than the snapshot.
  const provingId = ended !== undefined && ended.report !== null ? ended.id : row.drill?.id;
  const drill = drills.find(({ id }) => id === provingId);
  return (
    <>
      {row.drill === null && drill === undefined && unproven}
      {drill !== undefined && <Verdict drill={drill} />}
      {drill === undefined && row.drill !== null && (
        <p>
          <Link className="link" href={`/drills/${row.drill.id}`}>
            {summarizeDrillResult(row.drill)}
          </Link>
        </p>
      )}
      {ended !== undefined && ended.id !== (drill?.id ?? row.drill?.id) && (
        <Note
          tone="idle"
          title={`The latest drill was inconclusive: ${toDrillBadge(ended.state).word.toLowerCase()}.`}
        >
          {ended.outcomeText}
        </Note>
      )}
    </>
  );
}

function Verdict({ drill }: { drill: DrillRow }) {
  const badge = toDrillBadge(drill.state);
  const versions = describeDrillVersionMismatch(drill);
  return (
    <>
      <p>
        <StateText state={badge.name} word={<b className="med">{formatDrillTitle(drill.state)}</b>} />{" "}
        <Link className="link fs12" href={`/drills/${drill.id}`}>
          <span className="sr-only">Open the drill of </span>
          <Time at={drill.finishedAt} />
        </Link>
      </p>
      <p className="t2">
        {explainDrillResult(drill)}
        {drill.state === "passed" &&
          " This count leaves out Consul's own bookkeeping, such as table indexes."}
      </p>
      {drill.state !== "passed" && drill.outcomeText !== null && (
        <p className={`mono ${classes.said}`}>{drill.outcomeText}</p>
      )}
      <p className="t3 fs12">
        {drill.state === "passed" && describePassedDrill(drill)}
        {versions !== null && ` ${versions}`}
      </p>
    </>
  );
}

function describePassedDrill({ consulVersion, durationMs }: DrillRow): string {
  return `${summarizeDrillResult({ state: "passed", consulVersion, ms: durationMs ?? 0 })}.`;
}
