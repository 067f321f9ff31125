// @ts-nocheck
import { mkdirSync } from "node:fs";
import path from "node:path";
import { startSnapkeep } from "../../lib/demo/demo-server.ts";
import { toRepoPath } from "../../lib/paths.ts";
import { findNextFreePort } from "../../lib/port.ts";
import { runNode } from "../../lib/run.ts";
import { ScriptError } from "../../lib/script-error.ts";
import { Stage, signIn } from "../stage.ts";

const host = "127.0.0.1";
export const fleetSize = 50;
const destinations = ["first", "second"];
const usualRules = { last: 24, hourly: 96, daily: 30, weekly: 12, monthly: 12, leastDays: 1 };

/** A Snapkeep in `folder` with a fleet of clusters, which all have the address of one Consul server. */
export async function createInstallation({ folder, consul, receiver, environment, datacenters = fleetSize }) {
  const data = path.join(folder, "data");
  mkdirSync(data, { recursive: true });
  const env = {
    ...environment,
    SNAPKEEP_DATA: data,
    SNAPKEEP_LOG_LEVEL: "error",
    CONSUL_HTTP_ADDR: consul.address,
  };
  /** @type {string | null} */
  let cookie = null;

  /** @param {string[]} through */
  async function start(through = []) {
    const port = await findNextFreePort(8700, host);
    if (port === null) throw new ScriptError("No port from 8700 to 8799 is free.");
    const preload = [toRepoPath("scripts/bench/inside.mjs"), toRepoPath("scripts/bench/fleet/pauses.mjs")];
    const { server, setupToken } = await startSnapkeep({
      host,
      port,
      env,
      preload,
      through,
      isSetUp: cookie !== null,
    });
    const url = `http://${host}:${port}`;
    cookie ??= await signIn(url, setupToken);
    // Consul outlives this server.
    const stage = new Stage({ consul: { ...consul, stop: () => undefined }, server, url, data, cookie });
    await stage.ask("untilActive");
    return stage;
  }

  async function seed(...args) {
    const program = toRepoPath("scripts/bench/fleet/seed.ts");
    const { code, output } = await runNode([program, ...args], { env });
    if (code !== 0) throw new ScriptError(`The history could not be added:\n${output.slice(-2_000)}`);
    return JSON.parse(output.slice(output.indexOf("{")));
  }

  const stage = await start();
  const made = await setUp(stage, { folder, consul, receiver, datacenters }).finally(() => stage.close());
  return { ...made, folder, consul, receiver, start, seed };
}

/** Creates the settings through Snapkeep's operations, and the real rows of which the history is made. */
async function setUp(stage, { folder, consul, receiver, datacenters }) {
  await stage.findCluster();
  const clusterIds = [(await stage.execute("clusters.list", {})).clusters[0].id];
  const destinationIds = [];
  for (const name of destinations) {
    const config = { kind: "folder", path: path.join(folder, name) };
    mkdirSync(config.path);
    destinationIds.push(
      (await stage.execute("copies.saveDestination", { encryption: "none", name, config })).id,
    );
  }
  // The operations that read a value ask for this key.
  await fetch(`${consul.address}/v1/kv/a`, { method: "PUT", body: "a value" });
  const first = (await stage.take()).row;
  const template = (await stage.take()).row;
  await stage.execute("snapshots.note", { id: template.id, note: "template" });
  for (const job of ["summarize", "copy"]) await stage.ask("job", { job });
  await stage.remove(first.id);
  await stage.execute("alerts.saveChannel", { name: "on call", config: { kind: "slack", url: receiver } });
  // At the same time, because each new cluster starts a health check of all, unless one is running.
  const others = Array.from({ length: datacenters - 1 }, (_, at) =>
    stage.execute("clusters.create", { name: `cluster-${at + 1}`, addresses: [consul.address] }),
  );
  for (const { id } of await Promise.all(others)) clusterIds.push(id);
  for (const clusterId of clusterIds) {
    await stage.execute("schedules.save", { clusterId, cron: "0 * * * *", enabled: false });
    await stage.execute("retention.save", { clusterId, ...usualRules });
  }
  return { clusterIds, destinationIds };
}
