import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import { isTakenAfterRestore, isTakenByLossCheck } from "#core/backup/snapshots/names.ts";
import type { LossService, StoredLoss } from "#core/inspect/changes/index.ts";
import { type Datacenter, toScopeKey } from "#core/kernel/operations/scope.ts";

export type LastGoodDeps = {
  snapshots: Pick<SnapshotService, "findLatestGood">;
  losses: Pick<LossService, "listUrgent">;
};
type GoodSnapshot = {
  id: string;
  takenAt: string;
  archiveBytes: number | null;
  source: string;
  byName: string;
};
type LossSpan = Pick<StoredLoss, "startedAt" | "endedAt" | "originalParts">;

const isUnrequested = (snapshot: GoodSnapshot): boolean =>
  isTakenByLossCheck(snapshot) || isTakenAfterRestore(snapshot);

const filterLossesOpenAtSnapshot = (losses: readonly LossSpan[], { takenAt }: GoodSnapshot): LossSpan[] =>
  losses.filter(
    ({ startedAt, endedAt }) =>
      startedAt <= new Date(takenAt) && (endedAt === null || endedAt > new Date(takenAt)),
  );

/**
 * Chooses the `lastGood` of the API, which `latest` means in commands. Snapkeep takes a snapshot before it sends a loss,
 * so without this rule, a runbook that starts at the alert would always get the damaged data. It also takes one after
 * a partial restore, and the runbook may still have a second folder to restore.
 *
 * Such a snapshot gives way to an earlier one, back to the last that a schedule or a user took. But it stays if the
 * earlier one lacks more: at 02:00 the schedule saves a wipe, at 02:10 a user restores most of it, and Snapkeep's
 * snapshot of 02:11 is the better one.
 * @param losses those that channels get, without the ones that were marked as intended
 * @param findPrevious finds the previous good snapshot
 */
export async function chooseLastGoodSnapshot(
  latest: GoodSnapshot,
  losses: readonly LossSpan[],
  findPrevious: (snapshot: GoodSnapshot) => Promise<GoodSnapshot | undefined>,
): Promise<GoodSnapshot> {
  let chosen = latest;
  for (let candidate = latest; isUnrequested(candidate);) {
    const lacking = filterLossesOpenAtSnapshot(losses, chosen);
    const earlier = lacking.length === 0 ? undefined : await findPrevious(candidate);
    if (earlier === undefined) break;
    // A loss has `originalParts` once some of its records are back.
    const lacksMore = filterLossesOpenAtSnapshot(losses, earlier).some(
      (loss) => !lacking.includes(loss) || loss.originalParts !== null,
    );
    if (!lacksMore) chosen = earlier;
    candidate = earlier;
  }
  return chosen;
}

/** Applies `chooseLastGoodSnapshot` to a datacenter. It only needs queries if Snapkeep took the latest snapshot on its own. */
export async function findLastGoodSnapshot(
  { snapshots, losses }: LastGoodDeps,
  dc: Datacenter,
  latest: GoodSnapshot,
): Promise<GoodSnapshot> {
  if (!isUnrequested(latest)) return latest;
  return chooseLastGoodSnapshot(latest, await losses.listUrgent(dc), async ({ takenAt }) =>
    (await snapshots.findLatestGood([dc], new Date(Date.parse(takenAt) - 1))).get(toScopeKey(dc)),
  );
}
