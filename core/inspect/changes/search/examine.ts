import { type Followed, isLarge, isLater, isNotice } from "../losses/loss.ts";
import { type AddLossesDeps, addLosses } from "./add-losses.ts";
import { follow } from "./follow.ts";
import type { Observation } from "./observation.ts";

/** Updates the stored losses of a datacenter by one observation. @returns the open ones */
export async function examine(observation: Observation, deps: AddLossesDeps): Promise<Followed[]> {
  const { store } = deps;
  const { snapshot, restore, base } = observation;
  const storedLosses = await store.followed(
    observation,
    restore?.returnOf,
    restore ? base?.takenAt : undefined,
  );
  const updatedLosses: Followed[] = [];
  for (const loss of storedLosses) updatedLosses.push(await follow(loss, observation));
  // The usual counts depend on which losses have ended.
  await store.save(storedLosses, updatedLosses);

  const knownLosses = updatedLosses.filter(({ endedAt, markedBy }) => endedAt === null || markedBy !== null);
  const additions = await addLosses(observation, knownLosses, deps);
  const losses = additions.losses.map((loss) =>
    recordFirstLackingSnapshot(confirmAtSecondLook(loss, observation), observation),
  );
  await store.save(knownLosses, losses);

  const openLosses = losses.filter(({ endedAt }) => endedAt === null);
  if (snapshot === null) return openLosses;
  await store.noteShown(snapshot.id, openLosses.find(isLarge)?.id ?? additions.restoreId);
  const isWipe = losses.some((loss) => isLarge(loss) && loss.missingInId === snapshot.id);
  await store.ages.put(observation, snapshot, isWipe ? {} : additions.lesson);
  return openLosses;
}

/** The second look at a warning or a critical loss has to be a snapshot, because only that shows tokens. */
function confirmAtSecondLook(loss: Followed, { snapshot, at }: Observation): Followed {
  if (loss.isSeenTwice || loss.endedAt !== null || !isLater(at, loss.startedAt)) return loss;
  if (isNotice(loss.currentLevel)) return { ...loss, isSeenTwice: true };
  return snapshot === null ? loss : { ...loss, isSeenTwice: true, alertedAt: at };
}

/** Stores the first snapshot without the records. An ended loss then drops them, because no later comparison reports them. */
function recordFirstLackingSnapshot(loss: Followed, { snapshot, at, seenAt }: Observation): Followed {
  if (snapshot === null || loss.missingInId !== null || seenAt < loss.seenAt) return loss;
  return {
    ...loss,
    missingInId: snapshot.id,
    missingInAt: at,
    missing: loss.endedAt === null ? loss.missing : null,
  };
}
