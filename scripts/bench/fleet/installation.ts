import { mkdirSync } from "node:fs";
import path from "node:path";
import { startSnapkeep } from "../../lib/demo/demo-server.ts";
import { findNextFreePort } from "../../lib/port.ts";
import type { Variables } from "../../lib/run.ts";
import { ScriptError } from "../../lib/script-error.ts";
import { runForResults } from "../commands.ts";
import { type BenchConsul, BenchStage, bundlePreloads, signIn } from "../stage.ts";
import type { FleetSizes } from "./sizes.ts";

type Fleet = { folder: string; consul: BenchConsul; receiver: string; datacenters?: number };
export type FleetInstallation = Awaited<ReturnType<typeof createInstallation>>;

const host = "127.0.0.1";
export const fleetSize = 50;
const destinations = ["first", "second"];
const usualRules = { last: 24, hourly: 96, daily: 30, weekly: 12, monthly: 12, leastDays: 1 };

/** A Snapkeep in `folder` with a fleet of clusters, which all have the address of one Consul server. */
export async function createInstallation({
  folder,
  consul,
  receiver,
  environment,
  datacenters = fleetSize,
}: Fleet & { environment: Variables }) {
  const data = path.join(folder, "data");
  mkdirSync(data, { recursive: true });
  const env = {
    ...environment,
    SNAPKEEP_DATA: data,
    SNAPKEEP_LOG_LEVEL: "error",
    CONSUL_HTTP_ADDR: consul.address,
  };
  const preload = await bundlePreloads(folder, true);
  let cookie: string | null = null;

  async function start(through: string[] = []): Promise<BenchStage> {
    const port = await findNextFreePort(8700, host);
    if (port === null) throw new ScriptError("No port from 8700 to 8799 is free.");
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
    const stage = new BenchStage({
      consul: { ...consul, stop: async () => undefined },
      server,
      url,
      data,
      cookie,
    });
    await stage.ask("untilActive");
    return stage;
  }

  const seed = (...args: string[]) =>
    runForResults<FleetSizes>("fleet/seed.ts", args, env, "The history could not be added");

  await using stage = await start();
  const made = await setUp(stage, { folder, consul, receiver, datacenters });
  return { ...made, folder, consul, receiver, start, seed };
}

/** Creates the settings through Snapkeep's operations, and the real rows of which the history is made. */
async function setUp(
  stage: BenchStage,
  { folder, consul, receiver, datacenters }: Required<Fleet>,
): Promise<{ clusterIds: string[]; destinationIds: string[] }> {
  const clusterIds = [await stage.findCluster()];
  const destinationIds = [];
  for (const name of destinations) {
    const config = { kind: "folder", path: path.join(folder, name) } as const;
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
  for (const job of ["summarize", "copy"] as const) await stage.ask("job", { job });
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
