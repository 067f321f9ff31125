import type { CopyCondition, DeletionService } from "#core/backup/deletion/index.ts";
import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import type { Driver } from "#core/engine/storage/index.ts";
import { type AppError, toAppError } from "#core/kernel/errors.ts";
import type { Logger } from "#core/kernel/logger.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import { dayMs, hourMs } from "#core/kernel/time/durations.ts";
import type { Locks } from "../expiry/locks.ts";
import { readObjectStart } from "../listing/read-object-start.ts";
import type { CopyRecord, CopyStore, DestinationRecord } from "../store.ts";

const findings = {
  gone: { state: "gone", text: "The copy is missing.", noCopy: "is intact" },
  damaged: { state: "damaged", text: "The copy was changed.", noCopy: "is intact" },
  undecryptable: {
    state: "damaged",
    text: "Snapkeep no longer has the key of this copy. Decrypt it with its recovery kit.",
    noCopy: "can be decrypted here",
  },
} as const;

export type CopyChecks = ReturnType<typeof createCopyChecks>;

/**
 * Reads copies again, and records what is wrong with them. A copy is only good while it can be read.
 * Downloads and other destinations check copies, too, so a result is dropped if the copy was deleted meanwhile.
 */
export function createCopyChecks(deps: {
  store: Pick<CopyStore, "listBySnapshot" | "removeIfSnapshotDeletedManually" | "updateIfStateUnchanged">;
  deletion: Pick<DeletionService, "wasRecentlyVerified" | "verifyAndRememberCopy">;
  snapshots: Pick<SnapshotService, "markUnavailable">;
  locks: Pick<Locks, "readLockColumns">;
  clock: Clock;
  log: Logger;
}) {
  const { store, deletion, snapshots, locks, clock, log } = deps;
  const getTimeFromNow = (ms: number): Date => new Date(clock.nowMs() + ms);

  /** Whether another copy is good or was not tried yet. */
  async function mayHaveOtherCopy({ id, snapshotId }: CopyRecord): Promise<boolean> {
    const isGoodOrUntried = ({ state, attempts }: CopyRecord): boolean =>
      state === "good" || ((state === "waiting" || state === "copying") && attempts === 0);
    return (await store.listBySnapshot(snapshotId)).some(
      (other) => other.id !== id && isGoodOrUntried(other),
    );
  }

  /**
   * To erase a secret, a user deletes a snapshot and then its copies. Retention has no such intention: a destination can
   * keep copies longer on purpose. @returns whether the missing copy is forgotten.
   */
  async function forgetIfDeletedManually(copy: CopyRecord): Promise<boolean> {
    if (!(await store.removeIfSnapshotDeletedManually(copy))) return false;
    log.info({ copy: copy.id }, "copy of a deleted snapshot no longer exists");
    return true;
  }

  /** Marks a copy as unusable. If it was the only one, the history marks the snapshot as lost. */
  async function markCopyBadAndSnapshotIfLast(
    copy: CopyRecord,
    problem: keyof typeof findings | AppError,
  ): Promise<void> {
    if (problem === "gone" && (await forgetIfDeletedManually(copy))) return;
    const { state, text, noCopy } =
      typeof problem === "string"
        ? findings[problem]
        : ({ state: "unreadable", text: problem.userMessage, noCopy: "can be read" } as const);
    const said = typeof problem === "string" ? null : problem.said;
    // An administrator may put it back. `attempts` counts the days for which it has been bad.
    const attempts = copy.state === state ? copy.attempts + 1 : 0;
    if (
      !(await store.updateIfStateUnchanged(copy, {
        state,
        text,
        said,
        attempts,
        nextTryAt: getTimeFromNow(dayMs),
      }))
    )
      return;
    if (copy.state !== state) log.error({ copy: copy.id, text }, "copy is missing or damaged");
    if (await mayHaveOtherCopy(copy)) return;
    await snapshots.markUnavailable(
      copy.snapshotId,
      `The archive was stored only at its destinations, and no copy ${noCopy}. ${text}`,
      { isDamaged: problem === "damaged" },
    );
  }

  /** One error says nothing about a copy. It stops counting after a second one, or if its check is a day late. */
  async function noteReadFailure({ checkDays }: DestinationRecord, copy: CopyRecord, failure: AppError) {
    const { state, checkedAt, nextTryAt } = copy;
    const isLate = checkedAt !== null && checkedAt < getTimeFromNow(-(checkDays + 1) * dayMs);
    const hasFailed = copy.text !== null && nextTryAt !== null && nextTryAt <= getTimeFromNow(0);
    if (state === "unreadable" || (state === "good" && (isLate || hasFailed)))
      return markCopyBadAndSnapshotIfLast(copy, failure);
    await store.updateIfStateUnchanged(copy, {
      text: failure.userMessage,
      said: failure.said,
      nextTryAt: getTimeFromNow(hourMs),
    });
  }

  /** Reads a whole copy and saves the result. @returns whether it is good. */
  async function verifyCopyAndSaveResult(
    destination: DestinationRecord,
    driver: Driver,
    copy: CopyRecord,
  ): Promise<boolean> {
    let condition: CopyCondition;
    let lock = {};
    try {
      condition = await deletion.verifyAndRememberCopy(driver, copy);
      if (condition === "good" && copy.lockedUntil !== null) lock = await locks.readLockColumns(driver, copy);
    } catch (error) {
      if (!driver.signal.aborted) await noteReadFailure(destination, copy, toAppError(error));
      return false;
    }
    const good = {
      state: "good",
      checkedAt: getTimeFromNow(0),
      text: null,
      said: null,
      nextTryAt: null,
    } as const;
    if (condition === "good")
      return store.updateIfStateUnchanged(copy, {
        ...good,
        ...lock,
        ...(copy.state !== "good" && { attempts: 0 }),
      });
    if (condition === "hidden")
      await store.updateIfStateUnchanged(copy, { state: "waiting", attempts: 0, nextTryAt: null });
    else await markCopyBadAndSnapshotIfLast(copy, condition);
    return false;
  }

  return {
    mayHaveOtherCopy,
    markCopyBadAndSnapshotIfLast,
    verifyCopyAndSaveResult,
    /**
     * Verifies a copy before something else is deleted because of it. If it was read within the last day, it only has to
     * exist.
     */
    async verifyBeforeDeletion(
      destination: DestinationRecord,
      driver: Driver,
      copy: CopyRecord,
    ): Promise<boolean> {
      const isProven =
        deletion.wasRecentlyVerified(copy.id) && (await hasReadableFile(driver, copy).catch(() => false));
      return isProven || verifyCopyAndSaveResult(destination, driver, copy);
    },
  };
}

async function hasReadableFile(driver: Driver, { objectName, version }: CopyRecord): Promise<boolean> {
  if (version !== null && (await driver.versions?.isHidden(objectName, version))) return false;
  return (await readObjectStart(driver, objectName, 1, version))?.length === 1;
}
