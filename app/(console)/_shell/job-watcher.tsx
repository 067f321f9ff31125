"use client";
import { useQuery } from "@tanstack/react-query";
import { useEffect, useRef, useState } from "react";
import { runningSnapshots, snapshotStatusQuery } from "#app/_client/snapshot-queries.ts";
import { useViewer } from "#app/_client/use-viewer.ts";
import { toast } from "#app/_ui/status/toast.ts";
import { formatBytes, formatNumber } from "#app/_ui/text/format.ts";
import { datacenterOf } from "#app/_ui/text/snapshot-name.ts";
import type { SnapshotRow } from "#core/backup/snapshots/contract.ts";
import { isMissing } from "#core/backup/snapshots/names.ts";

/**
 * Announces the end of running snapshots on every page, with a notification and for screen readers. Compares two
 * responses of the status, so a snapshot that starts and ends in between isn't announced.
 */
export function JobWatcher() {
  const { data } = useQuery(snapshotStatusQuery);
  const { name } = useViewer();
  const seen = useRef<ReadonlySet<string>>(new Set());
  const [spoken, setSpoken] = useState("");
  useEffect(() => {
    if (data === undefined) return;
    for (const row of data.recent) {
      const end = seen.current.has(row.id) ? endOf(row) : null;
      // Users only see successes of their own snapshots, but all failures.
      if (end === null || (end.tone !== "bad" && row.byName !== name)) continue;
      setSpoken(`${end.title} ${end.message}`);
      toast({ ...end, id: row.id });
    }
    seen.current = new Set(runningSnapshots(data).map((row) => row.id));
  }, [data, name]);
  return (
    <div className="sr-only" role="alert">
      {spoken}
    </div>
  );
}

type End = { tone: "good" | "warn" | "bad"; title: string; message: string };

/** null while it is running, and if a user cancelled or deleted it. */
function endOf(row: SnapshotRow): End | null {
  const what = row.datacenter === null ? "the uploaded archive" : datacenterOf(row);
  const facts = `${formatBytes(row.archiveBytes)}, index ${formatNumber(row.raftIndex)}`;
  switch (row.state) {
    case "verified":
      return { tone: "good", title: `Snapshot of ${what} verified and stored.`, message: facts };
    case "stale":
      return { tone: "warn", title: `Snapshot of ${what} stored and marked Stale.`, message: facts };
    case "failed":
      return {
        tone: "bad",
        title: `Snapshot of ${what} failed. Nothing was stored.`,
        message: row.failureText ?? "",
      };
    case "corrupt":
      return {
        tone: "bad",
        title: isMissing(row) ? `Archive of ${what} is missing.` : `Snapshot of ${what} is corrupt.`,
        message: row.failureText ?? "",
      };
    case "taking":
    case "uploading":
    case "cancelled":
    case "deleting":
      return null;
    default:
      return row.state satisfies never;
  }
}
