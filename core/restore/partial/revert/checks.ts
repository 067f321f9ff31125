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
  const { revert, origin, wanted, live } = facts;
  if (origin.kind !== "same") throw refuse("This snapshot isn't known to be from this datacenter.");
  const emptyFolder = revert.foldersNeedingKeys.find((folder) => {
    const prefix = textToLatin1(folder);
    return !wanted.keys.entries().some(([name, { isLock }]) => !isLock && name.startsWith(prefix));
  });
  if (emptyFolder !== undefined)
    throw refuse(
      `This snapshot has no keys in ${revert.folders.length === 1 ? "this folder" : emptyFolder}, and wasn't taken for it, so a revert would only delete. Check the name. Before a first deploy, use take --folder.`,
    );
  for (const name of wanted.keys.keys())
    if (!hasNoReplacementCharacter(latin1ToKey(name).toString())) throw createInvalidNameError();
  if (live.hidden.size > 0) throw createHiddenKeysError();
  if (await isOverlappingVaultStorage(reading, facts))
    throw refuse(
      "This folder contains Vault's storage or is a part of it. A revert could destroy Vault's data.",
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
