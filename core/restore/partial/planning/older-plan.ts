import type { StoredArchive } from "#core/backup/snapshots/index.ts";
import type { PartialRestoreSelection } from "../contract.ts";
import type { PlanConnection } from "../keys/read-keys.ts";
import type { PartialRestoreFiles, PlanValueSink } from "../plan-files/files.ts";
import { parsePlanItem } from "../plan-files/plan-item.ts";
import type { StoredPlanFacts } from "../rows.ts";
import { keyToLatin1, type PlanChoice, toPlanChoice } from "../selection/selection.ts";
import { isLockOnEitherSide } from "./plan.ts";
import { readSelectedSnapshotData } from "./plan-archive.ts";
import { readSelectedLiveKeys } from "./plan-live.ts";
import { describeLeftOutLocks } from "./plan-notes.ts";

type Deps = {
  files: PartialRestoreFiles;
  id: string;
  reading: PlanConnection;
  archive: () => Promise<StoredArchive>;
};

/** These notes say that the values of locks are restored. */
const olderLockNote = /^[\d,]+ keys? [a-z ]*\blocked\b/;
const linksNote =
  "An older version created this plan, so it doesn't link policies and roles to their tokens. To do that, restore the same records again.";

/**
 * Takes the locks out of a plan of an older version, before it is applied. Check-and-set doesn't protect a lock that was
 * already held at the time of the plan, and only the archive knows those of the snapshot.
 * @throws AppError if the archive or the keys can't be read.
 */
export async function upgradePlanOfOlderVersion(
  deps: Deps,
  selections: readonly PartialRestoreSelection[],
  facts: StoredPlanFacts,
) {
  const { files, id } = deps;
  const choice = toPlanChoice(selections);
  const isLeftOut = choice.prefixes.length === 0 ? () => false : await buildLeftOutLockTest(deps, choice);
  const counts = { ...facts.counts };
  const remainingLines: string[] = [];
  const lockLabels: string[] = [];
  for await (const { text } of files.readLines(id, "items")) {
    const { kind, id: keyId, label, action } = parsePlanItem(text);
    if (kind === "kv" && isLeftOut(keyToLatin1(Buffer.from(keyId, "base64url")))) {
      counts[action] -= 1;
      lockLabels.push(label);
    } else remainingLines.push(text);
  }
  if (lockLabels.length > 0) await files.replaceItems(id, remainingLines);
  const notes =
    lockLabels.length === 0
      ? facts.notes
      : [describeLeftOutLocks(lockLabels), ...facts.notes.filter((note) => !olderLockNote.test(note))];
  return { ...facts, counts, notes: choice.hasAcls ? [linksNote, ...notes] : notes };
}

async function buildLeftOutLockTest(
  { archive, reading }: Deps,
  choice: PlanChoice,
): Promise<(name: string) => boolean> {
  const discardingSink: PlanValueSink = {
    add: () => [0, 0],
    isFull: () => false,
    flush: async () => undefined,
  };
  const wanted = await readSelectedSnapshotData(await archive(), choice, discardingSink, reading.signal);
  const live = await readSelectedLiveKeys(reading, choice, wanted, discardingSink);
  return (name) => isLockOnEitherSide(name, wanted, live) && !choice.isNamed(name);
}
