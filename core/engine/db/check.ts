import { createRequire } from "node:module";
import { Worker } from "node:worker_threads";
import { AppError } from "#core/kernel/errors.ts";

// As text, because a thread would otherwise need its own file in the sources and in every bundle.
const program = `
const { parentPort, workerData } = require("node:worker_threads");
const Sqlite = require(workerData.driver);
let result = "ok";
try {
  const db = new Sqlite(workerData.file, { readonly: true, timeout: 10000 });
  result = db.pragma("quick_check(1)", { simple: true });
  db.close();
} catch (error) {
  if (/^SQLITE_(CORRUPT|NOTADB)/.test(error.code)) result = error.message;
}
parentPort.postMessage(result);`;

/**
 * Reads the whole database once in a separate thread, so that a large one doesn't block requests.
 * @param isAwaited whether the check keeps the process running.
 * @returns the first problem as reported by SQLite, or null if there is none or the check was ended.
 */
export function startDatabaseCheck(
  file: string,
  { isAwaited = false } = {},
): { fault: Promise<string | null>; end: () => Promise<unknown> } {
  const driver = createRequire(import.meta.url).resolve("better-sqlite3");
  const worker = new Worker(program, { eval: true, workerData: { driver, file } });
  if (!isAwaited) worker.unref();
  const fault = new Promise<string | null>((resolve) => {
    worker.once("message", (result: string) => resolve(result === "ok" ? null : result));
    worker.once("error", () => resolve(null));
    worker.once("exit", () => resolve(null));
  });
  return { fault, end: () => worker.terminate() };
}

export const collapseToOneLine = (fault: string): string => fault.replace(/\s+/g, " ").trim();

/** The message for a damaged database. */
export function describeDamagedDatabase(file: string, fault: string): string {
  return `The database ${file} is damaged (${collapseToOneLine(fault)}). Stop Snapkeep, rename this file, and restore a backup with snapkeep backup --restore.`;
}

/** Converts SQLite's error for damaged data, however it is wrapped, to a message with the next steps. */
export function toDamageErrorIfCorrupt(file: string, error: unknown): unknown {
  const message = error instanceof Error ? error.message : "";
  const fault = /database disk image is malformed|file is not a database/.exec(message)?.[0];
  if (fault === undefined || error instanceof AppError) return error;
  return new AppError("conflict", describeDamagedDatabase(file, fault), { cause: error });
}
