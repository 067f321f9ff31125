import { addAbortListener } from "node:events";
import { closeSync, fstatSync, openSync, read as readCallback } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import Sqlite from "better-sqlite3";
import { AppError } from "#core/kernel/errors.ts";
import { readChangeMark } from "./change-mark.ts";
import { collapseToOneLine, startDatabaseCheck } from "./check.ts";
import type { Database } from "./database.ts";
import { readSqliteKeyMark } from "./stored-key-mark.ts";

const read = promisify(readCallback);
const attemptsMax = 20;

/** The file of a database at one moment, which can be read in parts and repeatedly. */
export type DatabaseImage = {
  bytes: number;
  keyMark: string | null;
  lastEntry: number;
  read(from: number, to: number): Promise<Buffer>;
  /** The first problem that SQLite finds in the database, or null. */
  findDamage(signal: AbortSignal): Promise<string | null>;
};

/**
 * Reads a database file while others write to it. SQLite first writes to a log. Once that log is empty and a reader is
 * active, the file itself doesn't change until the reader ends.
 * @param isChecking whether the check after a start is running. It keeps the log from being emptied, for minutes
 * in a large database.
 */
export function createDatabaseImages(db: Database, file: string, isChecking = () => false) {
  const reader = new Sqlite(file, { readonly: true, fileMustExist: true });
  const writer = new Sqlite(file, { fileMustExist: true, timeout: 0 });
  // Closing any handle of a file releases all locks of this process on it, including SQLite's. So this handle
  // stays open as long as SQLite's connections do.
  const handle = openSync(file, "r");

  /** @returns whether the file now has all committed data, and stays unchanged until the reader ends. */
  const tryCheckpointAndBeginRead = (): Promise<boolean> =>
    // Within a transaction, no other writes happen.
    db.transaction(async () => {
      const [checkpoint] = writer.pragma("wal_checkpoint(PASSIVE)") as {
        log: number;
        checkpointed: number;
      }[];
      if (checkpoint === undefined || checkpoint.log !== checkpoint.checkpointed) return false;
      reader.exec("BEGIN");
      reader.prepare(`SELECT 1 FROM "sqlite_schema"`).get();
      return true;
    });

  async function checkpointAndBeginRead(): Promise<void> {
    let attempts = 0;
    while (!(await tryCheckpointAndBeginRead())) {
      attempts += 1;
      if (attempts === attemptsMax)
        throw new AppError("conflict", "Another program keeps reading Snapkeep's database.", {
          retryable: true,
        });
      await sleep(50 * attempts);
    }
  }

  async function findDamage(signal: AbortSignal): Promise<string | null> {
    signal.throwIfAborted();
    const { fault, end } = startDatabaseCheck(file, { isAwaited: true });
    using _listener = addAbortListener(signal, end);
    const faultText = await fault;
    signal.throwIfAborted();
    return faultText === null ? null : collapseToOneLine(faultText);
  }

  return {
    /** While it stays the same, a new image would only differ in bookkeeping. */
    readChangeMark: () => readChangeMark(db),
    /** One at a time. @throws AppError `conflict` while an old reader is active. */
    async read<T>(work: (image: DatabaseImage) => Promise<T>, signal?: AbortSignal): Promise<T> {
      while (isChecking()) await sleep(100, undefined, signal && { signal });
      try {
        await checkpointAndBeginRead();
        return await work({
          bytes: fstatSync(handle).size,
          keyMark: readSqliteKeyMark(reader),
          lastEntry: Number(reader.prepare(`SELECT "entry" FROM "AuditHead"`).pluck().get() ?? 0),
          findDamage,
          async read(from, to) {
            const piece = Buffer.allocUnsafe(to - from);
            for (let filledBytes = 0; filledBytes < piece.length;) {
              const { bytesRead } = await read(
                handle,
                piece,
                filledBytes,
                piece.length - filledBytes,
                from + filledBytes,
              );
              if (bytesRead === 0) throw new Error("the database became shorter while it was read");
              filledBytes += bytesRead;
            }
            return piece;
          },
        });
      } finally {
        // The reader has also begun if the transaction around it then failed.
        if (reader.inTransaction) reader.exec("COMMIT");
      }
    },
    /** Call it after closing the database. */
    close(): void {
      reader.close();
      writer.close();
      closeSync(handle);
    },
  };
}
export type DatabaseImages = ReturnType<typeof createDatabaseImages>;
