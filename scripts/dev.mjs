// npm run dev: runs the server from its sources. A change in core/ or server/ restarts it. Next.js applies changes in
// app/ without a restart. Without a Consul or data of the contributor's own, it has those of the demo.
import { ensureGenerated, ensurePackages } from "./lib/bootstrap.mjs";
import { inCheckout } from "./lib/demo-checkout.mjs";
import { runDemo } from "./lib/demo-run.mjs";
import { devArguments, devEnvironment, whyNoDemo } from "./lib/dev-server.mjs";
import { repoRoot } from "./lib/paths.mjs";
import { isPortFree, wantedAddress } from "./lib/port.mjs";
import { endOnSignals, runNode, stopAll } from "./lib/run.mjs";
import { say } from "./lib/say.mjs";
import { runMain, Trouble } from "./lib/trouble.mjs";

async function checkPort() {
  const { host, port } = wantedAddress();
  if (await isPortFree(port, host)) return;
  throw new Trouble(
    `Port ${port} on ${host} is in use. Use another port: SNAPKEEP_PORT=${port + 1} npm run dev`,
  );
}

async function runServer() {
  await checkPort();
  endOnSignals(stopAll, { code: 0 });
  process.exitCode = (await runNode(devArguments, { show: true, env: devEnvironment })).code ?? 1;
}

await runMain(async () => {
  await ensurePackages();
  await ensureGenerated();
  const reason = whyNoDemo(process.env, repoRoot);
  if (reason !== null) {
    say(`Starting without the demo, because ${reason}.`);
    return runServer();
  }
  await runDemo(process.argv.slice(2), {
    command: "npm run dev",
    reloads: true,
    // The server's log would push the password off the screen.
    env: { SNAPKEEP_LOG_LEVEL: process.env.SNAPKEEP_LOG_LEVEL || "warn" },
    ...inCheckout,
  });
});
