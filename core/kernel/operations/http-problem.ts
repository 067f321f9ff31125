import { type AppError, errorTable, type PublicError, toPublicError } from "../errors.ts";

/** An error response as application/problem+json (RFC 9457), for all entry points. */
export type HttpProblem = {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
};

export function toHttpProblem(error: AppError, requestId: string): HttpProblem {
  const { status } = errorTable[error.code];
  return buildHttpProblem(status, toPublicError(error, requestId), {
    ...(error.retryAfterS === undefined ? {} : { "retry-after": String(error.retryAfterS) }),
    ...(status === 401 ? { "www-authenticate": 'Bearer realm="Snapkeep"' } : {}),
  });
}

/** For responses with a status of HTTP itself, such as 405. */
export function buildHttpProblem(
  status: number,
  { message, ...rest }: PublicError,
  headers: Readonly<Record<string, string>> = {},
): HttpProblem {
  return {
    status,
    headers: { "content-type": "application/problem+json", "cache-control": "no-store", ...headers },
    body: JSON.stringify({ type: "about:blank", title: message, status, detail: message, ...rest }),
  };
}
