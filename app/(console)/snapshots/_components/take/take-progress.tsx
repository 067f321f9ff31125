"use client";

import { Button } from "@mantine/core";
import { IconFolderOpen, IconPlayerStop, IconRefresh } from "@tabler/icons-react";
import { useQueryClient } from "@tanstack/react-query";
import { useRouter } from "next/navigation";
import { useEffect } from "react";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { isSnapshotInProgress } from "#app/_client/shared-data/snapshot-state.ts";
import { ModalFooter } from "#app/_ui/dialogs/modal-footer.tsx";
import { FactList } from "#app/_ui/layout/facts.tsx";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import { Phases } from "#app/_ui/status/phases.tsx";
import { SkeletonList } from "#app/_ui/status/skeleton-rows.tsx";
import { StateBadge } from "#app/_ui/status/state-badge.tsx";
import { formatAge, formatBytes, formatNumber, unknownText } from "#app/_ui/text/format.ts";
import { formatSnapshotDatacenter } from "#app/_ui/text/snapshot-name.ts";
import { useTextUpdatedEverySecond } from "#app/_ui/text/time.tsx";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import { ensureFullStop } from "#core/kernel/text/sentence.ts";
import { formatConsulHeader } from "../../_lib/headers.ts";
import { describeSnapshotPhase } from "../../_lib/snapshot-text.ts";
import { listSnapshotPhases } from "../../_lib/take-phases.tsx";
import { closeTakeDialog, reopenTakeDialog } from "../../_lib/take-store.ts";
import { cancelTake } from "../../actions.ts";
import { FailureLines } from "../failure-lines.tsx";
import { NearTimeLimitNote } from "../near-time-limit-note.tsx";
import classes from "./take.module.css";

type Row = SnapshotDetail | undefined;

export function TakeProgressTitle({ row }: { row: Row }) {
  if (row === undefined) return "Taking snapshot";
  const subject = formatSnapshotDatacenter(row);
  if (!isSnapshotInProgress(row)) {
    const end = row.state === "failed" ? "failed" : row.state === "cancelled" ? "cancelled" : "stored";
    return (
      <span className={classes.title}>
        Snapshot of {subject} {end} <StateBadge state={row.state} />
      </span>
    );
  }
  return (
    <span className={classes.title}>
      Taking snapshot of {subject} <Elapsed since={row.progress?.startedAt ?? row.takenAt} />
    </span>
  );
}

function Elapsed({ since }: { since: string }) {
  const words = useTextUpdatedEverySecond((now) =>
    formatAge(Math.max(0, now - Date.parse(since)), { units: 2 }),
  );
  return <StateBadge state="running" word={words} />;
}

/** A snapshot in progress and its result. Closing the window doesn't cancel it. */
export function TakeProgress({ id, row, error }: { id: string; row: Row; error: Error | null }) {
  const client = useQueryClient();
  const running = row === undefined || isSnapshotInProgress(row);
  // Reloads the page behind the dialog as soon as the snapshot ends, instead of at its next poll.
  useEffect(() => {
    if (!running) void client.invalidateQueries({ queryKey: ["snapshots"] });
  }, [running, client]);
  return (
    <>
      <div className={`stack ${classes.content}`}>
        {row === undefined && error === null && <SkeletonList rows={4} height={44} />}
        <ErrorNote title="Could not load the progress. The snapshot is still running." error={error} />
        {row !== undefined && <Body row={row} />}
      </div>
      {running ? <RunningFooter id={id} row={row} /> : <EndFooter row={row} />}
      <Announcements row={row} />
    </>
  );
}

function Body({ row }: { row: SnapshotDetail }) {
  return (
    <>
      <Phases phases={listSnapshotPhases(row)} />
      <LiveHeaders row={row} />
      {isSnapshotInProgress(row) && (
        <Note>You can close this window. The archive is stored only after its checksums are verified.</Note>
      )}
      {row.state === "failed" && <FailureLines row={row} />}
      {row.state === "verified" && (
        <Note tone="good" title="Stored and verified.">
          {formatBytes(row.archiveBytes)} at raft index {formatNumber(row.raftIndex)}. Checksums match.
        </Note>
      )}
      {row.state === "stale" && (
        <Note tone="warn" title="Stored, but marked Stale.">
          Checksums match. Writes that hadn't reached this server are missing, so it doesn't count as a good
          snapshot.
        </Note>
      )}
      <NearTimeLimitNote row={row} />
      {row.state === "cancelled" && (
        <Note title="Cancelled.">The partial archive was discarded. Nothing was stored.</Note>
      )}
    </>
  );
}

function RunningFooter({ id, row }: { id: string; row: Row }) {
  const cancel = useActionAndRefresh(() => cancelTake({ id }));
  const cancellable = row?.progress?.cancellable ?? false;
  return (
    <>
      <ErrorNote title="Could not cancel the snapshot." error={cancel.error} />
      <ModalFooter hint={<span className="mono">{id}</span>}>
        <Button
          variant="danger-outline"
          leftSection={<IconPlayerStop aria-hidden />}
          disabled={!cancellable}
          title={cancellable ? undefined : "The snapshot is being stored"}
          loading={cancel.isPending}
          onClick={() => cancel.mutate()}
        >
          Cancel snapshot
        </Button>
        <Button onClick={closeTakeDialog} data-autofocus>
          Run in background
        </Button>
      </ModalFooter>
    </>
  );
}

function EndFooter({ row }: { row: Row }) {
  const router = useRouter();
  if (row === undefined) return null;
  const canRetry = row.state === "failed" || row.state === "cancelled";
  function closeDialogAndOpenSnapshot() {
    closeTakeDialog();
    router.push(`/snapshots/${row?.id ?? ""}`);
  }
  return (
    <ModalFooter hint={<span className="mono">{row.id}</span>}>
      <Button onClick={closeDialogAndOpenSnapshot} leftSection={<IconFolderOpen aria-hidden />}>
        Open
      </Button>
      {canRetry && (
        <Button leftSection={<IconRefresh aria-hidden />} onClick={() => reopenTakeDialog(row)}>
          Try again…
        </Button>
      )}
      <Button variant="primary" onClick={closeTakeDialog}>
        {canRetry ? "Close" : "Done"}
      </Button>
    </ModalFooter>
  );
}

/** Announces each step politely and the result at once, but no numbers. */
function Announcements({ row }: { row: Row }) {
  const running = row !== undefined && isSnapshotInProgress(row);
  const step = running && row.progress !== null ? describeSnapshotPhase(row.progress.phase, false) : "";
  return (
    <>
      <p className="sr-only" role="status" aria-live="polite">
        {step}
      </p>
      <p className="sr-only" role="alert">
        {row === undefined || running ? "" : describeOutcome(row)}
      </p>
    </>
  );
}

function describeOutcome(row: SnapshotDetail): string {
  const subject = `Snapshot of ${formatSnapshotDatacenter(row)}`;
  if (row.state === "verified") return `${subject} verified and stored.`;
  if (row.state === "stale") return `${subject} stored and marked Stale.`;
  if (row.state === "cancelled") return `${subject} cancelled. Nothing was stored.`;
  return `${subject} failed. ${ensureFullStop(row.failureText ?? "")} Nothing was stored.`;
}

const shownHeaders = ["X-Consul-Index", "X-Consul-KnownLeader", "X-Consul-LastContact"];

/** Consul's response headers, shown as soon as they arrive. */
function LiveHeaders({ row }: { row: SnapshotDetail }) {
  if (row.responseHeaders.length === 0) return null;
  const facts = shownHeaders.map((name) => {
    const header = row.responseHeaders.find(([candidate]) => candidate.toLowerCase() === name.toLowerCase());
    return {
      key: name,
      label: <span className="mono">{header?.[0] ?? name}</span>,
      value: <span className="tn">{header ? formatConsulHeader(header[0], header[1]) : unknownText}</span>,
    };
  });
  const leader = {
    key: "Leader",
    label: "Leader",
    value: <span className="mono nowrap">{row.leaderName ?? row.leader ?? unknownText}</span>,
  };
  return (
    <div className={classes.headers}>
      <FactList columns={2} facts={[...facts, leader]} />
    </div>
  );
}
