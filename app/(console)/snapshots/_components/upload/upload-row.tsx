"use client";

import { ActionIcon, Button } from "@mantine/core";
import { IconX } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import { snapshotDetailQuery } from "#app/_client/shared-data/snapshot-queries.ts";
import { CopyButton } from "#app/_ui/controls/copy-button.tsx";
import { Link } from "#app/_ui/controls/link.tsx";
import { ProgressBar } from "#app/_ui/status/progress-bar.tsx";
import { StateText } from "#app/_ui/status/state-text.tsx";
import { toSnapshotStateName } from "#app/_ui/status/states.ts";
import { formatBytes, formatRate } from "#app/_ui/text/format.ts";
import { formatSnapshotDatacenter } from "#app/_ui/text/snapshot-name.ts";
import { describeOriginSource } from "#core/inspect/origin/names.ts";
import { describeTransferTimeLeft } from "../../_lib/snapshot-text.ts";
import { cancelOrRemoveUpload } from "../../_lib/upload-runner.ts";
import { closeUploadDialog, isReadyToUpload, type UploadItem } from "../../_lib/upload-store.ts";
import { originQuery } from "../../queries.ts";
import classes from "./upload.module.css";

/** The progress and result of one file. */
export function UploadRow({ item }: { item: UploadItem }) {
  const { file } = item;
  return (
    <li className={classes.item}>
      <div className={`row between ${classes.head}`}>
        <span className="med trunc" title={file.name}>
          {file.name}
        </span>
        <span className={`row nowrap ${classes.head}`}>
          <Right item={item} />
        </span>
      </div>
      <Below item={item} />
    </li>
  );
}

function Right({ item }: { item: UploadItem }) {
  switch (item.phase) {
    case "chosen":
      return <Chosen item={item} />;
    case "queued":
    case "asking":
    case "sending":
    case "checking":
      return (
        <>
          <Moving item={item} />
          <Stop item={item} />
        </>
      );
    case "stored":
      return <StoredArchiveText item={item} />;
    case "refused":
      return <StateText state="failed" small />;
    case "cancelled":
      return <StateText state="cancelled" small />;
    default:
      return item.phase satisfies never;
  }
}

function Chosen({ item }: { item: UploadItem }) {
  return (
    <>
      {isReadyToUpload(item) && <span className="t3 tn fs12">{formatBytes(item.file.size)}</span>}
      <ActionIcon
        size="xs"
        aria-label={`Remove ${item.file.name} from the list`}
        onClick={() => cancelOrRemoveUpload(item.key)}
      >
        <IconX size={14} aria-hidden />
      </ActionIcon>
    </>
  );
}

function Moving({ item }: { item: UploadItem }) {
  if (item.phase === "queued") return <span className="t3 fs12">waiting</span>;
  if (item.phase === "checking") return <StateText state="running" word="Verifying checksums" small />;
  return (
    <span className="t3 tn fs12">
      {formatBytes(item.sentBytes)} of {formatBytes(item.file.size)}
    </span>
  );
}

/** Where the archive is stored, and whether it was there before. */
function StoredArchiveText({ item: { id, isNew } }: { item: UploadItem }) {
  const { data } = useQuery({ ...snapshotDetailQuery(id ?? ""), enabled: id !== null });
  return (
    <>
      {data !== undefined && (
        <>
          <StateText state={toSnapshotStateName(data)} small />
          <span className="t3 fs12">{`${isNew ? "saved" : "already stored"} as ${formatSnapshotDatacenter(data)}`}</span>
        </>
      )}
      {id !== null && (
        <Link className="link fs12" href={`/snapshots/${id}`} onClick={closeUploadDialog}>
          Open
        </Link>
      )}
    </>
  );
}

function Stop({ item }: { item: UploadItem }) {
  return (
    <Button
      size="xs"
      variant="ghost"
      aria-label={`Cancel ${item.file.name}`}
      onClick={() => cancelOrRemoveUpload(item.key)}
    >
      Cancel
    </Button>
  );
}

function Below({ item }: { item: UploadItem }) {
  if (item.id !== null) return item.isNew && <LabelCheck id={item.id} />;
  if (item.message !== null) {
    return (
      <div className={classes.reason} role="alert">
        <span>
          {item.message}
          {item.requestId !== null && <span className="mono t3"> {item.requestId}</span>}
        </span>
        {item.phase === "refused" && (
          <CopyButton text={[item.message, item.requestId].filter(Boolean).join(" ")} label="Copy reason" />
        )}
      </div>
    );
  }
  if (item.phase !== "sending" && item.phase !== "asking" && item.phase !== "checking") return null;
  const sending = item.phase === "sending";
  const timeLeft = describeTransferTimeLeft({
    bytesDone: item.sentBytes,
    bytesExpected: item.file.size,
    bytesPerSecond: item.bytesPerSecond,
  });
  return (
    <>
      <ProgressBar
        percent={item.phase === "checking" ? null : (item.sentBytes / item.file.size) * 100}
        label={`Upload of ${item.file.name}`}
      />
      <div className="t3 fs12 tn">
        {sending && item.bytesPerSecond !== null
          ? [formatRate(item.bytesPerSecond), timeLeft].filter(Boolean).join(", ")
          : ""}
        {item.phase === "checking" && "Upload complete. Verifying the archive and its checksums."}
        &nbsp;
      </div>
    </>
  );
}

/** Warns if a stored archive has joined no datacenter, or contradicts what the user has chosen as *Taken from*. */
function LabelCheck({ id }: { id: string }) {
  const snapshot = useQuery(snapshotDetailQuery(id)).data;
  const isLabelled = snapshot !== undefined && snapshot.clusterId !== null;
  const { data: origin, error } = useQuery({ ...originQuery(id), enabled: isLabelled });
  if (snapshot === undefined) return null;
  if (!isLabelled)
    return (
      <p className="c-warn fs12">
        Snapkeep can't tell the datacenter from this file's servers, so the key search leaves it out. To add
        it, delete it, and upload it again with a choice under <i>Taken from</i>.
      </p>
    );
  const label = formatSnapshotDatacenter(snapshot);
  const warning =
    origin?.kind === "other"
      ? `This archive is from ${describeOriginSource(origin, formatDatacenterLabel)}, but you chose ${label}. It is stored under ${label}. To correct that, delete it and upload it again.`
      : error && `Could not check whether this archive is from ${label}. ${error.message}`;
  return (
    warning && (
      <p className="c-warn fs12" role="alert">
        {warning}
      </p>
    )
  );
}
