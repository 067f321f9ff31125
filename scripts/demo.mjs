// npm run demo: starts a temporary Consul and Snapkeep, and takes a first snapshot. Ctrl-C ends both.
// --once            ends after the first snapshots (for tests)
// CONSUL_HTTP_ADDR  uses that server (and the other CONSUL_* variables) instead of starting one
import { randomBytes } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { ensureBuilt } from "./build.mjs";
import { ApiClient } from "./lib/api-client.mjs";
import { checkNode } from "./lib/bootstrap.mjs";
import { makeDemoFolder, removeDemoFolder } from "./lib/demo-folder.mjs";
import { startSnapkeep } from "./lib/demo-server.mjs";
import { tellStory } from "./lib/demo-story.mjs";
import { needConsul } from "./lib/needs.mjs";
import { inRepo, shortPath } from "./lib/paths.mjs";
import { isPortFree, nextFreePort, wantedAddress } from "./lib/port.mjs";
import { endOnSignals, start, stopAll } from "./lib/run.mjs";
import { progress, say, withStep } from "./lib/say.mjs";
import { withoutOwnSettings } from "./lib/test-room.mjs";
import { lastLines } from "./lib/text.mjs";
import { runMain, Trouble } from "./lib/trouble.mjs";

const isOnce = process.argv.includes("--once");
const username = "admin";

async function choosePort() {
  const { host, port, isExplicit } = wantedAddress();
  if (await isPortFree(port, host)) return { host, port };
  if (isExplicit)
    throw new Trouble(
      `Port ${port} is already in use. Stop the other process, or set SNAPKEEP_PORT to another port.`,
    );
  const free = await nextFreePort(port + 1, host);
  if (free === null) throw new Trouble(`Port ${port} and the next ones are in use. Set SNAPKEEP_PORT.`);
  say(`Port ${port} is in use. The demo uses ${free} instead.`);
  return { host, port: free };
}

/** Resolves with the child's message that contains Consul's address. */
async function startConsul(step) {
  const binary = await needConsul().catch((error) => {
    throw new Trouble(`${error.message}\nOr use your own Consul: CONSUL_HTTP_ADDR=<address> npm run demo`);
  });
  const consul = start(process.execPath, ["--import", "tsx", inRepo("scripts/lib/demo-consul.ts")], {
    ipc: true,
    env: { ...withoutOwnSettings(), CONSUL_BIN: binary.path },
  });
  return new Promise((resolve, reject) => {
    consul.child.on("message", (/** @type {any} */ message) => {
      if (message.kind === "doing") step.detail(message.text);
      if (message.kind === "ready") resolve({ ...message, version: binary.version, program: binary.path });
      if (message.kind === "failed") reject(new Trouble(`The demo's Consul did not start: ${message.text}`));
    });
    void consul.ended.then(({ output }) => reject(new Trouble(`The demo's Consul ended.\n${output}`)));
  });
}

/** The Consul variables for Snapkeep: the address of the temporary one, or the user's own environment. */
async function prepareConsul() {
  const own = process.env.CONSUL_HTTP_ADDR?.trim();
  if (own) {
    say(`Using the Consul server at CONSUL_HTTP_ADDR (${own}).`);
    return { env: {}, datacenters: null };
  }
  const consul = await withStep("Starting Consul", startConsul);
  say(`  Consul ${consul.version} at ${consul.address}; leader of dc1 is ${consul.leader}`);
  return {
    env: {
      ...withoutOwnSettings(),
      CONSUL_HTTP_ADDR: consul.address,
      CONSUL_HTTP_TOKEN: consul.token,
      CONSUL_BIN: consul.program,
      SNAPKEEP_DEMO: `curl -X DELETE -H "X-Consul-Token: ${consul.token}" "${consul.address}/v1/kv/payments/routes/?recurse"\n${consul.stop}`,
    },
    datacenters: consul.datacenters,
    consul,
  };
}

async function knownDatacenters(api) {
  for (let attempt = 0; attempt < 40; attempt++) {
    const { datacenters } = await api.get("/api/v1/datacenters");
    const names = datacenters.filter((one) => one.state === "ok").map((one) => one.datacenter);
    if (names.length > 0) return names;
    await sleep(500);
  }
  throw new Trouble("No datacenter found at CONSUL_HTTP_ADDR. Check the address and the token.");
}

async function takeSnapshot(api, clusterId, datacenter, step) {
  const { id } = await api.post("/api/v1/snapshots", { clusterId, datacenter, mode: "consistent" });
  for (;;) {
    const row = await api.get(`/api/v1/snapshots/${id}`);
    if (row.state === "verified")
      return `index ${row.raftIndex}, ${(row.archiveBytes / 1_000).toFixed(0)} kB, verified`;
    if (row.state !== "taking") {
      throw new Trouble(
        `The snapshot of ${datacenter} ${row.state === "failed" ? "failed" : `is ${row.state}`}. ${row.failureText ?? ""}`,
      );
    }
    step.detail(row.progress?.phase ?? "");
    await sleep(200);
  }
}

async function takeFirstSnapshots(api, datacenters) {
  const { clusters } = await api.get("/api/v1/clusters");
  const cluster = clusters.find((one) => one.source === "environment") ?? clusters[0];
  if (cluster === undefined)
    throw new Trouble("Snapkeep knows no cluster, although CONSUL_HTTP_ADDR is set.");
  for (const datacenter of datacenters ?? (await knownDatacenters(api))) {
    await withStep(`Taking a snapshot of ${datacenter}`, (step) =>
      takeSnapshot(api, cluster.id, datacenter, step),
    );
  }
}

function printClosing({ url, password, folder }) {
  const bold = (text) => progress.paint("bold", text);
  say(`
  ${bold("Snapkeep is ready")}

    Address     ${bold(url)}
    Username    ${bold(username)}
    Password    ${bold(password)}
    Data        ${shortPath(folder)} (deleted when the demo ends)

  Press Ctrl-C to stop the demo.`);
}

async function main() {
  checkNode();
  const address = await choosePort();
  await ensureBuilt();
  const folder = makeDemoFolder();
  const stop = async () => {
    await stopAll();
    removeDemoFolder(folder);
  };
  let isEnding = false;
  // Ctrl-C is the normal way to end a demo, so the exit code is 0.
  endOnSignals(
    async () => {
      isEnding = true;
      say("\nStopping Snapkeep and Consul");
      await stop();
    },
    { code: 0 },
  );
  try {
    const server = await runDemo(address, folder);
    if (!isOnce) throw await afterTheEnd(server);
  } catch (error) {
    // Errors during the shutdown are expected.
    if (isEnding) return await new Promise(() => {});
    await stop();
    throw error;
  }
  await stop();
  say("Stopped.");
}

/** Resolves if the server ends without a Ctrl-C. */
async function afterTheEnd(server) {
  const { output } = await server.ended;
  return new Trouble(`${lastLines(output, 20)}\n\nSnapkeep exited unexpectedly.`);
}

/** Starts the demo and prints its instructions. Resolves with the running server. */
async function runDemo({ host, port }, folder) {
  const consul = await prepareConsul();
  const { server, setupToken } = await withStep("Starting Snapkeep", () =>
    startSnapkeep({ host, port, env: { ...consul.env, SNAPKEEP_DATA: folder } }),
  );
  const url = `http://${host}:${port}`;
  const password = randomBytes(12).toString("base64url");
  const api = new ApiClient(url);
  await withStep("Creating the administrator", () =>
    api.post("/api/v1/setup", { setupToken, username, password }).then(() => ""),
  );
  await takeFirstSnapshots(api, consul.datacenters);
  // The user's own cluster isn't changed.
  if (!isOnce && consul.consul !== undefined)
    await withStep("Giving dc1 a past", (step) =>
      tellStory({ api, consul: consul.consul, dataFolder: folder }, (text) => step.detail(text)),
    );
  const page = consul.consul === undefined ? "/" : "/datacenters/c-environment/dc1";
  printClosing({ url: `${url}${page}`, password, folder });
  return server;
}

await runMain(main);
