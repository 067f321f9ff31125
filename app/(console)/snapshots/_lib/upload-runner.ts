import { ApiError, fetchSessionError } from "#app/_client/requests/api.ts";
import { awaitActionData } from "#app/_client/server-actions/action-result.ts";
import { keepSessionAlive } from "#app/_client/session/activity.ts";
import { deferSignInRedirectWhile, sessionEnded } from "#app/_client/session/session-end.ts";
import { showToast } from "#app/_ui/status/toast.ts";
import { beginUpload } from "../actions.ts";
import { type FileUploadResult, sendFile, withNothingStored } from "./transfer.ts";
import {
  getCurrentUploads,
  isReadyToUpload,
  isUploadDialogOpen,
  patchUpload,
  removeUpload,
  type UploadItem,
} from "./upload-store.ts";

/** The datacenter that the user has chosen, if any, and a note for all files. */
type UploadFacts = { clusterId: string | null; datacenter: string | null; note: string };

let running = false;
const aborts = new Map<string, AbortController>();

// Redirecting to the sign-in page would silently cancel an upload, or hide the result of one that outlasted the session.
deferSignInRedirectWhile(() => running || (sessionEnded.get() && getCurrentUploads().length > 0));

/** Removes a file from the list, or cancels its upload. Nothing of it is stored then. */
export function cancelOrRemoveUpload(key: string): void {
  aborts.get(key)?.abort();
  const item = getCurrentUploads().find((candidate) => candidate.key === key);
  if (item?.phase === "chosen") removeUpload(key);
  else if (item?.phase === "queued") patchUpload(key, { phase: "cancelled" });
}

/** Sends all selected files one after another: parallel uploads would only share the bandwidth. */
export function startUploads(facts: UploadFacts, onSettled: () => void): void {
  for (const item of getCurrentUploads()) {
    if (isReadyToUpload(item)) patchUpload(item.key, { phase: "queued" });
  }
  if (!running) void sendQueuedUploads(facts, onSettled);
}

async function sendQueuedUploads(facts: UploadFacts, onSettled: () => void): Promise<void> {
  running = true;
  window.addEventListener("beforeunload", confirmLeavingPage);
  for (;;) {
    const item = getCurrentUploads().find((candidate) => candidate.phase === "queued");
    if (!item) break;
    await sendUpload(item, facts);
    onSettled();
  }
  window.removeEventListener("beforeunload", confirmLeavingPage);
  running = false;
}

async function sendUpload(item: UploadItem, facts: UploadFacts): Promise<void> {
  const { key, file } = item;
  const abort = new AbortController();
  aborts.set(key, abort);
  patchUpload(key, { phase: "asking" });
  const labelling = { findDatacenter: true, pin: facts.clusterId !== null };
  const ticket = awaitActionData(
    beginUpload({ fileName: file.name, bytes: file.size, ...facts, ...labelling }),
  );
  const result = await ticket.then(
    ({ url }) => sendFileAndTrackProgress(item, url, abort.signal),
    toRejectedResult,
  );
  aborts.delete(key);
  switch (result.kind) {
    case "stored":
      return patchUpload(key, { phase: "stored", id: result.id, isNew: result.isNew });
    case "cancelled":
      return patchUpload(key, { phase: "cancelled" });
    case "refused":
      return reportRefusedUpload(item, result);
    default:
      return result satisfies never;
  }
}

async function reportRefusedUpload(
  { key, file }: UploadItem,
  refused: Extract<FileUploadResult, { kind: "refused" }>,
): Promise<void> {
  // A browser that is still sending may report a rejection as a lost connection.
  const isSignedOut = (await fetchSessionError())?.status === 401;
  const message = isSignedOut ? `Your session has expired. ${refused.message}` : refused.message;
  patchUpload(key, { phase: "refused", message, requestId: refused.requestId });
  if (!isUploadDialogOpen())
    showToast({ tone: "bad", title: `Could not upload ${file.name}.`, message, autoClose: false });
}

function sendFileAndTrackProgress(
  { key, file }: UploadItem,
  url: string,
  signal: AbortSignal,
): Promise<FileUploadResult> {
  patchUpload(key, { phase: "sending" });
  return sendFile({
    url,
    file,
    signal,
    onProgress: ({ sentBytes, bytesPerSecond }) => {
      // The end of an idle session would stop the files that wait.
      keepSessionAlive();
      patchUpload(key, { sentBytes, bytesPerSecond });
    },
    onSent: () => patchUpload(key, { phase: "checking", sentBytes: file.size }),
  });
}

function toRejectedResult(error: unknown): FileUploadResult {
  return {
    kind: "refused",
    message: withNothingStored(error instanceof Error ? error.message : String(error)),
    requestId: error instanceof ApiError && error.requestId !== "" ? error.requestId : null,
  };
}

function confirmLeavingPage(event: BeforeUnloadEvent): void {
  event.preventDefault();
}
