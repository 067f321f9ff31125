"use client";
import { TextInput } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { pickFieldErrors } from "#app/_client/forms/field-errors.ts";
import { startDownload } from "#app/_client/server-actions/start-download.ts";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { ActionDialog, type DialogProps } from "#app/_ui/dialogs/action-dialog.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import { KeyNameText } from "#app/_ui/values/key-name.tsx";
import { revealReasonCharsMax } from "#core/inspect/contents/names.ts";
import { describeVaultOverlap } from "../_lib/vault-note.ts";
import { exportFolder } from "../actions.ts";
import { contentsSummaryQuery } from "../queries.ts";

type Props = DialogProps & { id: string; path: string };

/** Asks for the reason to download a folder, and says what importing it does. */
export function FolderDialog({ id, path, opened, onClose }: Props) {
  const [reason, setReason] = useState("");
  const summary = useQuery(contentsSummaryQuery(id));
  const vaultTitle = describeVaultOverlap(path, summary.data?.vaultPaths ?? null);
  const download = useActionAndRefresh(exportFolder, (ticket) => {
    startDownload(ticket);
    onClose();
  });
  return (
    <ActionDialog
      opened={opened}
      onClose={onClose}
      title="Download folder"
      verb="Download"
      failed="Could not download the folder."
      act={download}
      fields={["reason"]}
      onAct={() => download.mutate({ id, path, reason })}
    >
      <p style={{ overflowWrap: "anywhere" }}>
        You get all keys in <KeyNameText text={path} className="" /> as the JSON of{" "}
        <code className="mono nowrap">consul kv export</code>, with their secrets in plain text.
      </p>
      <Note tone="warn" title="The import has no undo.">
        <code className="mono nowrap">consul kv import</code> overwrites existing keys without asking, even
        locks that are held. To review the changes first, use a partial restore instead.
      </Note>
      {vaultTitle !== null && (
        <Note title={vaultTitle}>Tokens and leases that were revoked since the snapshot can come back.</Note>
      )}
      <TextInput
        label="Reason"
        description="The audit log records the download as a revealed secret."
        placeholder="e.g. incident number"
        maxLength={revealReasonCharsMax}
        autoComplete="off"
        value={reason}
        error={pickFieldErrors(download.error, ["reason"]).reason}
        onChange={(event) => setReason(event.currentTarget.value)}
      />
    </ActionDialog>
  );
}
