import type { StoredArchive } from "#core/backup/snapshots/index.ts";
import { createNameSet } from "#core/engine/archive/changes/index.ts";
import type { ComparisonService } from "#core/inspect/comparisons/index.ts";
import type { ContentsService } from "#core/inspect/contents/index.ts";
import { AppError, isAppError } from "#core/kernel/errors.ts";
import { toKindAndIdentity } from "#core/restore/partial/index.ts";
import { createRecordSurvey } from "./record-facts.ts";

/** What became of a key or record after a change. null: nothing. `id`: a key's bytes in base64url, or an identity. */
export type GetLaterChange = (kind: string, id: string) => "changed" | "added or removed" | null;

type Deps = {
  contents: Pick<ContentsService, "loadIndex">;
  comparisons: Pick<ComparisonService, "compareAndStreamLines">;
};

/**
 * Finds the keys and records that were written again after the picked change. If Tuesday's deploy set `port` and
 * Wednesday's hotfix set it again, undoing the deploy must leave `port` alone. It compares values, because a restore
 * changes indexes, too.
 * @param changed the first snapshot with the change.
 * @throws AppError `archive_invalid`
 */
export async function buildLaterChangeLookup(
  { contents, comparisons }: Deps,
  changed: StoredArchive,
  now: StoredArchive,
): Promise<GetLaterChange> {
  const changedKeys = createNameSet();
  const otherKeys = createNameSet();
  const survey = createRecordSurvey(
    () => contents.loadIndex(changed),
    () => contents.loadIndex(now),
  );
  try {
    for await (const { kind, id, change } of comparisons.compareAndStreamLines([changed, now]))
      if (kind !== "kv") survey.add(kind, id, change);
      else if (change === "added" || change === "removed") otherKeys.add(Buffer.from(id, "base64url"));
      else changedKeys.add(Buffer.from(id, "base64url"));
  } catch (error) {
    if (!isAppError(error) || error.code !== "archive_invalid") throw error;
    const userMessage =
      "Could not read the snapshot after this change. Choose the snapshot before it, and select the keys yourself.";
    throw new AppError({ code: "archive_invalid", userMessage });
  }
  const records = new Map<string, ReturnType<GetLaterChange>>();
  for (const [key, { kind, isListed, identityNow }] of await survey.read()) {
    if (!isListed) continue;
    if (identityNow === null) records.set(key, "added or removed");
    else records.set(key, "changed").set(toKindAndIdentity(kind, identityNow), "changed");
  }
  return (kind, id) => {
    if (kind !== "kv") return records.get(toKindAndIdentity(kind, id)) ?? null;
    const key = Buffer.from(id, "base64url");
    if (changedKeys.has(key)) return "changed";
    return otherKeys.has(key) ? "added or removed" : null;
  };
}
