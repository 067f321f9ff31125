import { AsyncLocalStorage } from "node:async_hooks";
import { readFileSync } from "node:fs";

const msPerTick = 10;
/** @type {AsyncLocalStorage<{ processorMs: number }>} */
const accounts = new AsyncLocalStorage();
let chargedMs = 0;

/** @returns {number | null} the time of this process and of all its descendants that have ended. Only Linux tells it. */
export function totalProcessorMs() {
  if (process.platform !== "linux") return null;
  const stat = readFileSync("/proc/self/stat", "utf8");
  const fieldsAfterName = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
  // utime, stime, cutime and cstime
  return fieldsAfterName.slice(11, 15).reduce((sumMs, ticks) => sumMs + Number(ticks) * msPerTick, 0);
}

/**
 * Charges the time that nobody has been charged for to the caller's work. A child's whole time appears at the moment of
 * its exit, so a call at that moment tells apart the steps that run side by side.
 */
export function chargeProcessorTime() {
  const totalMs = totalProcessorMs() ?? 0;
  const account = accounts.getStore();
  if (account !== undefined) account.processorMs += totalMs - chargedMs;
  chargedMs = totalMs;
}

/**
 * @template Result
 * @param {() => Promise<Result>} work
 * @returns {Promise<{ result: Result, processorMs: number | null }>}
 */
export async function withProcessorTime(work) {
  chargeProcessorTime();
  const account = { processorMs: 0 };
  const result = await accounts.run(account, () => work().finally(chargeProcessorTime));
  return { result, processorMs: totalProcessorMs() === null ? null : account.processorMs };
}
