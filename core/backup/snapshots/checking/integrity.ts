import { AsyncResource } from "node:async_hooks";
import { isDeepStrictEqual } from "node:util";
import type { VerifyReport } from "#core/engine/archive/index.ts";
import type { ArchiveStore } from "#core/engine/storage/index.ts";
import { createOneJobPerKey } from "#core/kernel/concurrency/one-job-per-key.ts";
import { createTurns } from "#core/kernel/concurrency/turns.ts";
import { isAppError, toAppError } from "#core/kernel/errors.ts";
import type { Logger } from "#core/kernel/logger.ts";
import { createRounds } from "#core/kernel/rounds.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import { noteFailure } from "#core/kernel/workers/round-state.ts";
import { createSystemSubject } from "#core/platform/audit/index.ts";
import type { JobEnd } from "#core/platform/jobs/index.ts";
import {
  asLocal,
  copyIsUsedText,
  isArchiveMissing,
  isRemoteOnly,
  missingArchiveCode,
  statesWithArchive,
} from "../names.ts";
import type { SnapshotRecord, SnapshotStore } from "../store.ts";
import { classifyStaleness } from "../storing/outcomes.ts";
import { toSnapshotAuditTarget } from "../targets.ts";
import type { MountCheck } from "./mount-check.ts";
import { verifyArchiveAndIndex } from "./verify-stored.ts";

const failure = "archives could not be checked";
const everyMsDefault = 60_000;
/** Recently verified archives are skipped, even if the daily limit allows more. */
const freshMs = 7 * 24 * 3_600_000;
/** How many sizes are checked in parallel at the start. */
const sizesAtOnce = 64;

type IntegrityDeps = {
  store: SnapshotStore;
  archives: ArchiveStore;
  /** Without the archives that only exist as copies. */
  localArchives: Pick<ArchiveStore, "stat">;
  mountCheck: MountCheck;
  saveEnd: (end: JobEnd) => Promise<void>;
  isInTransaction: () => boolean;
  clock: Clock;
  log: Logger;
  fingerprintKey: string;
  /** How much can be read per day for verification. 0: nothing. */
  bytesPerDay: number;
  /** Whether a restore is running, which needs the processor and the disk. */
  isRestoring: () => Promise<boolean>;
  /** Only for tests. */
  checksEveryMs?: number;
};

type ArchiveFacts = Awaited<ReturnType<ArchiveStore["stat"]>>;
/** Why an archive can't be used: it is damaged, or missing. */
type Fault = { code: "archive_invalid" | typeof missingArchiveCode; text: string };

const getFaultCode = ({ state, failureCode }: SnapshotRecord) => (state === "corrupt" ? failureCode : null);

/**
 * Monitors the stored archives. A good archive can be damaged, truncated or deleted later. Other code reports such
 * problems here. A repaired archive counts as good again.
 */
export function createIntegrityChecks(deps: IntegrityDeps) {
  const { store, archives, mountCheck, saveEnd, clock, log, fingerprintKey } = deps;
  const everyMs = deps.checksEveryMs ?? everyMsDefault;
  const runningChecks = createOneJobPerKey();
  /**
   * The size and time of each damaged file at its last check. If the disk's clock is ahead, a file always looks changed
   * since that check, and would be read again in every round.
   */
  const damagedFiles = new Map<string, ArchiveFacts>();
  const outsideTransaction = new AsyncResource("integrity");
  /** The work of the next round. The first one compares the sizes, and later ones only if that has failed. */
  let steps = new Set([checkAllArchiveSizes]);
  const saves = createTurns();

  /** A preflight and the background check can find the same fault at the same moment. Only the first one logs it. */
  async function saveOnce(
    id: string,
    end: JobEnd,
    isNews: (current: SnapshotRecord) => boolean,
  ): Promise<void> {
    const save = (): Promise<void> =>
      saves.inTurn(async () => {
        const current = await store.find(id);
        if (current === null || isNews(current)) await saveEnd(end);
      }, id);
    if (!deps.isInTransaction()) return save();
    // Written separately after the caller's transaction, which may be rolled back because of this result.
    outsideTransaction.runInAsyncScope(
      () => void save().catch((error: unknown) => log.warn({ err: error }, failure)),
    );
  }

  /** Saves the result of a check, with an audit entry if the state changes. */
  async function saveResult(
    row: SnapshotRecord,
    fault: Fault | null,
    readAt?: Date,
  ): Promise<SnapshotRecord> {
    const checkedAt = readAt === undefined ? {} : { checkedAt: readAt };
    const hasChanged = getFaultCode(row) !== (fault?.code ?? null);
    if (!hasChanged) {
      if (readAt !== undefined) await store.updateIfInState(row.id, [...statesWithArchive], checkedAt);
      return row;
    }
    const columns =
      fault === null
        ? { state: classifyStaleness(row), failureCode: null, failureText: null, ...asLocal }
        : { state: "corrupt" as const, failureCode: fault.code, failureText: fault.text };
    const { id } = row;
    const target = toSnapshotAuditTarget(row);
    const text = fault?.text ?? "The archive is intact again.";
    if (fault === null) log.warn({ snapshotId: id }, "archive is intact again");
    else log.error({ snapshotId: id, text }, "archive is missing or damaged");
    const end: JobEnd = {
      subject: createSystemSubject({ action: "snapshot.check", by: "snapkeep", target }),
      outcome: fault === null ? "ok" : "failed",
      text,
      row: (tx) => store.updateIfInState(id, [...statesWithArchive], { ...columns, ...checkedAt }, tx),
    };
    await saveOnce(id, end, (current) => getFaultCode(current) !== (fault?.code ?? null));
    return { ...row, ...columns };
  }

  /** A missing archive with a copy is an archive that only a destination has. It is downloaded when it is needed. */
  async function saveAsRemoteOnly(row: SnapshotRecord): Promise<SnapshotRecord> {
    const { id } = row;
    const awayAt = new Date(clock.nowMs());
    const columns = { state: classifyStaleness(row), failureCode: null, failureText: null, awayAt };
    log.warn({ snapshotId: id }, "archive is missing, but has a copy");
    const end: JobEnd = {
      subject: createSystemSubject({
        action: "snapshot.check",
        by: "snapkeep",
        target: toSnapshotAuditTarget(row),
      }),
      outcome: "failed",
      text: copyIsUsedText,
      row: (tx) => store.updateIfInState(id, [...statesWithArchive], columns, tx),
    };
    await saveOnce(id, end, (current) => !isRemoteOnly(current));
    return { ...row, ...columns };
  }

  /** Compares the size with the saved one. @returns the updated row. */
  async function checkSizeAndSaveState(row: SnapshotRecord, facts: ArchiveFacts): Promise<SnapshotRecord> {
    if (facts === null) {
      // A missing archive folder says nothing about a single archive.
      if (!(await mountCheck.isMounted())) return row;
      return (await store.hasCopy(row.id))
        ? saveAsRemoteOnly(row)
        : saveResult(row, createMissingFault(missingText));
    }
    const { bytes, changedAtMs } = facts;
    const expectedBytes = Number(row.archiveBytes ?? bytes);
    if (bytes !== expectedBytes)
      return saveResult(row, createDamagedFault(describeSizeMismatch(bytes, expectedBytes)));
    if (row.state !== "corrupt") return row;
    if (!isArchiveMissing(row) && changedAtMs <= (row.checkedAt?.getTime() ?? 0)) return row;
    // The file is back, or was replaced by one with the right size. Reading it takes too long for a transaction.
    if (deps.isInTransaction()) return row;
    await verifyUnlessRunning(row.id);
    return (await store.find(row.id)) ?? row;
  }

  async function verifyArchive(id: string): Promise<void> {
    const row = await store.find(id);
    if (row === null || !statesWithArchive.includes(row.state)) return;
    if ((await archives.stat(id)) === null) return void (await checkSizeAndSaveState(row, null));
    // The check is dated at its start, so that a damaged file that is replaced during the check is verified again.
    const readAt = new Date(clock.nowMs());
    const archive = { id, store: archives, stateSha256: row.stateSha256 ?? "" };
    const result = await verifyArchiveAndIndex(archive, { signal: rounds.signal, fingerprintKey }).catch(
      (error: unknown) => {
        rounds.signal.throwIfAborted();
        // An unreadable sector is the most common kind of damage.
        if (isAppError(error, "storage_failed")) return error.userMessage;
        if (toErrno(error) === "EIO")
          return `Can't read the archive from disk: ${toAppError(error).message}.`;
        throw error;
      },
    );
    if (typeof result !== "string" && result.isIndexed === false) {
      log.warn({ snapshotId: id }, "contents index was damaged and will be rebuilt when needed");
      await archives.removeContents(id);
    }
    // A failed download isn't damage. The checks of copies find out what is wrong.
    if (typeof result === "string") {
      const currentRow = await store.find(id);
      if (currentRow === null || isRemoteOnly(currentRow)) return;
    }
    await saveResult(
      row,
      typeof result === "string" ? createDamagedFault(result) : findArchiveDamage(result.report, row),
      readAt,
    );
  }

  /** Verifies a whole archive and saves the result. Parallel calls share one check. */
  function verifyUnlessRunning(id: string): Promise<void> {
    return runningChecks.startUnlessBusy(id, () => verifyArchive(id));
  }

  async function checkAllArchiveSizes(): Promise<void> {
    const idsToVerify: string[] = [];
    for await (const rows of store.readLocalArchivePages(sizesAtOnce)) {
      if (rounds.signal.aborted) return;
      await Promise.all(
        rows.map(async ({ id, archiveBytes, state }) => {
          const facts = await archives.stat(id);
          const hasRightSize =
            facts !== null && (archiveBytes === null || facts.bytes === Number(archiveBytes));
          // The archive was missing or damaged earlier and has the right size again, so it is verified.
          if (hasRightSize && state === "corrupt") idsToVerify.push(id);
          if (hasRightSize) return;
          const row = await store.find(id);
          if (row !== null && statesWithArchive.includes(row.state)) await checkSizeAndSaveState(row, facts);
        }),
      );
    }
    // One at a time: after the archive folder returns, there can be thousands, and each check needs a thread.
    for (const id of idsToVerify) if (!rounds.signal.aborted) await verifyUnlessRunning(id);
  }

  /**
   * An archive can come back at any time: an administrator copies the file, or the host that has it takes over. A file
   * that is still being copied has the wrong size, so damaged archives are included.
   */
  async function recheckUnusable(): Promise<void> {
    for await (const rows of store.readUnusablePages())
      for (const row of rows) {
        if (rounds.signal.aborted) return;
        const facts = await deps.localArchives.stat(row.id);
        if (facts === null || (!isArchiveMissing(row) && isDeepStrictEqual(damagedFiles.get(row.id), facts)))
          continue;
        const { state } = await checkSizeAndSaveState(row, facts);
        if (state === "corrupt") damagedFiles.set(row.id, facts);
        else damagedFiles.delete(row.id);
      }
  }

  /** Verifies the archives that were checked the longest ago, within the daily limit. */
  async function verifyDueArchives(): Promise<void> {
    if (deps.bytesPerDay <= 0 || !(await mountCheck.isMounted())) return;
    let bytesLeft = (deps.bytesPerDay * everyMs) / (24 * 3_600_000);
    while (bytesLeft > 0 && !rounds.signal.aborted && !(await deps.isRestoring())) {
      const nowMs = clock.nowMs();
      const next = await store.findNextArchiveToVerify(new Date(nowMs - freshMs), new Date(nowMs));
      if (next === null) return;
      if (
        (await store.sumBytesReadSince(new Date(nowMs - 24 * 3_600_000), new Date(nowMs))) >= deps.bytesPerDay
      )
        return;
      await verifyUnlessRunning(next.id);
      bytesLeft -= Math.max(1, Number(next.archiveBytes ?? 1n));
    }
  }

  async function runRound(): Promise<void> {
    const due = steps;
    steps = new Set([recheckUnusable, verifyDueArchives]);
    for (const step of due)
      await step().catch((error: unknown) => {
        steps.add(step);
        noteFailure();
        log.warn({ err: error }, failure);
      });
  }
  const rounds = createRounds(runRound, { name: "archive checks", firstAfterMs: 0, everyMs, log, failure });

  return {
    verifyUnlessRunning,
    /** For an archive that only exists as copies. `isDamaged`: there are copies, but none is intact. */
    async markUnavailable(id: string, text: string, { isDamaged = false } = {}): Promise<void> {
      const row = await store.find(id);
      if (row === null || !isRemoteOnly(row) || row.state === "corrupt") return;
      await saveResult(row, isDamaged ? createDamagedFault(text) : createMissingFault(text));
    },
    checkSizeAndSaveState,
    start: rounds.start,
    async stop(): Promise<void> {
      await rounds.stop();
      await saves.idle();
      await runningChecks.settled();
    },
  };
}

const missingText = "The archive file is missing.";
const createMissingFault = (text: string): Fault => ({ code: missingArchiveCode, text });
const createDamagedFault = (text: string): Fault => ({ code: "archive_invalid", text });

const describeSizeMismatch = (bytes: number, expectedBytes: number): string =>
  `The archive file has ${bytes.toLocaleString("en-US")} instead of ${expectedBytes.toLocaleString("en-US")} bytes.`;

/** null: the archive is identical to the stored one. */
function findArchiveDamage(report: VerifyReport, { archiveSha256 }: SnapshotRecord): Fault | null {
  if (!report.ok)
    return createDamagedFault(
      `The archive no longer passes verification: ${report.findings[0]?.text ?? "it is incomplete."}`,
    );
  if (archiveSha256 === null || report.digests.archiveSha256 === archiveSha256) return null;
  return createDamagedFault("The archive file was replaced by a different one.");
}

const toErrno = (error: unknown): unknown => (error as { code?: unknown } | null)?.code;
