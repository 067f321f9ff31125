import { Worker, type WorkerOptions } from "node:worker_threads";

/**
 * Starts a program in its own thread, so that the event loop stays free for requests.
 *
 * @param name of the program's bundle, which is next to the built server (scripts/lib/build/bundle.ts)
 * @param source path of the program from the repository root, for development and tests
 */
export function startThread(
  name: string,
  source: string,
  options: Pick<WorkerOptions, "workerData" | "resourceLimits">,
): Worker {
  const fromSources = import.meta.url.endsWith(".ts");
  const file = new URL(fromSources ? "./thread-from-sources.mjs" : `./${name}.mjs`, import.meta.url);
  // Without the options of the process: its preloaded modules must not run in the thread.
  return new Worker(file, { ...options, argv: [name, source], execArgv: [] });
}
