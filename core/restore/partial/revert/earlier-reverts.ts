// Two deploys overlap, so the second one's snapshot has the first one's bad values. The first deploy is rolled back, and a
// rollback of the second one would then write those values again. That also holds for a key that the second deploy had
// overwritten, and the second deploy can have written a bad value again itself. So what counts is whether the two snapshots
// differ in a key, and not what either revert finds there.
import { doFoldersOverlap, isInFolders } from "#core/kernel/consul/key-folders.ts";
import { nullIfNotFound } from "#core/kernel/errors.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import type { PlanWarning } from "../contract.ts";
import { listRevertedFolders, listWhollyRevertedFolders } from "../names.ts";
import type { PartialRestoreFiles } from "../plan-files/files.ts";
import { needsWrite, parsePlanItem } from "../plan-files/plan-item.ts";
import { formatQuotedNames } from "../planning/plan-notes.ts";
import { parseSelections, parseStoredPlanFacts, type StoredPlanFacts, toFactsJson } from "../rows.ts";
import { formatLatin1KeyLabel, keyToLatin1, textToLatin1 } from "../selection/selection.ts";
import type { PartialRestoreRecord, PartialRestoreStore } from "../store.ts";
import { type RevertManifest, readManifest } from "./manifest.ts";

type Deps = { store: Pick<PartialRestoreStore, "listEndedInEffect">; files: PartialRestoreFiles };
type Conflict = { earlier: PartialRestoreRecord; names: string[] };

const readSnapshotTimeMs = (plan: PartialRestoreRecord): number =>
  Date.parse(parseStoredPlanFacts(plan).snapshotTakenAt ?? "");
const readFolders = (plan: PartialRestoreRecord): string[] => listRevertedFolders(parseSelections(plan));

/** The reverts in or around its folders that went back past the plan's snapshot, the farthest first. */
async function listEarlierReverts({ store }: Deps, plan: PartialRestoreRecord) {
  const takenAtMs = readSnapshotTimeMs(plan);
  function isAroundSnapshot(other: PartialRestoreRecord): boolean {
    if (!doFoldersOverlap(readFolders(other), readFolders(plan))) return false;
    const endedAtMs = parseStoredPlanFacts(other).revert?.endedAtMs ?? other.appliedAt?.getTime() ?? 0;
    return readSnapshotTimeMs(other) < takenAtMs && takenAtMs <= endedAtMs;
  }
  // One that began before the snapshot may still have been writing.
  const others = await store.listEndedInEffect(plan, new Date(takenAtMs - dayMs));
  return others.filter(isAroundSnapshot).sort((a, b) => readSnapshotTimeMs(a) - readSnapshotTimeMs(b));
}

async function readWrittenNames(files: PartialRestoreFiles, id: string): Promise<string[]> {
  const names: string[] = [];
  for await (const { text } of files.readLines(id, "items")) {
    const item = parsePlanItem(text);
    if (needsWrite(item)) names.push(keyToLatin1(Buffer.from(item.id, "base64url")));
  }
  return names;
}

function listDifferingNames(earlier: RevertManifest, later: RevertManifest): string[] {
  return [...new Set([...later.versions.keys(), ...earlier.versions.keys()])].filter((name) => {
    const versions = [earlier.findVersion(name), later.findVersion(name)];
    return !versions.includes(null) && versions[0] !== versions[1];
  });
}

async function* findConflicts(deps: Deps, plan: PartialRestoreRecord): AsyncGenerator<Conflict> {
  const earlierReverts = await listEarlierReverts(deps, plan);
  if (earlierReverts.length === 0) return;
  const manifest = await readManifest(deps.files, plan);
  for (const earlier of earlierReverts) {
    const earlierManifest = await readManifest(deps.files, earlier).catch(nullIfNotFound);
    const prefixes = readFolders(earlier).map(textToLatin1);
    // Once its values have expired, it may have undone any write in its folder.
    const names =
      earlierManifest === null
        ? (await readWrittenNames(deps.files, plan.id)).filter((name) => isInFolders(name, prefixes))
        : listDifferingNames(earlierManifest, manifest);
    if (names.length > 0) yield { earlier, names };
  }
}

/** Otherwise, going back to its snapshot would revert keys that nobody wanted to go back that far. */
function coversPlan(earlier: PartialRestoreRecord, plan: PartialRestoreRecord): boolean {
  const earlierFolders = listWhollyRevertedFolders(parseSelections(earlier));
  return earlierFolders.length === 0
    ? earlier.selectionJson === plan.selectionJson
    : readFolders(plan).every((folder) => isInFolders(folder, earlierFolders));
}

/**
 * Checks whether a revert would bring back what an earlier revert undid.
 * @returns the facts, with a refusal and its warning if it would. Those of other plans stay as they are.
 */
export async function checkEarlierReverts(
  deps: Deps,
  row: PartialRestoreRecord,
  facts: StoredPlanFacts,
): Promise<StoredPlanFacts> {
  if (facts.revert === null) return facts;
  const plan = { ...row, countsJson: toFactsJson(facts) };
  const conflicts = await Array.fromAsync(findConflicts(deps, plan));
  const covering = conflicts.find(({ earlier }) => coversPlan(earlier, plan));
  const conflict = covering ?? conflicts[0];
  if (conflict === undefined) return facts;
  const { snapshotId } = conflict.earlier;
  const warning: PlanWarning = {
    name: "reverted",
    title: "This snapshot has changes that were already reverted",
    detail: `An earlier revert went back to ${snapshotId}, after ${plan.snapshotId} was taken. This plan can bring back what it reverted in ${formatQuotedNames(conflict.names.map(formatLatin1KeyLabel))}.`,
    todo: covering === undefined ? "Revert only the other keys instead." : `Revert to ${snapshotId} instead.`,
    accept: "I want to bring the reverted changes back",
  };
  const refusal = {
    text: `${warning.detail} ${warning.todo}`,
    earlierSnapshotId: covering === undefined ? null : snapshotId,
  };
  return { ...facts, warnings: [...facts.warnings, warning], revert: { ...facts.revert, refusal } };
}
