export const toErrorText = (error: unknown): string =>
  error instanceof Error ? error.message : String(error);

/** The code of an error of Node, such as `ENOENT`. */
export const getErrorCode = (error: unknown): unknown =>
  error instanceof Error && "code" in error ? error.code : undefined;
