"use client";

import {
  IconDownload,
  IconGitCompare,
  IconPinned,
  IconPinnedOff,
  IconRestore,
  IconTrash,
} from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { waysHref } from "#app/_client/restore-url.ts";
import { isInProgress, isKept, whyNoArchive, whyNotRestorable } from "#app/_client/snapshot-facts.ts";
import { CopyButton } from "#app/_ui/controls/copy-button.tsx";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { StateBadge } from "#app/_ui/status/state-badge.tsx";
import { snapshotState } from "#app/_ui/status/states.ts";
import { Time, useTimes } from "#app/_ui/text/time.tsx";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import { titleOf } from "../../_lib/title-of.ts";
import { useDownload, usePin } from "../../_lib/use-snapshot-acts.tsx";
import { whyKeptQuery } from "../../queries.ts";
import classes from "./detail.module.css";
import { NoteField } from "./note-field.tsx";

type Props = { row: SnapshotDetail; onDelete: () => void };

export function DetailHead({ row, onDelete }: Props) {
  const times = useTimes();
  return (
    <div className={classes.head}>
      <div className={classes.titleRow}>
        <h1>{titleOf(row, times)}</h1>
        <StateBadge state={snapshotState(row)} size="lg" />
        {row.pinned && (
          <span className={classes.pinned}>
            <IconPinned size={15} aria-hidden />
            Pinned
          </span>
        )}
        <div className={classes.actions}>
          <Actions row={row} onDelete={onDelete} />
        </div>
      </div>
      <div className={classes.sub}>
        <NoteField row={row} />
        <span className="row t3">
          <span className="mono">{row.id}</span>
          <CopyButton text={row.id} label="Copy id" />
        </span>
        <span className="grow" />
        <span className="t3 fs12">
          <Stays row={row} />
        </span>
      </div>
    </div>
  );
}

/** How long the snapshot is kept, by its pin or by the retention rules. */
function Stays({ row: { id, pinned, pinnedUntil } }: { row: SnapshotDetail }) {
  const { data } = useQuery({ ...whyKeptQuery(id), enabled: !pinned });
  if (!pinned) return data?.text;
  if (pinnedUntil === null) return "Pinned snapshots can't be deleted";
  return (
    <>
      Pinned until <Time at={pinnedUntil} />
    </>
  );
}

function Actions({ row, onDelete }: Props) {
  const download = useDownload();
  const pin = usePin();
  const running = isInProgress(row);
  const noArchive = whyNoArchive(row);
  return (
    <>
      <GuardedButton
        permission="snapshot.download"
        scopes={[row]}
        reason={noArchive}
        leftSection={<IconDownload aria-hidden />}
        loading={download.isPending}
        onClick={() => download.mutate(row)}
      >
        Download
      </GuardedButton>
      <GuardedButton
        permission="snapshot.read"
        scopes={[row]}
        reason={noArchive}
        leftSection={<IconGitCompare aria-hidden />}
        href={`/comparisons?a=${row.id}`}
      >
        Compare
      </GuardedButton>
      <GuardedButton
        permission="snapshot.pin"
        scopes={[row]}
        reason={isKept(row) ? null : noArchive}
        leftSection={row.pinned ? <IconPinnedOff aria-hidden /> : <IconPinned aria-hidden />}
        loading={pin.isPending}
        onClick={() => pin.mutate({ row, pinned: !row.pinned })}
      >
        {row.pinned ? "Unpin" : "Pin"}
      </GuardedButton>
      <GuardedButton
        permission="snapshot.delete"
        scopes={[row]}
        reason={row.pinned ? "Pinned snapshots can't be deleted" : running ? "Still in progress" : null}
        variant="danger-outline"
        leftSection={<IconTrash aria-hidden />}
        onClick={onDelete}
      >
        Delete…
      </GuardedButton>
      <GuardedButton
        permission="restore.run"
        scopes={[row]}
        reason={whyNotRestorable(row)}
        variant="primary"
        leftSection={<IconRestore aria-hidden />}
        href={waysHref(row.id)}
      >
        Restore…
      </GuardedButton>
    </>
  );
}
