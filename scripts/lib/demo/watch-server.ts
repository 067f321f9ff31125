// Runs the server from its sources, and restarts it when they change. `node --watch` can't do this job: it makes each
// thread post the modules that it loads to its parent, which takes them for the thread's result.
import { watch } from "node:fs";
import { toRepoPath } from "../paths.ts";
import { start } from "../run.ts";

const nodeArguments = ["--import", toRepoPath("scripts/lib/die-with-parent.mjs"), "server/main.ts"];
const startServer = () => start(process.execPath, nodeArguments, { ipc: true, show: true });

let server = startServer();
let isRestarting = false;

/** A change during the shutdown needs no restart of its own, because the new server reads all files. */
async function restartServer(): Promise<void> {
  if (isRestarting) return;
  isRestarting = true;
  await server.stop();
  server = startServer();
  isRestarting = false;
}

for (const folder of ["core", "server"]) {
  watch(toRepoPath(folder), { recursive: true }, (_, file) => {
    if (file?.endsWith(".ts") && !file.endsWith(".test.ts")) void restartServer();
  });
}
