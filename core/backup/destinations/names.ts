// Lists, without zod: the browser imports these.

import { hourMs } from "#core/kernel/time/durations.ts";

/** `gone`: it no longer exists. `unreadable`: it exists, but the destination keeps refusing to return it. */
export const badCopyStates = ["damaged", "gone", "unreadable"] as const;
/** `waiting`: it has yet to be written or read. `good`: the whole copy was read back with the archive's checksum. */
export const listedCopyStates = ["waiting", "copying", "good", ...badCopyStates] as const;
export type ListedCopyState = (typeof listedCopyStates)[number];
/** `expired`: deleted by Snapkeep, or about to be. Pages and the API never list such a copy. */
const copyStates = [...listedCopyStates, "expired"] as const;
export type CopyState = (typeof copyStates)[number];

/**
 * What is needed to restore Snapkeep's database from a destination after the loss of its host: the key of the recovery
 * kit, the value of SNAPKEEP_SECRET, or both. `key`: only this host has the key, so stored tokens would be lost.
 */
export const restoreNeeds = ["kit", "secret", "kit and secret", "key"] as const;

/**
 * Whether a destination that isn't for all clusters gets Snapkeep's database. `inherited`: it already has such
 * backups, and an administrator has yet to decide.
 */
export type DatabaseChoice = "chosen" | "refused" | "inherited";

type Scope = { clusterId: string | null; datacenter: string | null };
export const isForAllClusters = ({ clusterId, datacenter }: Scope): boolean =>
  clusterId === null && datacenter === null;
/** The database has data of all clusters, so a destination for a part of them only gets it by an administrator's choice. */
export const isDatabaseRecipient = (
  destination: Scope & { databaseChoice: DatabaseChoice | null },
): boolean =>
  isForAllClusters(destination) ||
  destination.databaseChoice === "chosen" ||
  destination.databaseChoice === "inherited";

/**
 * Why a destination gets Snapkeep's database: it is for all clusters (`automatic`), or see `DatabaseChoice`. `left`: it
 * no longer gets it, but still has backups.
 */
export const databaseUses = ["automatic", "chosen", "inherited", "left", "none"] as const;
export type DatabaseUse = (typeof databaseUses)[number];

/**
 * `none`: someone has decided against encryption. Without a decision, a new destination gets nothing (`awaited`), and one
 * that already got copies still does (`undecided`).
 */
export const encryptionStates = ["encrypted", "none", "awaited", "undecided"] as const;
export type EncryptionState = (typeof encryptionStates)[number];

export const awaitsEncryption = ({ encryptionChoice }: { encryptionChoice: string | null }): boolean =>
  encryptionChoice === "awaited";

/** What a missing decision means, and how to make it. */
export function describeEncryptionQuestion(state: EncryptionState, isManaged: boolean): string | null {
  if (state === "encrypted" || state === "none") return null;
  const effect =
    state === "awaited"
      ? "Snapkeep writes nothing there until you decide on encryption."
      : "Anyone who can read its copies can read Consul's tokens and secrets.";
  return isManaged
    ? `${effect} In the settings file, add "encryption": "age1…" with your age public key, or "encryption": "none".`
    : `${effect} Encrypt it, or choose to leave it unencrypted.`;
}

/** Why a destination is on hold. `outdated`: another instance uses it. */
export const destinationHoldReasons = ["missing", "foreign", "shared", "outdated", "unreachable"] as const;
export type DestinationHoldReason = (typeof destinationHoldReasons)[number];
export const describeHoldReason = (reason: DestinationHoldReason): string =>
  reason === "unreachable" ? "Can't be used" : "Wrong location";
/** `confirmed`: an administrator has confirmed the location. */
export type DestinationHoldState = DestinationHoldReason | "confirmed";

/**
 * How a folder's copies can be lost together with the archives. `disk`: same disk. `host`: another disk of this host.
 */
export const sharedLossKinds = ["disk", "host"] as const;
export type SharedLoss = (typeof sharedLossKinds)[number];

/**
 * Compares a datacenter's copies in a destination with its snapshots. `good`: the latest copy to keep exists.
 * `copying`: newer ones follow, without a failure. `late`: newer ones are missing. `held`: the destination is on hold.
 */
export const coverageStates = ["good", "copying", "late", "damaged", "none", "held"] as const;
export type CoverageState = (typeof coverageStates)[number];

/**
 * Only after midnight (plus one hour), it is certain which copy is the last one of a day. This lock covers daily copies
 * until then.
 */
export const lockMsMin = 26 * hourMs;

/** The end of a new copy's lock. @param from the start of its age. */
export const computeInitialLockEnd = (
  now: number,
  { from, leastDays }: { from: number; leastDays: number },
): number => Math.max(now + lockMsMin, from + leastDays * 24 * hourMs);

/** How long the work in one destination waits for another one. */
export const destinationPatienceMs = 5_000;

/** The setting with the time of the latest backup of Snapkeep's database in a destination. */
export const toBackupSettingKey = (id: string): string => `backup:${id}`;
