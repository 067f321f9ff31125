import { AppError } from "#core/kernel/errors.ts";
import { formatTimeCursor, parseTimeCursor, type TimeCursor } from "#core/kernel/operations/time-pages.ts";
import { keyToLatin1, latin1ToKey } from "#core/restore/partial/index.ts";
import type { FolderChanges } from "../contract.ts";

/**
 * Where the keys of a step continue. It names the snapshot that the step is compared with, because a newer one can arrive
 * between two pages. It has the counts, so that a page doesn't have to compare the whole folder again.
 */
export type KeysCursor = { stepId: string; beforeId: string; counts: FolderChanges["counts"]; after: string };

const keysCursorPattern = /^([\w-]+)\.([\w-]+)\.(\d{1,9})\.(\d{1,9})\.(\d{1,9})\.(\d{1,9})\.([\w-]+)$/;

const createInvalidCursorError = (): AppError =>
  new AppError("invalid_input", "Invalid page.", { field: "cursor", isPublic: true });

export function formatKeysCursor({ stepId, beforeId, counts, after }: KeysCursor): string {
  const { added, changed, written, removed } = counts;
  const keyId = latin1ToKey(after).toString("base64url");
  return [stepId, beforeId, added, changed, written, removed, keyId].join(".");
}

/** @throws AppError `invalid_input`, also for the cursor of another step or folder. */
export function requireKeysCursor(text: string, stepId: string, folder: string): KeysCursor {
  const [, cursorStepId, beforeId = "", added, changed, written, removed, keyId = ""] =
    keysCursorPattern.exec(text) ?? [];
  const after = keyToLatin1(Buffer.from(keyId, "base64url"));
  if (cursorStepId !== stepId || !after.startsWith(keyToLatin1(Buffer.from(folder))))
    throw createInvalidCursorError();
  const counts = {
    added: Number(added),
    changed: Number(changed),
    written: Number(written),
    removed: Number(removed),
  };
  return { stepId, beforeId, counts, after };
}

/** The snapshot that a page of the log starts with. @throws AppError `invalid_input` */
export function requirePageCursor(text: string): TimeCursor {
  const cursor = parseTimeCursor(text);
  // `Date` finds a time in almost any text.
  if (cursor === null || cursor.id === "" || formatTimeCursor(cursor) !== text)
    throw createInvalidCursorError();
  return cursor;
}
