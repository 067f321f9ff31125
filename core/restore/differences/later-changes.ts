import type { StoredArchive } from "#core/backup/snapshots/index.ts";
import { createNameSet } from "#core/engine/archive/changes/index.ts";
import { compareArchives } from "#core/engine/archive/compare/index.ts";
import type { ContentsService } from "#core/inspect/contents/index.ts";
import { AppError } from "#core/kernel/errors.ts";
import { recordKey } from "#core/restore/partial/index.ts";
import type { RecordTest } from "./focus.ts";
import { createRecordSurvey } from "./record-facts.ts";

const bytesOf = ({ store, id }: StoredArchive) =>
  async function* () {
    yield* await store.open(id);
  };

/**
 * Finds what no longer is as a change has left it. It compares values, because indexes also differ after a restore.
 * @param changed the first snapshot with the change.
 * @throws AppError `archive_invalid`
 */
export async function findLaterChanges(
  contents: Pick<ContentsService, "indexOf">,
  changed: StoredArchive,
  now: StoredArchive,
): Promise<RecordTest> {
  let keys = createNameSet();
  const survey = createRecordSurvey(
    () => contents.indexOf(changed),
    () => contents.indexOf(now),
  );
  const { outcome } = await compareArchives(bytesOf(changed), bytesOf(now), {
    onDifference(one) {
      if (one.kind === "kv") keys.add(one.key);
      else survey.take(one.kind, one.identity, one.change);
    },
    onRestart() {
      keys = createNameSet();
    },
  });
  if (outcome !== "compared") {
    const userMessage =
      "The snapshot after this change can't be read. Pick the snapshot before it, and select the keys yourself.";
    throw new AppError({ code: "archive_invalid", userMessage });
  }
  const records = new Set<string>();
  for (const [key, { kind, isListed, identityNow }] of await survey.read())
    if (isListed) records.add(key).add(identityNow === null ? key : recordKey(kind, identityNow));
  return (kind, id) =>
    kind === "kv" ? keys.has(Buffer.from(id, "base64url")) : records.has(recordKey(kind, id));
}
