/** What is wrong with an index. */
type ContentsIndexErrorCode =
  /** The bytes are no index of this program. */
  | "NOT_AN_INDEX"
  /** The index has another format version. */
  | "VERSION"
  /** The index belongs to another archive. */
  | "FOREIGN"
  /** The index is truncated. */
  | "CUT"
  /** A checksum or a length is wrong. */
  | "DAMAGED"
  /** A value exceeds the reader's limits. The writer raises this, too. */
  | "TOO_LARGE";

/** The index can't be used. Delete it and create it again from its archive. None of its data was used. */
export class ContentsIndexError extends Error {
  readonly code: ContentsIndexErrorCode;

  constructor(code: ContentsIndexErrorCode, message: string, cause?: unknown) {
    super(message, cause === undefined ? undefined : { cause });
    this.name = "ContentsIndexError";
    this.code = code;
  }
}

/** For `catch`, where work can go on without an index. Other errors are thrown again. */
export function ignoreDamagedIndex(error: unknown): null {
  if (error instanceof ContentsIndexError) return null;
  throw error;
}

/** The query is invalid: a cursor of another query, a limit out of range, a bad pattern. */
export class ContentsQueryError extends Error {
  readonly field: "after" | "limit" | "pattern" | "key" | "budgetMs" | "filter";

  constructor(field: ContentsQueryError["field"], message: string) {
    super(message);
    this.name = "ContentsQueryError";
    this.field = field;
  }
}

export function createDamagedIndexError(what: string, cause?: unknown): ContentsIndexError {
  return new ContentsIndexError("DAMAGED", `The contents index is damaged: ${what}.`, cause);
}
