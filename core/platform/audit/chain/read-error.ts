import { toErrorCode } from "#core/kernel/errors.ts";

/** `The archive file x couldn't be read (EIO).` The error's own message can have paths and SQL, so it is only logged. */
export function describeAuditReadError(subject: string, error: unknown): string {
  const code = toErrorCode(error);
  return `${subject} couldn't be read${/^E[A-Z]+$/.test(code) ? ` (${code})` : ""}.`;
}

/** Whether a row's own values made a query fail, unlike an error of the disk or the connection. */
export const isUndecodable = (error: unknown): boolean =>
  error instanceof SyntaxError ||
  (error instanceof Error &&
    /JSON cannot hold BLOB|malformed JSON|string or blob too big/.test(error.message));
