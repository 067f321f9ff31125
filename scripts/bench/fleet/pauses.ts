/** Preloaded into the measured server. Notes the longest pause of its event loop, by the clock and in CPU time. */
import { existsSync, readFileSync } from "node:fs";
import type { LapTimes } from "../inside.ts";

const ownThread = "/proc/thread-self/schedstat";
const hasOwnTime = existsSync(ownThread);
/** The CPU time of the main thread, which other work on the host doesn't change. Only Linux has it. */
const readCpuMs = () =>
  hasOwnTime ? Number.parseInt(readFileSync(ownThread, "latin1"), 10) / 1e6 : performance.now();
const readTimes = () => ({ ms: performance.now(), cpuMs: readCpuMs() });

let began = readTimes();
let last = began;
let longest = { pauseMs: 0, pauseCpuMs: 0 };
function notePause(): void {
  const next = readTimes();
  longest = {
    pauseMs: Math.max(longest.pauseMs, next.ms - last.ms),
    pauseCpuMs: Math.max(longest.pauseCpuMs, next.cpuMs - last.cpuMs),
  };
  last = next;
}
setInterval(notePause, 10).unref();

/** The times since the last call. */
function takeLap(): LapTimes {
  notePause();
  const lap = { ms: last.ms - began.ms, cpuMs: last.cpuMs - began.cpuMs, ...longest };
  began = last;
  longest = { pauseMs: 0, pauseCpuMs: 0 };
  return lap;
}
Reflect.set(globalThis, Symbol.for("snapkeep.bench.lap"), takeLap);
