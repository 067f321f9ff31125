import type { StoredArchive } from "#core/backup/snapshots/index.ts";
import { createNameSet } from "#core/engine/archive/changes/index.ts";
import type { ComparisonService } from "#core/inspect/comparisons/index.ts";
import type { ContentsService } from "#core/inspect/contents/index.ts";
import { AppError, isAppError } from "#core/kernel/errors.ts";
import { toKindAndIdentity } from "#core/restore/partial/index.ts";
import type { RecordTest } from "./focus.ts";
import { createRecordSurvey } from "./record-facts.ts";

type Deps = {
  contents: Pick<ContentsService, "indexOf">;
  comparisons: Pick<ComparisonService, "linesBetween">;
};

/**
 * Finds the keys and records that were written again after the picked change. If Tuesday's deploy set `port` and
 * Wednesday's hotfix set it again, undoing the deploy must leave `port` alone. It compares values, because a restore
 * changes indexes, too.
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
      else survey.add(kind, id, change);
  } catch (error) {
    if (!isAppError(error) || error.code !== "archive_invalid") throw error;
    const userMessage =
      "Could not read the snapshot after this change. Choose the snapshot before it, and select the keys yourself.";
    throw new AppError({ code: "archive_invalid", userMessage });
  }
  const records = new Set<string>();
  for (const [key, { kind, isListed, identityNow }] of await survey.read())
    if (isListed) records.add(key).add(identityNow === null ? key : toKindAndIdentity(kind, identityNow));
  return (kind, id) =>
    kind === "kv" ? keys.has(Buffer.from(id, "base64url")) : records.has(toKindAndIdentity(kind, id));
}
