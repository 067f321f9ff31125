// A snapshot has a bad value, for example from an overlapping deploy. A revert or a restore then goes back past that snapshot,
// and a revert to it would write the value again. A deploy can also have written it again itself. So what counts is whether
// the two snapshots differ in a key, and not what the revert finds there.
import type { ListedArchive } from "#core/backup/snapshots/index.ts";
import { origin } from "#core/inspect/origin/contract.ts";
import { doFoldersOverlap, isInFolders } from "#core/kernel/consul/key-folders.ts";
import { nullIfExpected, nullIfNotFound } from "#core/kernel/errors.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import { formatUtcMinute, toUtcDayKey } from "#core/kernel/text/time-text.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import type { PlanWarning } from "../contract.ts";
import type { FullRestoreQueries } from "../guard.ts";
import { differingNamesMax, listRevertedFolders } from "../names.ts";
import type { PartialRestoreFiles } from "../plan-files/files.ts";
import { needsWrite } from "../plan-files/plan-item.ts";
import { formatQuotedNames } from "../planning/plan-notes.ts";
import { parseSelections, parseStoredPlanFacts, type StoredPlanFacts, toFactsJson } from "../rows.ts";
import { formatLatin1KeyLabel, keyToLatin1 } from "../selection/selection.ts";
import type { PartialRestoreRecord, PartialRestoreStore } from "../store.ts";
import {
  listComparedFolders,
  type RevertManifest,
  readArchivedManifest,
  readManifest,
  readWrittenManifest,
  toUnknownManifest,
  unknownVersion,
} from "./manifest.ts";

type Deps = {
  store: Pick<PartialRestoreStore, "listEndedInEffect" | "listFullRestores">;
  restoreStore: Pick<FullRestoreQueries, "filterRolledBackIds">;
  snapshots: { findStoredArchive: (snapshotId: string) => Promise<ListedArchive> };
  files: PartialRestoreFiles;
  fingerprintKey: string;
};
/** A restore that may have gone back past the snapshot of a plan. */
type LaterRestore = {
  kind: "revert" | "partial restore" | "full restore";
  startedAtMs: number | undefined;
  endedAtMs: number;
  /** The time of its snapshot. 0: that is unknown, or the snapshot is from elsewhere. */
  sourceMs: number;
  /** Its snapshot, if it is a revert of all that the plan has. */
  coveringSnapshotId: string | null;
  readManifest: () => Promise<RevertManifest>;
};

const storedOrigin = defineStoredJson("the origin of a restored snapshot", origin.pick({ kind: true }));

const readFolders = (plan: PartialRestoreRecord): string[] => listRevertedFolders(parseSelections(plan));

/** Otherwise, going back to its snapshot would revert keys that nobody wanted to go back that far. */
function coversPlan(earlier: PartialRestoreRecord, plan: PartialRestoreRecord): boolean {
  const earlierFolders = listComparedFolders(earlier);
  return (
    earlier.selectionJson === plan.selectionJson ||
    readFolders(plan).every((folder) => isInFolders(folder, earlierFolders))
  );
}

/** Where a partial restore may have written, if its files are on another host or weren't in a backup. */
const listReachablePrefixes = (restore: PartialRestoreRecord, folders: readonly string[]): string[] =>
  parseSelections(restore).flatMap((selection) => ("prefix" in selection ? selection.prefix : folders));

async function listPartialRestores(
  { store, files }: Deps,
  plan: PartialRestoreRecord,
  since: Date,
): Promise<LaterRestore[]> {
  const folders = readFolders(plan);
  const others = (await store.listEndedInEffect(plan, since)).filter(
    (other) => readFolders(other).length === 0 || doFoldersOverlap(readFolders(other), folders),
  );
  return others.map((other) => {
    const facts = parseStoredPlanFacts(other);
    const isRevert = readFolders(other).length > 0;
    return {
      kind: isRevert ? "revert" : "partial restore",
      startedAtMs: other.appliedAt?.getTime(),
      endedAtMs: facts.endedAtMs ?? facts.revert?.endedAtMs ?? other.appliedAt?.getTime() ?? 0,
      sourceMs: facts.origin?.kind === "same" ? Date.parse(facts.snapshotTakenAt ?? "") || 0 : 0,
      coveringSnapshotId: coversPlan(other, plan) ? other.snapshotId : null,
      readManifest: async () =>
        isRevert
          ? ((await readManifest(files, other).catch(nullIfNotFound)) ??
            toUnknownManifest(readFolders(other)))
          : (await files.exists(other.id, "items")) || facts.keys?.written === 0
            ? readWrittenManifest(files, other.id, folders)
            : toUnknownManifest(listReachablePrefixes(other, folders)),
    };
  });
}

async function listFullRestores(
  { store, restoreStore, snapshots, fingerprintKey }: Deps,
  plan: PartialRestoreRecord,
  since: Date,
  signal: AbortSignal,
): Promise<LaterRestore[]> {
  const folders = readFolders(plan);
  const restores = await store.listFullRestores(plan, since);
  const rolledBackIds = await restoreStore.filterRolledBackIds(restores.map(({ id }) => id));
  const readSource = async (snapshotId: string) =>
    readArchivedManifest(
      { archive: await snapshots.findStoredArchive(snapshotId), fingerprintKey },
      folders,
      signal,
    );
  return restores
    .filter(({ id }) => !rolledBackIds.has(id))
    .map(({ snapshotId, snapshotTakenAt, originJson, firstByteSentAt, finishedAt }) => ({
      kind: "full restore",
      startedAtMs: firstByteSentAt?.getTime(),
      endedAtMs: finishedAt?.getTime() ?? Number.POSITIVE_INFINITY,
      sourceMs:
        storedOrigin.readOr(originJson, null)?.kind === "same" ? (snapshotTakenAt?.getTime() ?? 0) : 0,
      coveringSnapshotId: null,
      readManifest: async () =>
        (await readSource(snapshotId).catch(nullIfExpected)) ?? toUnknownManifest(folders),
    }));
}

async function readPlannedNames(files: PartialRestoreFiles, id: string): Promise<Set<string>> {
  const names = new Set<string>();
  for await (const item of files.readItems(id)) {
    if (needsWrite(item)) names.add(keyToLatin1(Buffer.from(item.id, "base64url")));
  }
  return names;
}

/** If it is unknown what the restore has put there, any write can undo it. */
function listDifferingNames(
  restored: RevertManifest,
  wanted: RevertManifest,
  plannedNames: Set<string>,
): string[] {
  return [...new Set([...wanted.versions.keys(), ...restored.versions.keys()])].filter((name) => {
    const version = restored.findVersion(name);
    const wantedVersion = wanted.findVersion(name);
    if (version === null || wantedVersion === null) return false;
    return version === unknownVersion ? plannedNames.has(name) : version !== wantedVersion;
  });
}

/** Each restore that has undone values of the plan's snapshot, the farthest first. */
async function findConflicts(deps: Deps, plan: PartialRestoreRecord, signal: AbortSignal) {
  const takenAtMs = Date.parse(parseStoredPlanFacts(plan).snapshotTakenAt ?? "");
  // One that began before the snapshot may still have been writing.
  const since = new Date(takenAtMs - dayMs);
  const restores = [
    ...(await listPartialRestores(deps, plan, since)),
    ...(await listFullRestores(deps, plan, since, signal)),
  ].filter(({ sourceMs, endedAtMs }) => sourceMs < takenAtMs && takenAtMs <= endedAtMs);
  const conflicts: (LaterRestore & { names: string[] })[] = [];
  if (restores.length === 0) return { conflicts, plannedNames: new Set<string>() };
  const manifest = await readManifest(deps.files, plan);
  const plannedNames = await readPlannedNames(deps.files, plan.id);
  for (const restore of restores.sort((a, b) => a.sourceMs - b.sourceMs)) {
    const names = listDifferingNames(await restore.readManifest(), manifest, plannedNames);
    if (names.length > 0) conflicts.push({ ...restore, names: names.sort() });
  }
  return { conflicts, plannedNames };
}

const describeConflict = ({ kind, startedAtMs, names }: LaterRestore & { names: string[] }): string =>
  `A ${kind} at ${toUtcDayKey(startedAtMs)} ${formatUtcMinute(startedAtMs)} UTC undid what this snapshot has in ${formatQuotedNames(names.map(formatLatin1KeyLabel))}.`;

/**
 * Checks whether a revert would bring back what a later restore undid.
 * @returns `names`: the keys to leave alone. `facts` name them, and have a refusal if a revert covers the whole plan.
 */
export async function checkLaterRestores(
  deps: Deps,
  row: PartialRestoreRecord,
  facts: StoredPlanFacts,
  signal: AbortSignal,
): Promise<{ facts: StoredPlanFacts; names: ReadonlySet<string> }> {
  if (facts.revert === null) return { facts, names: new Set() };
  const plan = { ...row, countsJson: toFactsJson(facts) };
  const { conflicts, plannedNames } = await findConflicts(deps, plan, signal);
  const names = new Set(conflicts.flatMap((conflict) => conflict.names).sort());
  if (names.size === 0)
    return { facts: { ...facts, revert: { ...facts.revert, restoredSince: null } }, names };
  const text = [...new Set(conflicts.map(describeConflict))].join(" ");
  const writtenNames = names.intersection(plannedNames);
  const restoredSince = {
    text,
    writeCount: writtenNames.size,
    names: [...writtenNames].sort().slice(0, differingNamesMax).map(formatLatin1KeyLabel),
  };
  const earlierSnapshotId = conflicts.map(({ coveringSnapshotId }) => coveringSnapshotId).find(Boolean);
  if (!earlierSnapshotId) {
    const note = `${text} The plan leaves these keys alone, unless it is applied with "reverted" accepted.`;
    const notes = [...new Set([...facts.notes, note])];
    return { facts: { ...facts, notes, revert: { ...facts.revert, restoredSince } }, names };
  }
  const warning: PlanWarning = {
    name: "reverted",
    title: "This snapshot has changes that were already reverted",
    detail: text,
    todo: `Revert to ${earlierSnapshotId} instead.`,
    accept: "I want to bring the reverted changes back",
  };
  const revert = {
    ...facts.revert,
    restoredSince,
    refusal: { text: `${text} ${warning.todo}`, earlierSnapshotId },
  };
  return { facts: { ...facts, warnings: [...facts.warnings, warning], revert }, names };
}
