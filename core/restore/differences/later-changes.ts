import type { StoredArchive } from "#core/backup/snapshots/index.ts";
import { createNameSet } from "#core/engine/archive/changes/index.ts";
import type { ComparisonService } from "#core/inspect/comparisons/index.ts";
import type { ContentsService } from "#core/inspect/contents/index.ts";
import { AppError, isAppError } from "#core/kernel/errors.ts";
import { recordKey } from "#core/restore/partial/index.ts";
import type { RecordTest } from "./focus.ts";
import { createRecordSurvey } from "./record-facts.ts";

type Deps = {
  contents: Pick<ContentsService, "indexOf">;
  comparisons: Pick<ComparisonService, "linesBetween">;
};

/**
 * Finds what no longer is as a change has left it. It compares values, because indexes also differ after a restore.
 * @param changed the first snapshot with the change.
 * @throws AppError `archive_invalid`
 */
export async function findLaterChanges(
  { contents, comparisons }: Deps,
  changed: StoredArchive,
  now: StoredArchive,
): Promise<RecordTest> {
  const keys = createNameSet();
  const survey = createRecordSurvey(
    () => contents.indexOf(changed),
    () => contents.indexOf(now),
  );
  try {
    for await (const { kind, id, change } of comparisons.linesBetween([changed, now]))
      if (kind === "kv") keys.add(Buffer.from(id, "base64url"));
      else survey.take(kind, id, change);
  } catch (error) {
    if (!isAppError(error) || error.code !== "archive_invalid") throw error;
    const userMessage =
      "Could not read the snapshot after this change. Choose the snapshot before it, and select the keys yourself.";
    throw new AppError({ code: "archive_invalid", userMessage });
  }
  const records = new Set<string>();
  for (const [key, { kind, isListed, identityNow }] of await survey.read())
    if (isListed) records.add(key).add(identityNow === null ? key : recordKey(kind, identityNow));
  return (kind, id) =>
    kind === "kv" ? keys.has(Buffer.from(id, "base64url")) : records.has(recordKey(kind, id));
}
