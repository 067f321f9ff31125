import { streamLiveKeys } from "../keys/list-keys.ts";
import { isLock } from "../keys/locks.ts";
import type { PlanConnection } from "../keys/read-keys.ts";
import { describeDifferingKeys, differingNamesMax, listWhollyRevertedFolders } from "../names.ts";
import { toUnrestoredItems } from "../outcome/missing.ts";
import type { PartialRestoreOutcome } from "../outcome/outcome.ts";
import { hashPlanValue } from "../planning/plan-archive.ts";
import type { StoredPlanFacts } from "../rows.ts";
import { formatLatin1KeyLabel, textToLatin1 } from "../selection/selection.ts";
import { absentVersion, formatKeyVersion, type RevertManifest } from "./manifest.ts";

type Ended = { outcome: PartialRestoreOutcome; facts: StoredPlanFacts };

/**
 * Lists the folders again, and compares their names, values and flags with those of the snapshot. An added lock doesn't count.
 * @returns the names of the keys that differ.
 */
export async function findFolderDifferences(
  reading: PlanConnection,
  folders: readonly string[],
  manifest: RevertManifest,
): Promise<string[]> {
  const differingNames: string[] = [];
  const listedNames = new Set<string>();
  for (const prefix of folders.map(textToLatin1))
    for await (const { name, live } of streamLiveKeys(reading, prefix, { needsAllKeys: true })) {
      listedNames.add(name);
      const version = manifest.findVersion(name);
      if (version === null || (version === absentVersion && isLock(live))) continue;
      if (version !== formatKeyVersion(hashPlanValue(live.value), live.flags)) differingNames.push(name);
    }
  for (const [name, version] of manifest.versions)
    if (version !== null && version !== absentVersion && !listedNames.has(name)) differingNames.push(name);
  return differingNames.sort();
}

/** A sentence for each result. A revert of some keys says nothing about the others. */
export function describeComparison(selections: readonly object[]) {
  const folderCount = listWhollyRevertedFolders(selections).length;
  const isWhole = folderCount > 0;
  const subject = folderCount === 1 ? "folder matches" : isWhole ? "folders match" : "selected keys match";
  const match = `${subject} the snapshot.`;
  return {
    applied: isWhole ? `The ${match}` : `The ${match} The folder's other keys weren't compared.`,
    partial: `${folderCount === 1 ? "The folder differs" : isWhole ? "The folders differ" : "Selected keys differ"} from the snapshot.`,
    interrupted: `It is unknown whether the ${match}`,
  };
}

/** What a revert leaves alone although it was asked for. Such a revert never ends as a match. Empty if there is nothing. */
export function describeDoubts(revert: StoredPlanFacts["revert"]): string {
  const { restoredSince = null, skippedFolders = [] } = revert ?? {};
  const sentences = [
    restoredSince !== null && `${restoredSince.text} The revert leaves these keys alone.`,
    skippedFolders.length > 0 &&
      `The snapshot has no keys in ${skippedFolders.join(", ")}, so the revert does nothing there. Check the name.`,
  ];
  return sentences.filter(Boolean).join(" ");
}

/** The comparison decides the result of a revert, and not its writes, because others can write at the same time. */
export function applyComparison(
  { outcome, facts }: Ended,
  differingNames: readonly string[],
  selections: readonly object[],
): Ended {
  const labels = differingNames.map(formatLatin1KeyLabel);
  const differences = {
    ...toUnrestoredItems([["differs", labels]]),
    names: labels.slice(0, differingNamesMax),
  };
  const doubts = describeDoubts(facts.revert);
  if (differences.count === 0 && doubts === "")
    return {
      outcome: {
        state: "applied",
        text: `${outcome.text} ${describeComparison(selections).applied}`,
        audit: "ok",
      },
      facts: { ...facts, missing: differences },
    };
  const count = differences.count > 0 && `${describeDifferingKeys(differences.count)} from the snapshot.`;
  const hasWrites = outcome.state !== "applied" || facts.counts.applied + facts.counts.matched > 0;
  return {
    outcome: {
      state: "partial",
      text: [hasWrites ? outcome.text : "Nothing was written.", count, doubts].filter(Boolean).join(" "),
      audit: facts.counts.applied > 0 ? "ok" : "failed",
    },
    facts: { ...facts, missing: { ...differences, todos: [...differences.todos, ...facts.missing.todos] } },
  };
}

/** For a revert whose folder could not be listed after its writes. */
export const toUncomparedOutcome = (
  { text }: PartialRestoreOutcome,
  selections: readonly object[],
  cause: string,
): PartialRestoreOutcome => ({
  state: "interrupted",
  text: `${text} ${describeComparison(selections).interrupted} ${cause}`.trim(),
  audit: "unknown",
});
