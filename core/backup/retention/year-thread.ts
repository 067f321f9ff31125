// The program of the thread that simulate-in-thread.ts starts.
import { parentPort, workerData } from "node:worker_threads";
import { simulateRetentionYear } from "./simulate.ts";

// The event loop parses text three times as fast as it receives ten thousand objects.
parentPort?.postMessage(
  JSON.stringify(simulateRetentionYear(...(workerData as Parameters<typeof simulateRetentionYear>))),
);
