import type { PublicError } from "#core/kernel/errors.ts";
import { backgroundHeader } from "#core/platform/access/names.ts";
import { handleSessionEnd, sessionEnded } from "../session/session-end.ts";
import { syncWithServerTime, timeHeader } from "./server-clock.ts";

/** An error from the server: its message for users, and the ID of the request in the log. */
export class ApiError extends Error {
  readonly code: PublicError["code"];
  readonly requestId: string;
  readonly retryable: boolean;
  /** The HTTP status; 0 when no answer came at all, or when the failure came through a server action. */
  readonly status: number;
  readonly field: string | undefined;

  constructor(error: PublicError, status = 0) {
    super(error.message);
    this.name = "ApiError";
    this.code = error.code;
    this.requestId = error.requestId;
    this.retryable = error.retryable;
    this.status = status;
    this.field = error.field;
  }
}

/** The object doesn't exist, or the user may no longer see it. */
export const isNotFoundError = (error: unknown): boolean => error instanceof ApiError && error.status === 404;

let answeredMs = Date.now();
/** When Snapkeep last sent data, at first with the page. Unlike a monotonic clock, the date counts a laptop's sleep. */
export const getLastResponseAtMs = (): number => answeredMs;

type Problem = Partial<{
  code: PublicError["code"];
  detail: string;
  title: string;
  requestId: string;
  retryable: boolean;
  field: string;
}>;

type GetInit = {
  signal?: AbortSignal;
  /** For pages that work without a session: a 401 is thrown like any other error. */
  signedOutIsFine?: boolean;
};

/** Reads `path` as JSON. Throws ApiError; a lost session leads to the sign-in page, or keeps a half-written form. */
export async function getJson<T>(path: string, init: GetInit = {}): Promise<T> {
  const { url, ...request } = toGetOrPostRequest(path);
  const askedMs = Date.now();
  const response = await fetch(url, {
    ...request,
    credentials: "same-origin",
    cache: "no-store",
    signal: init.signal,
  }).catch(async (cause: unknown) => {
    if (cause instanceof DOMException && cause.name === "AbortError") throw cause;
    throw cause instanceof TypeError && (await isProxyRedirecting())
      ? createRedirectedError()
      : createUnreachableError();
  });
  if (response.redirected && !response.headers.get("content-type")?.includes("json"))
    throw createRedirectedError();
  if (init.signedOutIsFine !== true) {
    if (response.status === 401) handleSessionEnd();
    else if (sessionEnded.get()) sessionEnded.set(false);
  }
  if (!response.ok) throw await toApiError(response);
  const answer = (await response.json()) as T;
  answeredMs = Date.now();
  const serverMs = Number(response.headers.get(timeHeader));
  if (serverMs > 0) syncWithServerTime(serverMs, askedMs);
  return answer;
}

const sessionPath = "/api/v1/session";
const sessionCheckMs = 10_000;

/** The smallest request that needs Snapkeep, its database and a session. @returns its failure, or null. */
export const fetchSessionError = (): Promise<ApiError | null> =>
  getJson(sessionPath, { signal: AbortSignal.timeout(sessionCheckMs) }).then(
    () => null,
    (error: unknown) => (error instanceof ApiError ? error : createUnreachableError()),
  );

/** Proxies limit addresses to 8 KB, but a key can have a longer name. Longer queries are sent as a body. */
function toGetOrPostRequest(path: string): { url: string } & RequestInit {
  const headers = { accept: "application/json", [backgroundHeader]: "1" };
  if (path.length <= addressCharsMax) return { url: path, headers };
  const [url = path, query = ""] = path.split("?", 2);
  const body = JSON.stringify(Object.fromEntries(new URLSearchParams(query)));
  return { url, method: "POST", headers: { ...headers, "content-type": "application/json" }, body };
}
const addressCharsMax = 4_000;

/** A redirect to the sign-on page of another site fails like a lost connection. Only an unfollowed one can be seen. */
async function isProxyRedirecting(): Promise<boolean> {
  const { url, ...request } = toGetOrPostRequest(sessionPath);
  const signal = AbortSignal.timeout(sessionCheckMs);
  const response = await fetch(url, { ...request, redirect: "manual", cache: "no-store", signal }).catch(
    () => null,
  );
  return response?.type === "opaqueredirect";
}

function createRedirectedError(): ApiError {
  const message = "A proxy in front of Snapkeep redirected the request. Reload the page to sign in again.";
  return new ApiError({ code: "internal", message, retryable: false, requestId: "" });
}

function createUnreachableError(): ApiError {
  return new ApiError({
    code: "internal",
    message: navigator.onLine ? "Snapkeep isn't responding." : "This device is offline.",
    retryable: true,
    requestId: "",
  });
}

/** The error with which the server has refused an action. Next throws the body of that response as a message. */
export function parseActionRejection({ message }: Error): ApiError | null {
  try {
    const { code, detail, requestId, retryable = false } = JSON.parse(message) as Problem;
    if (code === undefined || detail === undefined || requestId === undefined) return null;
    return new ApiError({ code, message: detail, requestId, retryable });
  } catch {
    return null;
  }
}

async function toApiError(response: Response): Promise<ApiError> {
  // A proxy may answer with an HTML page. Then only the status is known.
  const body = (await response.json().catch(() => ({}))) as Problem;
  return new ApiError(
    {
      code: body.code ?? "internal",
      message:
        body.detail ??
        body.title ??
        `Snapkeep responded with ${response.status} ${response.statusText}`.trim(),
      retryable: body.retryable ?? response.status >= 500,
      requestId: body.requestId ?? response.headers.get("x-request-id") ?? "",
      field: body.field,
    },
    response.status,
  );
}
