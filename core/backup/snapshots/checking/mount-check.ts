import { randomUUID } from "node:crypto";
import type { ArchiveStore } from "#core/engine/storage/index.ts";
import { AppError } from "#core/kernel/errors.ts";
import type { Logger } from "#core/kernel/logger.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import { archivesLostKey } from "../names.ts";
import type { SnapshotStore } from "../store.ts";

const settingKey = "archives.mark";
/** A late mount is noticed within this time. */
const checkEveryMs = 5_000;

export type MountCheck = ReturnType<typeof createMountCheck>;

/**
 * Distinguishes a missing archive folder from deleted archives. If a volume is mounted late, its folder is empty or
 * missing. The history is still correct then, and nothing may be written there, because the volume would hide it. The
 * archive folder therefore has a mark that the database knows.
 */
export function createMountCheck(deps: {
  store: SnapshotStore;
  archives: ArchiveStore;
  clock: Clock;
  log: Logger;
  /** Allows a folder without the archives: the old one is lost, or each host has its own. */
  mayBeNew: boolean;
}) {
  const { store, archives, clock, log } = deps;
  let lastResult: boolean | null = null;
  let lastCheckMs = Number.NEGATIVE_INFINITY;

  /** Whether one of the stored archives is present, or none is stored. */
  async function hasStoredArchive(presentIds: ReadonlySet<string>): Promise<boolean> {
    let isEmpty = true;
    for await (const rows of store.readLocalArchivePages()) {
      if (rows.some(({ id }) => presentIds.has(id))) return true;
      isEmpty = false;
    }
    return isEmpty;
  }

  async function recognizeAndMarkFolder(): Promise<boolean> {
    const mark = await archives.readMark();
    const savedMark = await store.readSetting(settingKey);
    if (mark !== null && mark === savedMark) return true;
    const presentIds = new Set(await archives.list());
    const isOurs = await hasStoredArchive(presentIds);
    if (!isOurs && !deps.mayBeNew) return false;
    // Archives that are missing here are downloaded from their copies when needed. The folder can also be that of another host.
    const now = new Date(clock.nowMs());
    if (deps.mayBeNew && (await store.markAbsentAsRemoteOnly(now, [...presentIds])) > 0)
      await store.putSetting(archivesLostKey, now.toISOString());
    // Another folder gets another mark, so that a return to the old one is noticed.
    const nextMark = mark ?? (isOurs ? savedMark : null) ?? randomUUID();
    if (mark !== nextMark) await archives.writeMark(nextMark);
    if (savedMark !== nextMark) await store.putSetting(settingKey, nextMark);
    return true;
  }

  async function isMountedCached(maxAgeMs: number): Promise<boolean> {
    const nowMs = clock.monotonicMs();
    if (lastResult !== null && nowMs - lastCheckMs < maxAgeMs) return lastResult;
    // No shared check: a transaction that waited for a check from outside could deadlock with it.
    const isMounted = await recognizeAndMarkFolder();
    if (isMounted !== lastResult && !isMounted) log.error({ store: archives.label }, missingStoreText);
    if (isMounted && lastResult === false) log.warn({ store: archives.label }, "archive folder is back");
    lastResult = isMounted;
    lastCheckMs = nowMs;
    return isMounted;
  }

  return {
    isMounted: () => isMountedCached(checkEveryMs),
    /**
     * Checks again, because the volume may have gone or returned since the last check.
     * @throws AppError `storage_failed`: the volume isn't mounted, so it would later hide a new archive.
     */
    async assertMounted(): Promise<void> {
      if (!(await isMountedCached(0))) throw new AppError("storage_failed", missingStoreText);
    },
  };
}

export const missingStoreText =
  "The archive folder contains none of the stored archives. Mount the volume, or set SNAPKEEP_ARCHIVES to the right folder. Snapkeep then resumes automatically. If the archives are lost, start Snapkeep once with SNAPKEEP_NEW_ARCHIVES=true.";
