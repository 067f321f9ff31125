// npm run dev: runs the server from its sources. A change in core/ or server/ restarts it. Next.js applies changes in
// app/ without a restart. Without a Consul or data of the contributor's own, it has those of the demo.

import { checkoutPrograms } from "./lib/demo/demo-checkout.ts";
import { runDemo } from "./lib/demo/demo-run.ts";
import { devArguments, devEnvironment, explainWhyNoDemo } from "./lib/demo/dev-server.ts";
import { ensureGenerated, ensurePackages } from "./lib/install/bootstrap.ts";
import { repoRoot } from "./lib/paths.ts";
import { isPortFree, readWantedAddress } from "./lib/port.ts";
import { endOnSignals, runNode, stopAll } from "./lib/run.ts";
import { say } from "./lib/say.ts";
import { runMain, ScriptError } from "./lib/script-error.ts";

async function checkPort(): Promise<void> {
  const { host, port } = readWantedAddress();
  if (await isPortFree(port, host)) return;
  throw new ScriptError(
    `Port ${port} on ${host} is in use. Use another port: SNAPKEEP_PORT=${port + 1} npm run dev`,
  );
}

async function runServer(): Promise<void> {
  await checkPort();
  endOnSignals(stopAll, { code: 0 });
  process.exitCode = (await runNode(devArguments, { show: true, env: devEnvironment })).code ?? 1;
}

await runMain(async () => {
  await ensurePackages();
  await ensureGenerated();
  const reason = explainWhyNoDemo(process.env, repoRoot);
  if (reason !== null) {
    say(`Starting without the demo, because ${reason}.`);
    return runServer();
  }
  await runDemo(process.argv.slice(2), {
    command: "npm run dev",
    reloads: true,
    // The server's log would push the password off the screen.
    env: { SNAPKEEP_LOG_LEVEL: process.env.SNAPKEEP_LOG_LEVEL || "warn" },
    ...checkoutPrograms,
  });
});
