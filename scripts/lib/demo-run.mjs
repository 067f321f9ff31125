// The demo, for `npm run demo`, `npm run dev` and `snapkeep demo`: starts a temporary Consul and Snapkeep, and takes first
// snapshots. Ctrl-C ends both.
// --once            ends after the first snapshots
// --port, --host    as for `snapkeep serve`
// CONSUL_HTTP_ADDR  uses that server (and the other CONSUL_* variables) instead of starting one
import { randomBytes } from "node:crypto";
import path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { findConsul } from "../../testing/consul-binary.mjs";
import { ApiClient } from "./api-client.mjs";
import { makeDemoFolder, removeDemoFolder } from "./demo-folder.mjs";
import { startSnapkeep } from "./demo-server.mjs";
import { nameCluster, tellStory, writeRoutes } from "./demo-story.mjs";
import { isPortFree, nextFreePort, wantedAddress } from "./port.mjs";
import { endOnSignals, start, stopAll } from "./run.mjs";
import { progress, say, withStep } from "./say.mjs";
import { readServeArguments } from "./serve-arguments.mjs";
import { withoutOwnSettings } from "./test-sandbox.mjs";
import { lastLines } from "./text.mjs";
import { Trouble } from "./trouble.mjs";

/**
 * @typedef {object} Programs what differs between a checkout and a package
 * @property {string} command how the user starts the demo
 * @property {string} [server] the server's program
 * @property {boolean} [reloads] runs the server from its sources instead
 * @property {Record<string, string>} [env] more variables for the server
 * @property {string[]} consulArguments Node's arguments for demo-consul.ts
 * @property {() => Promise<unknown>} [build]
 * @property {(demoFolder: string) => string} [consulCache] the folder for a downloaded Consul
 */

const username = "admin";

function readArguments(args) {
  try {
    const { env, unknown } = readServeArguments(args.filter((one) => one !== "--once"));
    for (const argument of unknown) say(`Ignored unknown argument ${argument}.`);
    return { env, isOnce: args.includes("--once") };
  } catch (error) {
    throw new Trouble(error.message);
  }
}

async function choosePort(flags) {
  const { host, port, isExplicit } = wantedAddress({ ...process.env, ...flags });
  if (await isPortFree(port, host)) return { host, port };
  if (isExplicit)
    throw new Trouble(
      `Port ${port} is already in use. Stop the other process, or choose another port with --port.`,
    );
  const free = await nextFreePort(port + 1, host);
  if (free === null) throw new Trouble(`Port ${port} and the next ones are in use. Choose one with --port.`);
  say(`Port ${port} is in use. The demo uses ${free} instead.`);
  return { host, port: free };
}

/** @returns the program for a temporary Consul, or null if the user has named a server. */
async function fetchConsul({ command, consulCache }, folder) {
  if (process.env.CONSUL_HTTP_ADDR?.trim()) return null;
  return findConsul({ fetch: true, say, cacheFolder: consulCache?.(folder) }).catch((error) => {
    throw new Trouble(`${error.message}\nOr use your own Consul: CONSUL_HTTP_ADDR=<address> ${command}`);
  });
}

/** Resolves with the child's message that contains Consul's address. */
function startConsul(binary, { consulArguments }, folder, step) {
  const consul = start(process.execPath, consulArguments, {
    ipc: true,
    env: { ...withoutOwnSettings(), CONSUL_BIN: binary.path, TMPDIR: folder },
  });
  return new Promise((resolve, reject) => {
    consul.child.on("message", (/** @type {any} */ message) => {
      if (message.kind === "doing") step.detail(message.text);
      if (message.kind === "ready") resolve({ ...message, version: binary.version, program: binary.path });
      if (message.kind === "failed") reject(new Trouble(`The demo's Consul did not start: ${message.text}`));
    });
    void consul.ended.then(({ output }) => reject(new Trouble(`The demo's Consul exited.\n${output}`)));
  });
}

/**
 * The variables for Snapkeep: the address of the temporary Consul, or the user's own variables for Consul. Never those of
 * a real Snapkeep on this host, whose database and archives the demo would use.
 */
async function prepareConsul(binary, programs, folder) {
  if (binary === null) {
    say(`Using the Consul server at CONSUL_HTTP_ADDR (${process.env.CONSUL_HTTP_ADDR?.trim()}).`);
    const ofConsul = Object.entries(process.env).filter(([name]) => name.startsWith("CONSUL_"));
    return {
      env: { ...withoutOwnSettings(), ...Object.fromEntries(ofConsul), SNAPKEEP_DEMO: "true" },
      datacenters: null,
    };
  }
  const consul = await withStep("Starting Consul", (step) => startConsul(binary, programs, folder, step));
  say(`  Consul ${consul.version} at ${consul.address}; leader of dc1 is ${consul.leader}`);
  return {
    env: {
      ...withoutOwnSettings(),
      CONSUL_HTTP_ADDR: consul.address,
      CONSUL_HTTP_TOKEN: consul.token,
      CONSUL_BIN: consul.program,
      SNAPKEEP_DEMO: commandsToTry(consul).join("\n"),
    },
    datacenters: consul.datacenters,
    consul,
  };
}

function commandsToTry({ address, token, stop }) {
  const header = `-H "X-Consul-Token: ${token}"`;
  return [
    `curl -X DELETE ${header} "${address}/v1/kv/payments/routes/?recurse"`,
    `curl -o demo.snap ${header} "${address}/v1/snapshot"`,
    stop,
  ];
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
  if (cluster === undefined) throw new Trouble("Snapkeep has no cluster, although CONSUL_HTTP_ADDR is set.");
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
    Data        ${folder} (deleted when the demo ends)
`);
}

/**
 * @param {string[]} args
 * @param {Programs} programs
 */
export async function runDemo(args, programs) {
  const { env, isOnce } = readArguments(args);
  const address = await choosePort(env);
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
    const server = await startDemo({ ...address, isOnce, folder }, programs);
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
async function startDemo({ host, port, isOnce, folder }, programs) {
  // Consul comes first, because the build takes minutes and is of no use without it.
  const binary = await fetchConsul(programs, folder);
  await programs.build?.();
  const consul = await prepareConsul(binary, programs, folder);
  const dataFolder = path.join(folder, "data");
  const { server, setupToken } = await withStep("Starting Snapkeep", () =>
    startSnapkeep({
      host,
      port,
      program: programs.server,
      reloads: programs.reloads,
      env: { ...consul.env, ...programs.env, SNAPKEEP_DATA: dataFolder },
    }),
  );
  const url = `http://${host}:${port}`;
  const password = randomBytes(12).toString("base64url");
  const api = new ApiClient(url);
  await withStep("Creating the administrator", () =>
    api.post("/api/v1/setup", { setupToken, username, password }).then(() => ""),
  );
  // The user's own cluster isn't changed.
  const hasStory = !isOnce && consul.consul !== undefined;
  if (consul.consul !== undefined) await nameCluster(api);
  if (hasStory) await writeRoutes(consul.consul);
  await takeFirstSnapshots(api, consul.datacenters);
  if (hasStory)
    await withStep("Creating a history for dc1", (step) =>
      tellStory({ api, consul: consul.consul, dataFolder }, (text) => step.detail(text)),
    );
  const page = consul.consul === undefined ? "/" : "/datacenters/c-environment/dc1";
  printClosing({ url: `${url}${page}`, password, folder: dataFolder });
  if (!isOnce) say("  Press Ctrl-C to stop the demo.");
  return server;
}
