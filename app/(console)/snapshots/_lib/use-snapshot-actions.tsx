"use client";

import { useQueryClient } from "@tanstack/react-query";
import { awaitActionData } from "#app/_client/server-actions/action-result.ts";
import { startDownload } from "#app/_client/server-actions/start-download.ts";
import { useAction } from "#app/_client/server-actions/use-action.ts";
import { createFailureToastHandler } from "#app/_ui/status/failure-toast.ts";
import { showToast } from "#app/_ui/status/toast.ts";
import { formatExactSnapshotName } from "#app/_ui/text/snapshot-name.ts";
import { useTimeFormatters } from "#app/_ui/text/time.tsx";
import type { SnapshotRow } from "#core/backup/snapshots/contract.ts";
import { createDownloadTicket, pinSnapshot } from "../actions.ts";

type Target = Pick<SnapshotRow, "id" | "clusterName" | "datacenter" | "takenAt">;

/** Requests a ticket and then starts a normal browser download. */
export function useDownloadSnapshot() {
  return useAction({
    mutationFn: (row: Target) => awaitActionData(createDownloadTicket({ id: row.id })),
    onSuccess: startDownload,
    onError: createFailureToastHandler("Could not start the download"),
  });
}

type PinInput = { row: Target; pinned: boolean; undo?: boolean };

/** Works without a confirmation, because the message offers to undo it. */
export function usePinSnapshot() {
  const times = useTimeFormatters();
  const client = useQueryClient();
  const mutation = useAction({
    mutationFn: ({ row, pinned }: PinInput) => awaitActionData(pinSnapshot({ id: row.id, pinned })),
    onSuccess: (_done, { row, pinned, undo }) => {
      void client.invalidateQueries({ queryKey: ["snapshots"] });
      const title = `${pinned ? "Pinned" : "Unpinned"} ${formatExactSnapshotName(row, times)}`;
      const onUndo = () => mutation.mutate({ row, pinned: !pinned, undo: true });
      showToast({
        tone: "good",
        id: `pin-${row.id}`,
        title,
        ...(undo === true ? {} : { message: <UndoButton onClick={onUndo} /> }),
      });
    },
    onError: createFailureToastHandler("Could not change the pin"),
  });
  return mutation;
}

function UndoButton({ onClick }: { onClick: () => void }) {
  return (
    <button type="button" className="link" onClick={onClick}>
      Undo
    </button>
  );
}
