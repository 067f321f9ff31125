"use client";

import type { ReactNode } from "react";
import { computeProgressFraction, isSnapshotInProgress } from "#app/_client/shared-data/snapshot-state.ts";
import { ProgressBar } from "#app/_ui/status/progress-bar.tsx";
import { formatRate } from "#app/_ui/text/format.ts";
import type { SnapshotRow } from "#core/backup/snapshots/contract.ts";
import { describeSnapshotProgress } from "../../_lib/snapshot-text.ts";
import { type HistoryColumnKey, historyColumns } from "./columns.ts";
import classes from "./history-table.module.css";

const valueKeys: readonly HistoryColumnKey[] = historyColumns
  .filter(({ isValue }) => isValue)
  .map(({ key }) => key);

/** A row without values shows its progress or error in their place. */
export function buildSpanningCell(
  row: SnapshotRow,
): { keys: readonly HistoryColumnKey[]; content: ReactNode } | null {
  if (isSnapshotInProgress(row) && row.progress)
    return { keys: valueKeys, content: <ProgressCell row={row} /> };
  if (row.state === "failed" && row.failureText !== null) {
    return { keys: valueKeys, content: <FailureCell text={row.failureText} tone="c-bad" /> };
  }
  if (row.state === "cancelled") {
    return {
      keys: valueKeys,
      content: <FailureCell text={row.failureText ?? "Nothing was stored"} tone="t3" />,
    };
  }
  return null;
}

function FailureCell({ text, tone }: { text: string; tone: string }) {
  return (
    <span className={`${tone} ${classes.reason}`} title={text}>
      {text}
    </span>
  );
}

function ProgressCell({ row }: { row: SnapshotRow }) {
  const progress = row.progress;
  if (progress === null) return null;
  const share = computeProgressFraction(progress);
  const words = describeSnapshotProgress(progress, row.mode === "file");
  return (
    <span className={classes.progress}>
      <span className={classes.bar}>
        <ProgressBar percent={share === null ? null : share * 100} label={words} />
      </span>
      <span className="t2 tn trunc">{words}</span>
      {progress.bytesPerSecond !== null && progress.phase === "streaming" && (
        <span className={`t3 tn fs12 trunc ${classes.rate}`}>{formatRate(progress.bytesPerSecond)}</span>
      )}
    </span>
  );
}
