// npm start: runs the built app in this process. Builds it only if there is no build. An outdated build is used as it
// is, because a service that restarts after a `git pull` can't wait and may not have write access.
import { existsSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { ensureBuilt, isBuildFresh, isBuilt } from "./build.ts";
import { repoRoot, toRepoPath } from "./lib/paths.ts";
import { isPortFree, readWantedAddress } from "./lib/port.ts";
import { leaveSignals } from "./lib/run.ts";
import { say } from "./lib/say.ts";
import { runMain, ScriptError } from "./lib/script-error.ts";

/** An installation can have a build without its sources. */
async function prepare(): Promise<void> {
  if (isBuilt()) {
    if (existsSync(toRepoPath("server", "main.ts")) && !isBuildFresh())
      say("The build is older than the sources. Run `npm run build` to update it.");
    return;
  }
  say("No build found.");
  await ensureBuilt();
}

async function checkPort(): Promise<void> {
  const { host, port } = readWantedAddress();
  // The server reports an invalid port with a better message, and removes quotes and comments.
  if (!(port > 0 && port < 65_536) || /["'\s]/.test(host) || (await isPortFree(port, host))) return;
  throw new ScriptError(
    `Port ${port} on ${host} is in use. Stop the other process, or use another port: SNAPKEEP_PORT=${port + 1} npm start`,
  );
}

await runMain(async () => {
  await prepare();
  await checkPort();
  // From here on, the server handles its own shutdown.
  leaveSignals();
  process.chdir(repoRoot);
  Object.assign(process.env, { NODE_ENV: "production" });
  await import(pathToFileURL(toRepoPath("dist", "main.mjs")).href);
});
