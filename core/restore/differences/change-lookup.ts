import type { StoredArchive } from "#core/backup/snapshots/index.ts";
import { type ChangeType, changeTypes, createNameSet } from "#core/engine/archive/changes/index.ts";
import type { DifferenceLine } from "#core/engine/archive/thread/index.ts";
import type { ComparisonService } from "#core/inspect/comparisons/index.ts";
import type { ContentsService } from "#core/inspect/contents/index.ts";
import { AppError, isAppError } from "#core/kernel/errors.ts";
import { toKindAndIdentity } from "#core/restore/partial/index.ts";
import { toRestorableKind } from "./left-out.ts";
import { createRecordSurvey } from "./record-facts.ts";

/**
 * What became of a difference's key or record between two archives. null: nothing.
 * @param identityNow the new ID of a record that came back with one
 */
export type ChangeLookup = (line: DifferenceLine, identityNow?: string | null) => ChangeType | null;

type Deps = {
  contents: Pick<ContentsService, "loadIndex">;
  comparisons: Pick<ComparisonService, "compareAndStreamLines">;
};

export const toChangeType = ({ change }: DifferenceLine): ChangeType =>
  change === "touched" ? "changed" : change;

/**
 * Finds the keys and records that a change has written, or those that were written again after it. If Tuesday's deploy set
 * `port` and Wednesday's hotfix set it again, undoing the deploy must leave `port` alone. It compares values, because a
 * restore changes indexes, too.
 * @param archives one of them is the first snapshot with the change.
 * @throws AppError `archive_invalid`
 */
export async function buildChangeLookup(
  { contents, comparisons }: Deps,
  archives: readonly [earlier: StoredArchive, later: StoredArchive],
): Promise<ChangeLookup> {
  const keys = { changed: createNameSet(), added: createNameSet(), removed: createNameSet() };
  const records = new Map<string, ChangeType>();
  const survey = createRecordSurvey(
    () => contents.loadIndex(archives[0]),
    () => contents.loadIndex(archives[1]),
  );
  try {
    for await (const line of comparisons.compareAndStreamLines(archives)) {
      const { kind, id, change } = line;
      if (kind === "kv") keys[toChangeType(line)].add(Buffer.from(id, "base64url"));
      else records.set(toKindAndIdentity(kind, id), toChangeType(line));
      if (toRestorableKind(line) !== undefined) survey.add(kind, id, change);
    }
  } catch (error) {
    if (!isAppError(error, "archive_invalid")) throw error;
    const userMessage =
      "Could not read the snapshot after this change. Choose the snapshot before it, and select the keys yourself.";
    throw new AppError("archive_invalid", userMessage);
  }
  const recordFacts = await survey.read();
  for (const [name, { isListed }] of recordFacts) if (!isListed) records.delete(name);
  for (const [name, { kind, isListed, identityNow }] of recordFacts)
    if (isListed && identityNow !== null)
      records.set(name, "changed").set(toKindAndIdentity(kind, identityNow), "changed");
  return ({ kind, id }, identityNow) => {
    if (kind !== "kv")
      return (
        records.get(toKindAndIdentity(kind, identityNow ?? id)) ??
        records.get(toKindAndIdentity(kind, id)) ??
        null
      );
    const key = Buffer.from(id, "base64url");
    return changeTypes.find((change) => keys[change].has(key)) ?? null;
  };
}
