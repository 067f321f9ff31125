import { parseVaultStoragePath, vaultMarks } from "#core/engine/archive/index.ts";
import type { Origin } from "#core/inspect/origin/contract.ts";
import { isInFolders, listEnclosingFolders } from "#core/kernel/consul/key-folders.ts";
import { createPublicError } from "#core/kernel/errors.ts";
import { hasNoReplacementCharacter } from "../keys/keys.ts";
import { createHiddenKeysError, createInvalidNameError } from "../keys/list-keys.ts";
import { type PlanConnection, readLiveKeys } from "../keys/read-keys.ts";
import type { SelectedSnapshotData } from "../planning/plan-archive.ts";
import type { LiveKeys } from "../planning/plan-live.ts";
import { latin1ToKey, type RevertChoice, textToLatin1 } from "../selection/selection.ts";

type RevertFacts = { revert: RevertChoice; origin: Origin; wanted: SelectedSnapshotData; live: LiveKeys };

const refuse = (text: string) => createPublicError("conflict", text);

/**
 * A pipeline reads no warnings, so a revert refuses what another plan would warn about or leave out.
 * @throws AppError with the reason.
 */
export async function assertRevertIsSafe(reading: PlanConnection, facts: RevertFacts): Promise<void> {
  const { origin, wanted, live } = facts;
  if (origin.kind !== "same") throw refuse("This snapshot isn't known to be from this datacenter.");
  for (const name of wanted.keys.keys())
    if (!hasNoReplacementCharacter(latin1ToKey(name).toString())) throw createInvalidNameError();
  if (live.hidden.size > 0) throw createHiddenKeysError();
  if (await isOverlappingVaultStorage(reading, facts))
    throw refuse(
      "This folder contains Vault's storage or is a part of it. A revert could destroy Vault's data.",
    );
}

/**
 * The folders that a revert leaves alone, because the snapshot has no keys there. A misspelled name would match, and a
 * folder that is newer than the snapshot would be emptied.
 * @throws AppError if that leaves none.
 */
export function findSkippedFolders({ revert, wanted, live }: Omit<RevertFacts, "origin">): string[] {
  const { folders, only, change, requestedFolders, repeatedFolders } = revert;
  if (only !== undefined || change !== undefined) return [];
  const hasKeyIn = (keys: ReadonlyMap<string, { isLock: boolean }>, folder: string): boolean => {
    const prefix = textToLatin1(folder);
    return keys.entries().some(([name, { isLock }]) => !isLock && name.startsWith(prefix));
  };
  const skippedFolders = folders.filter(
    (folder) =>
      !hasKeyIn(wanted.keys, folder) &&
      !repeatedFolders.includes(folder) &&
      !(isInFolders(folder, requestedFolders) && hasKeyIn(live.additions, folder)),
  );
  if (skippedFolders.length < folders.length) return skippedFolders;
  const names = folders.join(", ");
  if (!folders.some((folder) => hasKeyIn(live.additions, folder)))
    throw createPublicError(
      "not_found",
      `No such folder: neither the snapshot nor Consul has keys in ${names}. Check the name.`,
    );
  throw refuse(
    `This snapshot has no keys in ${names}, and wasn't taken for it, so a revert would only delete. Check the name. Before a first deploy, use take --folder.`,
  );
}

/** A Vault that was set up after the snapshot only shows in the live keys. */
async function isOverlappingVaultStorage(
  reading: PlanConnection,
  { revert: { folders }, wanted, live }: RevertFacts,
): Promise<boolean> {
  const names = [...wanted.keys.keys(), ...live.additions.keys()];
  if (names.some((name) => parseVaultStoragePath(name) !== null)) return true;
  if (folders.some((folder) => isInFolders(folder, wanted.vaults))) return true;
  const parents = ["", ...new Set(folders.flatMap(listEnclosingFolders))];
  const marks = parents.flatMap((parent) => vaultMarks.map((mark) => Buffer.from(parent + mark)));
  return (await readLiveKeys(reading, marks)).some((mark) => typeof mark === "object");
}
