import type { Readable } from "node:stream";
import type { Deletion, Found } from "#core/deletion/index.ts";
import type { SeenClock } from "#core/kernel/clock.ts";
import { dayMs, minuteMs } from "#core/kernel/durations.ts";
import { type AppError, fullText, toAppError } from "#core/kernel/errors.ts";
import type { Logger } from "#core/kernel/logger.ts";
import { createRounds } from "#core/kernel/rounds.ts";
import type { RetentionService } from "#core/retention/index.ts";
import type { SnapshotService } from "#core/snapshots/index.ts";
import { type CopyPlace, type Stored, sealedSuffix } from "#core/storage/index.ts";
import { type CopyRetentionDeps, createCopyRetention } from "./copy-retention.ts";
import { createFromCopies } from "./from-copies.ts";
import { createLeftovers } from "./leftovers.ts";
import { createLocks } from "./locks.ts";
import { objectNameOf } from "./object-name.ts";
import type { Ownership } from "./ownership.ts";
import type { Places } from "./places.ts";
import { copyRow } from "./recognize.ts";
import { createLocalArchiveRemoval } from "./remove-local-archives.ts";
import type { CopyRecord, CopyStore, DestinationRecord } from "./store.ts";
import { copyTo, removeBefore } from "./transfer.ts";

const checkEveryMs = 15_000;
const mendEveryMs = 60 * minuteMs;
const unreadableWaitMs = 60 * minuteMs;
/** After that, an unreachable destination is tried twice a day, without an end. */
const waitsMs = [1, 5, 15, 60, 360, 720].map((minutes) => minutes * minuteMs);

export type CopierDeps = {
  store: CopyStore;
  places: Places;
  ownership: Ownership;
  deletion: Deletion;
  snapshots: Pick<
    SnapshotService,
    | "get"
    | "newestAttempt"
    | "openArchive"
    | "addChangeGuard"
    | "replaceArchive"
    | "fetchWith"
    | "leaveTo"
    | "fetch"
    | "markUnavailable"
  >;
  retention: Pick<RetentionService, "judge" | "rulesAt">;
  emptiedPlaces: CopyRetentionDeps["emptiedPlaces"];
  clock: SeenClock;
  log: Logger;
};

const badTexts = {
  gone: "The copy is missing.",
  damaged: "The copy was changed.",
  sealed: "Snapkeep no longer has the key of this copy. Decrypt it with its recovery kit.",
} as const;

/**
 * Keeps all destinations complete: copies missing archives, verifies copies again, and repairs a damaged copy from the
 * archive or the archive from a good copy. One operation at a time per destination.
 */
export function createCopier(deps: CopierDeps) {
  const { store, places, ownership, deletion, snapshots, clock, log } = deps;
  const locks = createLocks(deps);
  const retention = createCopyRetention({ ...deps, locks, readOther });
  const removeLeftovers = createLeftovers(deps);
  const stopping = new AbortController();
  /** Snapshots that are currently read, and the destination that reads them. */
  const busy = new Map<string, string>();
  const working = new Map<string, Promise<void>>();
  const fetchedMs = new Map<string, number>();
  let looking: Promise<void> = Promise.resolve();
  const now = (): Date => new Date(clock.nowMs());
  const fromCopies = createFromCopies({ store, places, signal: stopping.signal, log, check: checkSuspect });
  const { restoreLocalArchives, removeLocalArchives } = createLocalArchiveRemoval({
    ...deps,
    check: checkOne,
  });

  snapshots.fetchWith(fromCopies);
  snapshots.addChangeGuard(async (id) => {
    const name = busy.get(id);
    return name === undefined ? null : `It is currently being copied to ${name}. Try again in a moment.`;
  });

  async function plan(destination: DestinationRecord): Promise<void> {
    const rows: Parameters<CopyStore["create"]>[0] = [];
    const isSealed = places.isSealed(destination);
    for (const { id } of await store.missing(destination)) {
      const found = await snapshots.get(id);
      const objectName = `${objectNameOf(found)}${isSealed ? sealedSuffix : ""}`;
      rows.push({ ...copyRow(destination.id, found), objectName });
    }
    if (rows.length > 0) await store.create(rows);
  }

  /** Does everything that is due, latest copies first. */
  async function work(destination: DestinationRecord): Promise<void> {
    const place = await places.open(destination, stopping.signal);
    try {
      if (!(await isUsable(destination, place))) return;
      await retention.planCopies(destination);
      for (;;) {
        const next = await store.nextWaiting(destination.id, now());
        if (next === null || stopping.signal.aborted) break;
        // An unreachable destination isn't tried again for every copy.
        if (!(await copyOne(destination, place, next))) break;
      }
      // In the empty folder of a disk that was unmounted meanwhile, all copies look deleted.
      if (!(await isUsable(destination, place))) return;
      const before = new Date(clock.nowMs() - destination.checkDays * dayMs);
      const unread = stopping.signal.aborted
        ? null
        : await store.longestUnread(destination.id, before, now());
      if (unread !== null) await checkOne(place, unread);
      await restoreLocalArchives(destination.id, place.signal);
      if (!ownership.mayDelete(destination)) return;
      await removeLocalArchives(destination, place);
      await retention.deleteExpired(destination, place);
      await removeLeftovers(destination, place);
    } finally {
      place.close();
    }
  }

  /** If the location can't be used, the next copy shows the reason. */
  async function isUsable(destination: DestinationRecord, place: CopyPlace): Promise<boolean> {
    const next = await store.nextWaiting(destination.id, now());
    // A disk can be unmounted at any time, and checking it is fast.
    const atOnce = destination.kind === "folder" || next !== null;
    try {
      const text = await ownership.whyHeld(destination, place, { atOnce });
      if (text !== null && next !== null) await store.update(next.id, { text });
      return text === null;
    } catch (error) {
      if (next === null) throw error;
      await noteFailure(destination, next, toAppError(error));
      return false;
    }
  }

  /** A copy can take hours, but another instance that claims the location only waits for minutes. */
  async function showPresence(destination: DestinationRecord): Promise<void> {
    const place = await places.open(destination, stopping.signal).catch(() => null);
    await (place && ownership.whyHeld(destination, place, { atOnce: false }).catch(() => null));
    place?.close();
  }

  async function noteFailure(
    { id, name }: DestinationRecord,
    copy: CopyRecord,
    failure: AppError,
  ): Promise<void> {
    const { userMessage: text, said } = failure;
    const again = { state: "waiting", text, said } as const;
    // A stop says nothing about the destination.
    if (stopping.signal.aborted) return void (await store.update(copy.id, { ...again, nextTryAt: now() }));
    log.warn({ snapshotId: copy.snapshotId, destination: name, reason: fullText(failure) }, "copy failed");
    const waitMs = waitsMs[Math.min(copy.attempts, waitsMs.length - 1)] ?? dayMs;
    const nextTryAt = new Date(clock.nowMs() + waitMs);
    await store.update(copy.id, { ...again, attempts: copy.attempts + 1, nextTryAt });
    await store.noteFailing(id, now());
  }

  /**
   * Writes a copy from the archive, or from another copy if there is no local archive. @returns the stored object, or
   * null if there is no source.
   */
  async function write(
    destination: DestinationRecord,
    place: CopyPlace,
    copy: CopyRecord,
  ): Promise<Stored | null> {
    const mayBeThere = destination.placedAt !== null && copy.takenAt <= destination.placedAt;
    const found = mayBeThere ? await deletion.readCopy(place, copy).catch(() => null) : null;
    if (found === "good")
      return { version: copy.version, lockedUntil: null, ...(await locks.read(place, copy)) };
    const options = await locks.first(destination, copy);
    let stored: Stored = { version: null, lockedUntil: null };
    const put = async (source: Readable): Promise<void> => {
      // If the destination refuses immediately, the source is still open.
      stored = await copyTo(deletion, place, copy, source, options).finally(() => source.destroy());
    };
    const archive = await snapshots.openArchive(copy.snapshotId);
    if (archive.isAway && found !== null && !(await mayBeElsewhere(copy))) {
      await noteBad(copy, found);
      return null;
    }
    if (archive.isAway) await fromCopies(copy.snapshotId, put);
    else await put(await archive.open());
    await removeBefore(deletion, place, copy, stored);
    return stored.lockedUntil === null
      ? stored
      : { ...stored, ...(await locks.read(place, { ...copy, ...stored })) };
  }

  /** @returns whether the destination worked. */
  async function copyOne(
    destination: DestinationRecord,
    place: CopyPlace,
    copy: CopyRecord,
  ): Promise<boolean> {
    const { name } = destination;
    const { id, snapshotId } = copy;
    busy.set(snapshotId, name);
    await store.update(id, { state: "copying" });
    try {
      const stored = await write(destination, place, copy);
      if (stored === null) return true;
      // If the disk was unmounted since the last check, this copy is in the folder below it, not on the disk.
      const isDisk = destination.kind === "folder";
      const held = isDisk ? await ownership.whyHeld(destination, place, { atOnce: true }) : null;
      if (held !== null) {
        await store.update(id, { state: "waiting", text: held });
        return false;
      }
      const at = now();
      await store.update(id, {
        state: "good",
        attempts: 0,
        nextTryAt: null,
        copiedAt: at,
        ...stored,
        checkedAt: at,
        text: null,
      });
      await store.noteStored(destination.id);
      log.info({ snapshotId, destination: name }, "copy stored and verified");
      return true;
    } catch (error) {
      const failure = toAppError(error);
      const isGone =
        failure.code === "not_found" && (await snapshots.get(snapshotId).catch(() => null)) === null;
      if (isGone) {
        await store.remove(id);
        return true;
      }
      await noteFailure(destination, copy, failure);
      return false;
    } finally {
      busy.delete(snapshotId);
    }
  }

  /** Reads a whole copy and saves the result. @returns whether it is good. */
  async function checkOne(place: CopyPlace, copy: CopyRecord): Promise<boolean> {
    let found: Awaited<ReturnType<typeof deletion.readCopy>>;
    let lock = {};
    try {
      found = await deletion.readCopy(place, copy);
      if (found === "good" && copy.lockedUntil !== null) lock = await locks.read(place, copy);
    } catch (error) {
      if (stopping.signal.aborted) return false;
      // An error of the destination says nothing about the copy, and must not prevent others from being checked.
      const nextTryAt = new Date(clock.nowMs() + unreadableWaitMs);
      const { userMessage: text, said } = toAppError(error);
      await store.update(copy.id, { text, said, nextTryAt });
      return false;
    }
    if (found === "good") {
      await store.update(copy.id, { state: "good", checkedAt: now(), text: null, nextTryAt: null, ...lock });
      return true;
    }
    await noteBad(copy, found);
    return false;
  }

  /** Marks a copy as unusable. If it was the only one, the history marks the snapshot as lost. */
  async function noteBad(copy: CopyRecord, found: Exclude<Found, "good">): Promise<void> {
    const text = badTexts[found];
    if (copy.state === "good") log.error({ copy: copy.id, text }, "copy is missing or damaged");
    const state = found === "gone" ? "gone" : "damaged";
    // An administrator may put it back.
    await store.update(copy.id, { state, text, nextTryAt: new Date(clock.nowMs() + dayMs) });
    if (await mayBeElsewhere(copy)) return;
    const why = found === "sealed" ? "can be decrypted here" : "is intact";
    await snapshots.markUnavailable(
      copy.snapshotId,
      `The archive was stored only at its destinations, and no copy ${why}. ${text}`,
      { isDamaged: found === "damaged" },
    );
  }

  /** Whether another copy is good or was not tried yet. */
  async function mayBeElsewhere({ id, snapshotId }: CopyRecord): Promise<boolean> {
    const isOpen = ({ state, attempts }: CopyRecord): boolean =>
      state === "good" || ((state === "waiting" || state === "copying") && attempts === 0);
    return (await store.of(snapshotId)).some((other) => other.id !== id && isOpen(other));
  }

  /** Checks a copy that could not be read when an archive was opened, unless the whole location is wrong. */
  async function checkSuspect(destination: DestinationRecord, place: CopyPlace, copy: CopyRecord) {
    if ((await ownership.whyHeld(destination, place, { atOnce: true })) === null) await checkOne(place, copy);
  }

  async function readOther(copy: CopyRecord): Promise<void> {
    const destination = await store.findDestination(copy.destinationId);
    if (destination === null) return;
    const place = await places.open(destination, stopping.signal);
    try {
      await checkSuspect(destination, place, copy);
    } finally {
      place.close();
    }
  }

  /** A bad copy of a good archive is written anew; a bad archive with a good copy is fetched. */
  async function mend(): Promise<void> {
    for (const copy of await store.bad()) {
      const snapshot = await snapshots.get(copy.snapshotId).catch(() => null);
      if (snapshot?.state === "verified" || snapshot?.state === "stale")
        await store.update(copy.id, { state: "waiting", nextTryAt: null });
    }
    for (const { id } of await store.mendable()) {
      // Limits how often an archive that can't be repaired is downloaded.
      if (clock.monotonicMs() - (fetchedMs.get(id) ?? Number.NEGATIVE_INFINITY) < mendEveryMs) continue;
      fetchedMs.set(id, clock.monotonicMs());
      await fromCopies(id, (source) => snapshots.replaceArchive(id, source)).catch((error: unknown) =>
        log.warn({ err: error, snapshotId: id }, "damaged archive could not be repaired from a copy"),
      );
    }
  }

  async function lookOnce(): Promise<void> {
    const left = await store.left();
    for (const { id } of left)
      await store.update(id, { leftAt: now(), leftSeenAt: new Date(clock.seenMs()) });
    if (left.length > 0) retention.lookSoon();
    await mend();
    for (const destination of await store.destinations()) {
      if (!destination.enabled || stopping.signal.aborted) continue;
      if (working.has(destination.id)) {
        if (!ownership.isFresh(destination)) void showPresence(destination);
        continue;
      }
      const work_ = plan(destination)
        .then(() => work(destination))
        .catch((error: unknown) =>
          log.warn(
            { destination: destination.name, reason: fullText(toAppError(error)) },
            "destination unavailable",
          ),
        )
        .finally(() => working.delete(destination.id));
      working.set(destination.id, work_);
    }
  }

  /** One round at a time, because two would plan the same copy twice. */
  function runRound(): Promise<void> {
    const found = looking.then(lookOnce);
    looking = found.catch(() => undefined);
    return found;
  }

  const rounds = createRounds(runRound, {
    everyMs: checkEveryMs,
    log,
    failure: "copies could not be checked",
  });

  return {
    runRound,
    /** Resolves when nothing is being copied. */
    idle: async (): Promise<void> => void (await Promise.all(working.values())),
    recover: () => store.resumeInterrupted(),
    start: () => rounds.start({ atOnce: true }),
    async stop(): Promise<void> {
      stopping.abort();
      await rounds.stop();
      await Promise.all(working.values());
    },
  };
}
