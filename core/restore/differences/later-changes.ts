import type { StoredArchive } from "#core/backup/snapshots/index.ts";
import { createNameSet } from "#core/engine/archive/changes/index.ts";
import { compareArchives } from "#core/engine/archive/compare/index.ts";
import { AppError } from "#core/kernel/errors.ts";
import { recordKey } from "#core/restore/partial/index.ts";
import type { RecordTest } from "./focus.ts";

const bytesOf = ({ store, id }: StoredArchive) =>
  async function* () {
    yield* await store.open(id);
  };

/**
 * Finds what no longer is as a change has left it. It compares values, because indexes also differ after a restore.
 * @param changed the first snapshot with the change.
 * @throws AppError `archive_invalid`
 */
export async function findLaterChanges(changed: StoredArchive, now: StoredArchive): Promise<RecordTest> {
  const nameOf = (kind: string, id: string) => Buffer.from(recordKey(kind, id));
  let names = createNameSet();
  const { outcome } = await compareArchives(bytesOf(changed), bytesOf(now), {
    onDifference(one) {
      names.add(
        nameOf(one.kind, one.kind === "kv" ? Buffer.from(one.key).toString("base64url") : one.identity),
      );
    },
    onRestart() {
      names = createNameSet();
    },
  });
  if (outcome === "compared") return (kind, id) => names.has(nameOf(kind, id));
  const userMessage =
    "The snapshot after this change can't be read. Pick the snapshot before it, and select the keys yourself.";
  throw new AppError({ code: "archive_invalid", userMessage });
}
