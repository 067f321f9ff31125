import type { ListedArchive } from "#core/backup/snapshots/index.ts";
import type { OriginContext } from "#core/inspect/origin/index.ts";
import { warnedNamesMax } from "../contract.ts";
import type { PlanConnection } from "../keys/read-keys.ts";
import type { PlanValueSink } from "../plan-files/files.ts";
import { readSelectedSnapshotData, type SelectedSnapshotData } from "../planning/plan-archive.ts";
import type { LiveKeys } from "../planning/plan-live.ts";
import { describeLeftOutKeys } from "../planning/plan-notes.ts";
import type { StoredPlanFacts } from "../rows.ts";
import {
  formatLatin1KeyLabel,
  latin1ToKey,
  type PlanChoice,
  type RevertChoice,
  toKindAndIdentity,
} from "../selection/selection.ts";
import { assertRevertIsSafe, findSkippedFolders } from "./checks.ts";
import { assertNoKeyIsHidden } from "./hidden-keys.ts";
import { saveManifest } from "./manifest.ts";
import { findRevertScope, type RevertScope } from "./scope.ts";

export type RevertPlanDeps = {
  reading: PlanConnection;
  route: OriginContext;
  snapshotVersion: string | null;
  findStoredArchive: (snapshotId: string) => Promise<ListedArchive>;
  fingerprintKey: string;
};
type PlanSources = { choice: PlanChoice; wanted: SelectedSnapshotData; live: LiveKeys };
/** What a plan is made from. `heldLabels` names the keys that differ, but can't be written. */
export type NarrowedSources = PlanSources & { revert: StoredPlanFacts["revert"]; heldLabels: string[] };

async function readLaterKeys(deps: RevertPlanDeps, choice: PlanChoice, snapshotId: string) {
  const archive = await deps.findStoredArchive(snapshotId);
  return (await readSelectedSnapshotData({ ...deps, archive }, choice, deps.reading.signal)).keys;
}

const toFirstLabels = (names: readonly string[]): string[] =>
  names.slice(0, warnedNamesMax).map(formatLatin1KeyLabel);

function describeUnrevertedKeys({ held, locks, rewritten }: RevertScope): string[] {
  const reasons: [string[], string][] = [
    [held, `because a session holds ${held.length === 1 ? "it" : "them"}`],
    [rewritten, `because ${rewritten.length === 1 ? "it was" : "they were"} written again after this change`],
    [locks, "because locks and semaphores are neither reverted nor compared"],
  ];
  return reasons
    .filter(([names]) => names.length > 0)
    .map(([names, reason]) => describeLeftOutKeys(names.map(formatLatin1KeyLabel), reason));
}

/** Leaves the keys that are to be reverted. None of them counts as a lock any more. */
function keepRevertedKeys({ choice, wanted, live }: PlanSources, scope: RevertScope): PlanSources {
  const revertedNames = new Set(scope.reverted);
  const isReverted = ([name]: [string, unknown]): boolean => revertedNames.has(name);
  const additions = [...live.additions].filter(isReverted);
  const matches = [...live.matches].filter(isReverted);
  return {
    choice: {
      ...choice,
      notes: describeUnrevertedKeys(scope),
      deletions: { keys: additions.map(([name]) => latin1ToKey(name)), configEntries: [] },
      // A key is read again for its deletion, and may have been written again by then.
      listedIndexes: new Map(
        (choice.revert?.change === undefined ? [] : additions).map(([name, { index }]) => [
          toKindAndIdentity("kv", latin1ToKey(name).toString("base64url")),
          index,
        ]),
      ),
    },
    wanted: {
      ...wanted,
      keys: new Map([...wanted.keys].filter(isReverted)),
      absent: { ...wanted.absent, prefixes: new Set() },
    },
    live: { ...live, matches: new Map(matches.map(([name, match]) => [name, { ...match, isLock: false }])) },
  };
}

/**
 * Checks the whole folder, narrows it to what the revert writes, and saves its manifest.
 * @throws AppError if the revert is refused.
 */
export async function prepareRevert(
  deps: RevertPlanDeps,
  revert: RevertChoice,
  sources: PlanSources,
  plan: PlanValueSink,
): Promise<NarrowedSources> {
  const { choice, wanted, live } = sources;
  await assertRevertIsSafe(deps.reading, { revert, origin: deps.route.origin, wanted, live });
  for (const folder of revert.folders) await assertNoKeyIsHidden(deps.reading, folder, deps.snapshotVersion);
  const skippedFolders = findSkippedFolders({ revert, wanted, live });
  const folders = revert.folders.filter((folder) => !skippedFolders.includes(folder));
  const later = revert.change === undefined ? null : await readLaterKeys(deps, choice, revert.change);
  const scope = findRevertScope({ ...revert, folders }, { wanted, live, later });
  return {
    ...keepRevertedKeys(sources, scope),
    heldLabels: scope.held.map(formatLatin1KeyLabel),
    revert: {
      manifestAt: await saveManifest(scope, wanted.keys, plan),
      locks: scope.locks.length,
      lockNames: toFirstLabels(scope.locks),
      leftOut: { count: scope.rewritten.length, names: toFirstLabels(scope.rewritten) },
      consulVersion: deps.snapshotVersion,
      refusal: null,
      restoredSince: null,
      skippedFolders,
      isAtomic: true,
    },
  };
}
