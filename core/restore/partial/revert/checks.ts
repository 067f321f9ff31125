import { parseVaultStoragePath, vaultMarks } from "#core/engine/archive/index.ts";
import type { Origin } from "#core/inspect/origin/contract.ts";
import { createPublicError } from "#core/kernel/errors.ts";
import { hasNoReplacementCharacter } from "../keys/keys.ts";
import { createHiddenKeysError, createInvalidNameError } from "../keys/list-keys.ts";
import { type PlanConnection, readLiveKeys } from "../keys/read-keys.ts";
import type { SelectedSnapshotData } from "../planning/plan-archive.ts";
import type { LiveKeys } from "../planning/plan-live.ts";
import { latin1ToKey, type RevertChoice } from "../selection/selection.ts";

type RevertFacts = { revert: RevertChoice; origin: Origin; wanted: SelectedSnapshotData; live: LiveKeys };

const refuse = (text: string) => createPublicError("conflict", text);

/**
 * A pipeline reads no warnings, so a revert refuses what another plan would warn about or leave out.
 * @throws AppError with the reason.
 */
export async function assertRevertIsSafe(reading: PlanConnection, facts: RevertFacts): Promise<void> {
  const { revert, origin, wanted, live } = facts;
  if (origin.kind !== "same") throw refuse("This snapshot isn't known to be from this datacenter.");
  if (!revert.isEmptyAllowed && wanted.keys.values().every(({ isLock }) => isLock))
    throw refuse(
      "This snapshot has no keys in this folder, and wasn't taken for it, so a revert would only delete. Check the name. Before a first deploy, use take --folder.",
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
  { revert: { folder }, wanted, live }: RevertFacts,
): Promise<boolean> {
  const names = [...wanted.keys.keys(), ...live.additions.keys()];
  if (names.some((name) => parseVaultStoragePath(name) !== null)) return true;
  if (wanted.vaults.some((path) => folder.startsWith(path))) return true;
  const parents = ["", ...[...folder.matchAll(/\//g)].map(({ index }) => folder.slice(0, index + 1))];
  const marks = parents.flatMap((parent) => vaultMarks.map((mark) => Buffer.from(parent + mark)));
  return (await readLiveKeys(reading, marks)).some((mark) => typeof mark === "object");
}
