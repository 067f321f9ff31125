"use client";

import { Button, FileButton, TextInput } from "@mantine/core";
import { IconUpload } from "@tabler/icons-react";
import { useQueryClient } from "@tanstack/react-query";
import { useState } from "react";
import { useCan } from "#app/_client/session/use-viewer.ts";
import { type DatacenterChoice, DatacenterSelect } from "#app/_ui/clusters/datacenter-select.tsx";
import { OptionalMark } from "#app/_ui/controls/optional.tsx";
import { type DialogProps, FormDialog } from "#app/_ui/dialogs/action-dialog.tsx";
import { ModalFooter } from "#app/_ui/dialogs/modal-footer.tsx";
import { formatBytes } from "#app/_ui/text/format.ts";
import { noteCharsMax } from "#core/backup/snapshots/names.ts";
import { sumBy } from "#core/kernel/collections/sum.ts";
import { everywhere } from "#core/kernel/operations/scope.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { startUploads } from "../../_lib/upload-runner.ts";
import {
  addFilesAndOpenDialog,
  isReadyToUpload,
  isUploadInProgress,
  type UploadItem,
  useUploads,
} from "../../_lib/upload-store.ts";
import classes from "./upload.module.css";
import { UploadRow } from "./upload-row.tsx";

/** For archives from `consul snapshot save`, another Snapkeep or a backup. */
export function UploadDialog({ opened, onClose }: DialogProps) {
  const { items } = useUploads();
  const client = useQueryClient();
  const [from, setFrom] = useState<DatacenterChoice | null>(null);
  const [note, setNote] = useState("");
  const refusal = useUploadBlocker(from);
  const chosen = items.filter(isReadyToUpload);
  const moving = items.some(isUploadInProgress);
  const finished = items.some(({ phase }) => phase !== "chosen") && chosen.length === 0 && !moving;
  const choosing = !moving && !finished;

  function clearFields() {
    setFrom(null);
    setNote("");
  }

  function clearFieldsAndClose() {
    clearFields();
    onClose();
  }

  function startUploadsAndClearFields() {
    const facts = { clusterId: from?.clusterId ?? null, datacenter: from?.datacenter ?? null, note };
    startUploads(facts, () => void client.invalidateQueries({ queryKey: ["snapshots"] }));
    clearFields();
  }

  return (
    <FormDialog opened={opened} onClose={clearFieldsAndClose} title="Upload archives" size={600}>
      <div className="stack gap16">
        {choosing && <DropTarget hasFiles={items.length > 0} />}
        {items.length > 0 && (
          <ul className={classes.list} aria-label="Files">
            {items.map((item) => (
              <UploadRow key={item.key} item={item} />
            ))}
          </ul>
        )}
        {choosing && <FactFields from={from} onFrom={setFrom} note={note} onNote={setNote} />}
        <p className="sr-only" role="status" aria-live="polite">
          {describeCurrentFileProgress(items)}
        </p>
      </div>
      <ModalFooter
        hint={choosing && refusal !== null ? refusal : describeUploadStatus(items, moving, finished)}
      >
        <Button onClick={clearFieldsAndClose}>
          {moving ? "Run in background" : finished ? "Done" : "Cancel"}
        </Button>
        {choosing && (
          <UploadButton
            count={chosen.length}
            refused={refusal !== null}
            onClick={startUploadsAndClearFields}
          />
        )}
      </ModalFooter>
    </FormDialog>
  );
}

/**
 * The reason why uploads aren't allowed for this datacenter. An archive of unknown origin needs the role for all
 * clusters.
 */
function useUploadBlocker(from: DatacenterChoice | null): string | null {
  const can = useCan("snapshot.upload", from ?? everywhere);
  const somewhere = useCan("snapshot.upload").allowed;
  if (can.allowed) return null;
  if (from === null && somewhere) {
    return "Select the datacenter. Uploading without one requires a role for all clusters.";
  }
  return `${can.reason}.`;
}

type ButtonProps = { count: number; refused: boolean; onClick: () => void };

function UploadButton({ count, refused, onClick }: ButtonProps) {
  return (
    <Button
      variant="primary"
      leftSection={<IconUpload aria-hidden />}
      disabled={count === 0 || refused}
      onClick={onClick}
    >
      {count > 1 ? `Upload ${count} archives` : "Upload"}
    </Button>
  );
}

type FactsProps = {
  from: DatacenterChoice | null;
  onFrom: (from: DatacenterChoice | null) => void;
  note: string;
  onNote: (note: string) => void;
};

function FactFields({ from, onFrom, note, onNote }: FactsProps) {
  return (
    <>
      <DatacenterSelect
        label="Taken from"
        none="Detect from the file's servers"
        value={from}
        onChange={onFrom}
        description="A file that joins a datacenter is pinned, so that retention doesn't delete it."
      />
      <TextInput
        label={
          <>
            Note
            <OptionalMark />
          </>
        }
        value={note}
        maxLength={noteCharsMax}
        onChange={(event) => onNote(event.currentTarget.value)}
      />
    </>
  );
}

/** Files can be dropped anywhere on the page, but this area shows it. */
function DropTarget({ hasFiles }: { hasFiles: boolean }) {
  return (
    <div className={classes.target} data-small={hasFiles || undefined}>
      {!hasFiles && <IconUpload size={20} aria-hidden className="t3" />}
      <span className="t2">{hasFiles ? "Drop more files here, or" : "Drop snapshot archives here, or"}</span>
      <FileButton multiple onChange={addFilesAndOpenDialog} inputProps={{ "aria-label": "Archives" }}>
        {(props) => (
          <Button {...props} size="xs">
            Choose files
          </Button>
        )}
      </FileButton>
    </div>
  );
}

function describeUploadStatus(items: readonly UploadItem[], moving: boolean, finished: boolean): string {
  if (moving) return "The upload continues if you close this window, but stops if you leave the site.";
  if (finished) {
    const storedItems = items.filter((item) => item.phase === "stored");
    const newCount = storedItems.filter((item) => item.isNew).length;
    const knownCount = storedItems.length - newCount;
    if (knownCount === items.length) return "Already stored";
    if (newCount === items.length) return `${formatCountWithNoun(newCount, "archive")} stored`;
    return `${newCount} of ${items.length} stored${knownCount === 0 ? "" : `, ${knownCount} already stored`}`;
  }
  const files = items.filter(isReadyToUpload);
  if (files.length === 0) return "Archives are stored only after their checksums are verified.";
  const bytes = sumBy(files, (item) => item.file.size);
  return `${formatCountWithNoun(files.length, "file")}, ${formatBytes(bytes)}`;
}

/** Only quarters, so that screen readers don't announce every percent. */
function describeCurrentFileProgress(items: readonly UploadItem[]): string {
  const item = items.find(isUploadInProgress);
  if (!item) return "";
  if (item.phase === "checking") return `${item.file.name}: verifying checksums`;
  const quarter = Math.floor((item.sentBytes / Math.max(1, item.file.size)) * 4) * 25;
  return `${item.file.name}: ${quarter} percent sent`;
}
