/** Progress of an upload. */
type FileUploadProgress = { sentBytes: number; totalBytes: number; bytesPerSecond: number | null };

export type FileUploadResult =
  | { kind: "stored"; id: string; isNew: boolean }
  | { kind: "refused"; message: string; requestId: string | null }
  | { kind: "cancelled" };

type TransferInput = {
  url: string;
  file: Blob;
  signal: AbortSignal;
  onProgress: (progress: FileUploadProgress) => void;
  /** Called after the last byte, when the server starts to verify and store the archive. */
  onSent: () => void;
};

/** Completes the reason of a rejection. Some of Snapkeep's reasons already say this. */
export const withNothingStored = (reason: string): string =>
  reason.includes("Nothing was stored.") ? reason : `${reason} Nothing was stored.`;

/** After the last byte, Snapkeep may have stored the file although its response was lost. */
const describeLostConnection = (isSent: boolean): string =>
  `The connection was lost before Snapkeep responded. ${isSent ? "Check the snapshot list to see whether the file was stored." : "Nothing was stored."}`;

/**
 * Sends a file as the body of a PUT. Uses XMLHttpRequest, because `fetch` doesn't report upload progress. Never
 * rejects: errors are results.
 */
export function sendFile({
  url,
  file,
  signal,
  onProgress,
  onSent,
}: TransferInput): Promise<FileUploadResult> {
  return new Promise((resolve) => {
    const request = new XMLHttpRequest();
    const startedMs = performance.now();
    request.open("PUT", url);
    request.setRequestHeader("Content-Type", "application/octet-stream");
    request.setRequestHeader("Accept", "application/json, application/problem+json");
    request.upload.onprogress = (event) => {
      const seconds = (performance.now() - startedMs) / 1000;
      const bytesPerSecond = seconds > 0.5 ? event.loaded / seconds : null;
      onProgress({ sentBytes: event.loaded, totalBytes: file.size, bytesPerSecond });
    };
    let isSent = false;
    request.upload.onload = () => {
      isSent = true;
      onSent();
    };
    request.onload = () => resolve(parseUploadResponse(request));
    request.onerror = () =>
      resolve({ kind: "refused", message: describeLostConnection(isSent), requestId: null });
    request.onabort = () => resolve({ kind: "cancelled" });
    signal.addEventListener("abort", () => request.abort(), { once: true });
    if (signal.aborted) resolve({ kind: "cancelled" });
    else request.send(file);
  });
}

async function parseUploadResponse(request: XMLHttpRequest): Promise<FileUploadResult> {
  const answer = await parseJsonObjectOrEmpty(request.responseText);
  const getText = (key: string): string | null => {
    const value = answer[key];
    return typeof value === "string" && value !== "" ? value : null;
  };
  const id = getText("id");
  if (request.status === 201 && id !== null) return { kind: "stored", id, isNew: answer.isNew !== false };
  const serverMessage = getText("detail") ?? getText("message") ?? getText("title");
  const reason =
    serverMessage === null || getText("code") === "outcome_unknown"
      ? serverMessage
      : withNothingStored(serverMessage);
  return {
    kind: "refused",
    message: reason ?? describeProxyError(request.status),
    requestId: getText("requestId") ?? request.getResponseHeader("x-request-id"),
  };
}

/** Snapkeep gives a reason with every error. A response without one comes from a proxy. */
function describeProxyError(status: number): string {
  if (status === 413)
    return "A proxy in front of Snapkeep rejected the file because it is too large. Nothing was stored. In nginx, increase client_max_body_size.";
  if (status === 504)
    return "A proxy in front of Snapkeep timed out. Check the snapshot list to see whether the file was stored. In nginx, increase proxy_read_timeout.";
  return `A proxy in front of Snapkeep responded with ${status}. Check the snapshot list to see whether the file was stored.`;
}

/** Returns an empty object for other content, such as a proxy's HTML page. */
async function parseJsonObjectOrEmpty(text: string): Promise<Record<string, unknown>> {
  const value: unknown = await new Response(text).json().catch(() => null);
  return typeof value === "object" && value !== null ? (value as Record<string, unknown>) : {};
}
