import {
  isLargeLoss,
  isNoticeOrSmaller,
  isSecondLookDue,
  judgeSecondLook,
  lossKeptMs,
  type TrackedLoss,
} from "../losses/loss.ts";
import { countMissingItems, findStillMissing } from "../losses/missing.ts";
import { applyLossEvent, isLossBack, isLossOpen } from "../losses/state.ts";
import { type AddLossesDeps, detectAndMergeNewLosses } from "./add-losses.ts";
import type { Observation } from "./observation.ts";
import { hasOwnRemovals } from "./own-writes.ts";
import { addRecreatedKeys } from "./recreated-keys.ts";
import { findLossesRestoredUnseen } from "./unseen-losses.ts";
import { updateTrackedLoss } from "./update-loss.ts";

/** Updates the stored losses of a datacenter by one observation. @returns the open ones */
export async function updateLossesFromObservation(
  observation: Observation,
  deps: AddLossesDeps,
): Promise<TrackedLoss[]> {
  const { store } = deps;
  const { snapshot } = observation;
  const storedLosses = await store.listTracked(observation, findOldestEndToTrack(observation));
  const updatedLosses = [...storedLosses];
  for (const [at, loss] of storedLosses.entries())
    updatedLosses[at] = await updateTrackedLoss(loss, updatedLosses.toSpliced(at, 1), observation, store);
  // The usual counts depend on which losses have ended.
  await store.save(storedLosses, updatedLosses);

  const knownLosses = updatedLosses.filter((loss) => !isLossBack(loss));
  const additions = await detectAndMergeNewLosses(observation, knownLosses, storedLosses, deps);
  const trackedLosses = [...additions.losses, ...updatedLosses.filter(isLossBack)];
  const unseenLosses = await findLossesRestoredUnseen(observation, trackedLosses, store);
  const completeLosses = await addRecreatedKeys([...unseenLosses, ...trackedLosses], observation, store);
  const losses = await Promise.all(
    completeLosses.map((loss) =>
      isLossBack(loss)
        ? loss
        : recordFirstLackingSnapshot(confirmAtSecondLook(loss, observation), observation),
    ),
  );
  await store.save(updatedLosses, losses);

  const openLosses = losses.filter(isLossOpen);
  if (snapshot === null) return openLosses;
  await store.linkSummaryToLargeLoss(snapshot.id, openLosses.find(isLargeLoss)?.id ?? additions.restoreId);
  const isWipe = losses.some((loss) => isLargeLoss(loss) && loss.missingInId === snapshot.id);
  await store.ages.saveRecordAges(observation, snapshot, isWipe ? {} : additions.lesson);
  return openLosses;
}

/** Unless Snapkeep has removed something, a deletion check can only reopen a loss that ended after its base. */
function findOldestEndToTrack(observation: Observation): Date {
  const { snapshot, base, at } = observation;
  const isOrdinaryCheck = snapshot === null && !hasOwnRemovals(observation);
  return isOrdinaryCheck && base !== null ? base.takenAt : new Date(at.getTime() - lossKeptMs);
}

/** The second look at a warning or a critical loss has to be a snapshot, because only that shows tokens and values. */
function confirmAtSecondLook(loss: TrackedLoss, observation: Observation): TrackedLoss {
  const canConfirm = observation.snapshot !== null || isNoticeOrSmaller(loss.currentLevel);
  return canConfirm && isSecondLookDue(observation.at, loss.startedAt)
    ? applyLossEvent(loss, judgeSecondLook(loss), observation)
    : loss;
}

/** Stores the first snapshot without the records. An ended loss then drops them, because no later comparison reports them. */
async function recordFirstLackingSnapshot(loss: TrackedLoss, observation: Observation): Promise<TrackedLoss> {
  const { snapshot, at, seenAt } = observation;
  if (snapshot === null || loss.missingInId !== null) return loss;
  // The deletion check can see a loss during a snapshot, which may be from before or after the deletion.
  if (seenAt < loss.seenAt && !(await lacksAllRecords(loss, observation))) return loss;
  return {
    ...loss,
    missingInId: snapshot.id,
    missingInAt: at,
    missing: isLossOpen(loss) ? loss.missing : null,
  };
}

async function lacksAllRecords({ missing }: TrackedLoss, { inventory }: Observation): Promise<boolean> {
  if (missing === null) return false;
  const absentCount = countMissingItems((await findStillMissing(missing, inventory)).seen);
  return absentCount > 0 && absentCount === countMissingItems(missing);
}
