import { findGuaranteedKeepTime, type RetentionService } from "#core/backup/retention/index.ts";
import { type Driver, encryptedSuffix } from "#core/engine/storage/index.ts";
import { AppError, toAppError } from "#core/kernel/errors.ts";
import type { Logger } from "#core/kernel/logger.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import type { SeenClock } from "#core/kernel/time/clock.ts";
import { dayMs, hourMs } from "#core/kernel/time/durations.ts";
import type { Drivers } from "../drivers.ts";
import { computeInitialLockEnd } from "../names.ts";
import type { RetainedCopy } from "../queries/retained-copies-sql.ts";
import type { CopyRecord, CopyStore, DestinationRecord } from "../store.ts";
import { computeGuaranteedKeepTimes } from "./copy-rules.ts";
import { parseDestinationRules } from "./destination-rules.ts";

const failuresMax = 5;
/** Limits the effect of a mistyped rule. Longer locks are extended by a month at a time. */
const lockMsMax = 3_650 * dayMs;
const stepMs = 30 * dayMs;

/** The new end of a copy's lock if it can be extended, or null. */
export function computeExtendedLockEnd(
  guaranteedUntil: number,
  lockedUntil: number | null,
  now: number,
): number | null {
  const until = Math.min(guaranteedUntil, Math.floor((now + lockMsMax) / stepMs) * stepMs);
  return until - Math.max(lockedUntil ?? 0, now) >= hourMs ? until : null;
}

export type Locks = ReturnType<typeof createLocks>;

/**
 * Locks copies for as long as the rules will certainly keep them. A lock can only be extended, so it starts with the
 * minimum age and is extended when the copy's period is over.
 */
export function createLocks(deps: {
  store: CopyStore;
  drivers: Pick<Drivers, "isEncrypted" | "usesRuleBasedLocks">;
  retention: Pick<RetentionService, "loadKeepReasons" | "findEffectiveRules">;
  clock: SeenClock;
  log: Logger;
}) {
  const { store, drivers, retention, clock, log } = deps;

  /** The destination's lock, as columns of the copy's row. */
  async function readLockColumns(
    driver: Driver,
    { objectName, version }: Pick<CopyRecord, "objectName" | "version">,
  ) {
    if (driver.readLock === undefined) return {};
    const lock = await driver.readLock(objectName, version);
    return { lockedUntil: lock?.until ?? null, isLockFinal: lock?.isFinal ?? false };
  }

  /** The lock for a new copy. */
  async function planInitialLock(
    destination: DestinationRecord,
    copy: CopyRecord,
  ): Promise<{ lockUntil?: Date }> {
    if (!drivers.usesRuleBasedLocks(destination)) return {};
    const now = clock.nowMs();
    const { clusterId, datacenter, takenAt } = copy;
    const destinationRules = parseDestinationRules(destination);
    if (destinationRules !== null)
      return {
        lockUntil: new Date(computeInitialLockEnd(now, { from: now, leastDays: destinationRules.leastDays })),
      };
    const datacenterRules =
      clusterId === null || datacenter === null
        ? null
        : await retention.findEffectiveRules({ clusterId, datacenter });
    const age = { from: takenAt.getTime(), leastDays: datacenterRules?.leastDays ?? 0 };
    return { lockUntil: new Date(computeInitialLockEnd(now, age)) };
  }

  /** Extends the locks of copies that stay after their period has ended. */
  async function extendDestinationLocks(destination: DestinationRecord, driver: Driver): Promise<void> {
    if (!drivers.usesRuleBasedLocks(destination)) return void (await store.clearLockFailures(destination.id));
    const now = clock.nowMs();
    const rules = parseDestinationRules(destination);
    let failures = 0;
    for await (const { copies, ...datacenter } of store.readRetainedCopiesByDatacenter(
      destination.id,
      clock,
    )) {
      const guaranteedUntil =
        rules === null
          ? await readKeepTimesByCopyId(datacenter, copies)
          : computeGuaranteedKeepTimes(copies, rules, now);
      for (const { id, state, hasFailed, lockedUntil, nextTryAt } of copies) {
        const until = computeExtendedLockEnd(guaranteedUntil.get(id) ?? 0, lockedUntil, now);
        if (state === "good" && until === null && hasFailed)
          await store.update(id, { attempts: 0, text: null });
        if (state !== "good" || until === null || (nextTryAt ?? 0) > now) continue;
        if (driver.signal.aborted || failures >= failuresMax) return;
        const copy = await store.find(id);
        // An unencrypted copy is replaced by an encrypted one as soon as it can be deleted.
        const willBeReplaced =
          drivers.isEncrypted(destination) && !copy?.objectName.endsWith(encryptedSuffix);
        if (copy === null || willBeReplaced) continue;
        if (!(await extendLock(driver, copy, new Date(until)))) failures += 1;
      }
    }
  }

  /** Until when the snapshots of these copies will certainly stay, by copy ID. */
  async function readKeepTimesByCopyId(
    datacenter: Datacenter,
    copies: readonly RetainedCopy[],
  ): Promise<ReadonlyMap<string, number>> {
    const rules = await retention.findEffectiveRules(datacenter);
    if (rules === null) return new Map();
    const judged = await retention.loadKeepReasons(datacenter, rules);
    const guaranteedUntil = new Map(
      judged.map(({ row, reasons }) => [row.id, findGuaranteedKeepTime(reasons) ?? 0]),
    );
    return new Map(copies.map(({ id, snapshotId }) => [id, guaranteedUntil.get(snapshotId) ?? 0]));
  }

  async function extendLock(driver: Driver, copy: CopyRecord, until: Date): Promise<boolean> {
    const { id } = copy;
    try {
      const lockedUntil = await driver.lock(copy.objectName, copy.version, until);
      if ((lockedUntil?.getTime() ?? 0) < until.getTime() - hourMs)
        throw new AppError("storage_failed", "The destination didn't extend the lock.");
      await store.update(id, {
        lockedUntil,
        ...(await readLockColumns(driver, copy)),
        attempts: 0,
        text: null,
      });
      return true;
    } catch (error) {
      if (driver.signal.aborted) return false;
      const { userMessage: text, said } = toAppError(error);
      log.warn({ copy: id, text, said }, "lock of a copy could not be extended");
      const nextTryAt = new Date(clock.nowMs() + hourMs);
      await store.update(id, { text, said, nextTryAt, attempts: copy.attempts + 1 });
      return false;
    }
  }

  return { readLockColumns, planInitialLock, extendDestinationLocks };
}
