/** Wraps an error of a visitor, so that the code in between doesn't treat it as a finding. */
class VisitorError extends Error {
  override readonly name = "VisitorError";

  constructor(cause: unknown) {
    super("A visitor of records has thrown.", { cause });
  }
}

export function callVisitor<T extends unknown[], Result>(visit: (...args: T) => Result, ...args: T): Result {
  try {
    return visit(...args);
  } catch (error) {
    throw new VisitorError(error);
  }
}

/** Returns the visitor's own error, or the error itself. */
export function unwrapVisitorError(error: unknown): unknown {
  return error instanceof VisitorError ? error.cause : error;
}
