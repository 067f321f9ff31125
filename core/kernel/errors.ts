import { isRecord } from "./collections/is-record.ts";
import { findWorkError } from "./disposal.ts";
import { ensureFullStop } from "./text/sentence.ts";

/**
 * The codes of all failures that users and programs can meet. The table below sets the HTTP status and the
 * log level, so that no entry point (action, route, stream) decides it.
 */
export type ErrorCode =
  | "invalid_input"
  | "unauthenticated"
  | "forbidden"
  | "confirmation_required"
  | "not_found"
  | "conflict"
  | "too_large"
  | "rate_limited"
  | "cancelled"
  | "ticket_invalid"
  | "range_invalid"
  | "archive_invalid"
  | "storage_full"
  | "storage_failed"
  | "consul_unreachable"
  | "consul_tls"
  | "consul_no_leader"
  | "consul_denied"
  | "consul_unknown_datacenter"
  | "consul_error"
  | "consul_broken_stream"
  | "outcome_unknown"
  | "stopping"
  | "internal";

type Row = {
  /** The HTTP status of the response. */
  status: number;
  logLevel: "debug" | "info" | "warn" | "error";
  /** Whether the browser sees the error's own message. Unexpected errors get a generic message. */
  expected: boolean;
};

export const errorTable: Record<ErrorCode, Row> = {
  invalid_input: { status: 400, logLevel: "debug", expected: true },
  unauthenticated: { status: 401, logLevel: "debug", expected: true },
  forbidden: { status: 403, logLevel: "info", expected: true },
  confirmation_required: { status: 403, logLevel: "debug", expected: true },
  not_found: { status: 404, logLevel: "debug", expected: true },
  conflict: { status: 409, logLevel: "info", expected: true },
  too_large: { status: 413, logLevel: "info", expected: true },
  rate_limited: { status: 429, logLevel: "info", expected: true },
  cancelled: { status: 499, logLevel: "info", expected: true },
  ticket_invalid: { status: 403, logLevel: "info", expected: true },
  range_invalid: { status: 416, logLevel: "debug", expected: true },
  archive_invalid: { status: 422, logLevel: "warn", expected: true },
  storage_full: { status: 507, logLevel: "error", expected: true },
  storage_failed: { status: 500, logLevel: "error", expected: true },
  consul_unreachable: { status: 502, logLevel: "warn", expected: true },
  consul_tls: { status: 502, logLevel: "warn", expected: true },
  consul_no_leader: { status: 503, logLevel: "warn", expected: true },
  consul_denied: { status: 502, logLevel: "warn", expected: true },
  consul_unknown_datacenter: { status: 502, logLevel: "warn", expected: true },
  consul_error: { status: 502, logLevel: "warn", expected: true },
  consul_broken_stream: { status: 502, logLevel: "warn", expected: true },
  outcome_unknown: { status: 502, logLevel: "error", expected: true },
  stopping: { status: 503, logLevel: "info", expected: true },
  internal: { status: 500, logLevel: "error", expected: false },
};

/** For code that treats one cause of an error code differently. It must never look for that in the message. */
export type ErrorReason =
  | "other_servers"
  | "misrouted"
  | "not_bootstrapped"
  | "no_response"
  | "response_too_large"
  | "copy_differs"
  | "no_matching_key";

type AppErrorOptions = {
  /** Another server's words without secrets, for administrators and the log. `createRedactedRemoteError` sets it. */
  said?: string;
  /** For the log only; defaults to the full text. */
  message?: string;
  /** Whether the same call can succeed later without any change. */
  retryable?: boolean;
  /** The message is a fixed text, so every caller can see it: also for `internal`, and also a folder's token. */
  isPublic?: boolean;
  /** For `rate_limited`: seconds until the next attempt. */
  retryAfterS?: number;
  /** The invalid input field, for forms. */
  field?: string;
  reason?: ErrorReason;
  /** The response of Consul, or of a gateway in front of it. */
  response?: { status: number; hasText: boolean };
  cause?: unknown;
};

// Next bundles its own copy of this file, so `instanceof` would fail between the copies. Both copies share a
// registered symbol.
const brand = Symbol.for("snapkeep.AppError");

/** A failure with a code, a sentence for the user and a cause for the log. */
export class AppError extends Error {
  readonly code: ErrorCode;
  readonly userMessage: string;
  readonly said: string;
  readonly retryable: boolean;
  readonly isPublic: boolean;
  readonly retryAfterS: number | undefined;
  readonly field: string | undefined;
  readonly reason: ErrorReason | undefined;
  readonly response: AppErrorOptions["response"];
  readonly [brand] = true;

  /** @param userMessage what failed, in Consul's own words if Consul responded. It never contains a secret. */
  constructor(code: ErrorCode, userMessage: string, options: AppErrorOptions = {}) {
    super(
      options.message ?? formatFullMessage({ userMessage, said: options.said }),
      options.cause === undefined ? undefined : { cause: options.cause },
    );
    this.name = "AppError";
    this.code = code;
    this.userMessage = userMessage;
    this.said = options.said ?? "";
    this.retryable = options.retryable ?? false;
    this.isPublic = options.isPublic ?? false;
    this.retryAfterS = options.retryAfterS;
    this.field = options.field;
    this.reason = options.reason;
    this.response = options.response;
  }
}

/** Snapkeep's message and the other server's words, for users with permission to read both. */
export function formatFullMessage({
  userMessage,
  said = "",
}: {
  userMessage: string;
  said?: string;
}): string {
  return said === "" ? userMessage : `${userMessage.replace(/\.$/, "")}: ${ensureFullStop(said)}`;
}

/**
 * Returns the same error with the other server's words in its message, for users with permission to read
 * them.
 */
export function revealServerMessage(error: AppError): AppError {
  if (error.said === "") return error;
  const { code, message, retryable, retryAfterS, field, cause, stack } = error;
  const full = new AppError(code, formatFullMessage(error), {
    message,
    retryable,
    cause,
    retryAfterS,
    field,
  });
  return Object.assign(full, { stack });
}

/** Whether a thrown value is an AppError, also one of another copy of this module. With `code`, only one of that code. */
export function isAppError(error: unknown): error is AppError;
export function isAppError<Code extends ErrorCode>(
  error: unknown,
  code: Code,
): error is AppError & { code: Code };
export function isAppError(error: unknown, code?: ErrorCode): boolean {
  return isRecord(error) && brand in error && (code === undefined || error.code === code);
}

/** The code of any thrown value, such as `ENOENT` or `SQLITE_BUSY`. Empty if it has none. */
export const toErrorCode = (error: unknown): string =>
  isRecord(error) && typeof error.code === "string" ? error.code : "";

export const toErrorMessage = (error: unknown): string =>
  error instanceof Error ? error.message : String(error);

/** Users know these objects by another name. */
const shownKinds: Readonly<Record<string, string>> = {
  person: "user",
  recovery: "partial restore",
  retention: "retention rule",
};

/**
 * For an unknown ID, and for an object that the caller has no permission to see. The message is the same, so
 * that it doesn't reveal which.
 * @param kind "snapshot", "cluster", "restore" …
 */
export function createNotFoundError(kind: string): AppError {
  const userMessage =
    kind === "comparison"
      ? "This comparison has expired. Compare again."
      : `This ${shownKinds[kind] ?? kind} doesn't exist.`;
  return createPublicError("not_found", userMessage);
}

/** The current state doesn't allow the operation. The message says why. */
export function createConflictError(userMessage: string): AppError {
  return new AppError("conflict", userMessage);
}

/** @param field the invalid input field, for forms */
export const createFieldError = (field: string, userMessage: string): AppError =>
  new AppError("invalid_input", userMessage, { field });

/** A refusal whose text has nothing but what the caller has sent or may know. */
export const createPublicError = (code: ErrorCode, userMessage: string): AppError =>
  new AppError(code, userMessage, { isPublic: true });

/** For `.catch` of a lookup whose object may have been deleted. Throws every other error again. */
export function nullIfNotFound(error: unknown): null {
  if (isAppError(error, "not_found")) return null;
  throw error;
}

/** For `.catch` of an optional read from Consul or an archive. Throws bugs and database errors again. */
export function nullIfExpected(error: unknown): null {
  if (isAppError(error) && errorTable[error.code].expected) return null;
  throw error;
}

const internalErrorText = "Internal error. Search Snapkeep's log for this request ID to see the details.";

/** Turns any thrown value into an AppError. Unknown errors become `internal`. */
export function toAppError(thrown: unknown): AppError {
  const error = findWorkError(thrown);
  if (isAppError(error)) return error;
  return new AppError("internal", internalErrorText, { message: toErrorMessage(error), cause: error });
}

/** The error as sent to browsers and API clients. */
export type PublicError = {
  code: ErrorCode;
  message: string;
  retryable: boolean;
  requestId: string;
  field?: string;
};

export function toPublicError(error: AppError, requestId: string): PublicError {
  return {
    code: error.code,
    message: errorTable[error.code].expected || error.isPublic ? error.userMessage : internalErrorText,
    retryable: error.retryable,
    requestId,
    ...(error.field === undefined ? {} : { field: error.field }),
  };
}
