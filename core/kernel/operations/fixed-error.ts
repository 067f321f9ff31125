import { AppError, type ErrorCode } from "../errors.ts";

const consulText = "Consul responded with an error.";
const archiveText = "The archive of the snapshot could not be read.";
const fixedTexts: Partial<Record<ErrorCode, string>> = {
  conflict: "The current state of the datacenter or of the plan doesn't allow this.",
  not_found: archiveText,
  archive_invalid: archiveText,
  too_large: "There is too much data.",
  storage_full: "Snapkeep's disk is full.",
  storage_failed: "Snapkeep could not read or write its files.",
  consul_unreachable: "Snapkeep can't reach Consul.",
  consul_tls: "Snapkeep can't reach Consul.",
  consul_no_leader: "The datacenter has no leader.",
  consul_denied: "Consul denies Snapkeep's ACL token a permission that this needs.",
  consul_unknown_datacenter: "Consul doesn't know this datacenter.",
  consul_error: consulText,
  consul_broken_stream: consulText,
  rate_limited: "Consul is rate-limiting requests.",
  stopping: "Snapkeep is stopping.",
};

const nextSteps: Partial<Record<ErrorCode, string>> = {
  too_large: "Ask a restorer to do this.",
  storage_full: "Ask an administrator to free up space, then try again.",
  stopping: "Try again once it is back.",
};

/** What a caller who is confined to folders reads instead of an error's own text, which can name servers, users and other keys. */
export const describeErrorCode = (code: ErrorCode | null): string =>
  `${(code && fixedTexts[code]) ?? "The request failed."} ${(code && nextSteps[code]) ?? "An administrator finds the cause in Snapkeep's audit log."}`;

/** The same error for such a caller. */
export function toFixedError(error: AppError): AppError {
  if (error.isPublic) return error;
  const { code, message, retryable, retryAfterS } = error;
  return new AppError(code, describeErrorCode(code), {
    message,
    retryable,
    cause: error,
    ...(retryAfterS !== undefined && { retryAfterS }),
  });
}
