"use client";
import { useQuery } from "@tanstack/react-query";
import { useEffect, useRef, useState } from "react";
import { filterRunningSnapshots, snapshotStatusQuery } from "#app/_client/snapshot-queries.ts";
import { useViewer } from "#app/_client/use-viewer.ts";
import { showToast } from "#app/_ui/status/toast.ts";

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
    const watched = data.recent.filter((row) => seen.current.has(row.id));
    seen.current = new Set(filterRunningSnapshots(data).map((row) => row.id));
    if (watched.length === 0) return;
    void import("./snapshot-end.ts").then(({ toFinishedSnapshotToast }) => {
      for (const row of watched) {
        const end = toFinishedSnapshotToast(row);
        // Users only see successes of their own snapshots, but all failures.
        if (end === null || (end.tone !== "bad" && row.byName !== name)) continue;
        setSpoken(`${end.title} ${end.message}`);
        showToast({ ...end, id: row.id });
      }
    });
  }, [data, name]);
  return (
    <div className="sr-only" role="alert">
      {spoken}
    </div>
  );
}
