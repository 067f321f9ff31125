/** For `using`, where the thing to release isn't disposable itself. */
export const defer = (release: () => unknown): Disposable => ({ [Symbol.dispose]: () => void release() });

/** The same for `await using`. */
export const deferAsync = (release: () => unknown): AsyncDisposable => ({
  [Symbol.asyncDispose]: async () => void (await release()),
});

/**
 * If both the work and a release throw, `using` throws a `SuppressedError` with both. The work's error is the cause,
 * and so the one that users see.
 */
export const findWorkError = (error: unknown): unknown =>
  error instanceof SuppressedError ? findWorkError(error.suppressed) : error;
