import { mkdirSync } from "node:fs";
import path from "node:path";
import { inputsFor } from "#testing/data/operation-inputs.ts";
import type { ClusterWorld } from "#testing/fixtures/access-world.ts";
import type { OperationName } from "#testing/runtime.ts";
import type { BenchStage } from "../stage.ts";
import type { FleetInstallation } from "./installation.ts";

export type FleetRoundKit = { installation: FleetInstallation; clusterId: string; days: number };
/** Runs some work, and notes its times under a name. */
export type MeasureLap = (name: string, kind: string, work: () => Promise<unknown>) => Promise<void>;
type SpareId = "takenId" | "spareDestinationId" | "spareClusterId" | "channelId";
type World = ClusterWorld &
  Partial<Record<SpareId, string>> & { clusterName?: string | null; warnings?: string[] };
type Endpoint = { operation: OperationName; method: string };
type Output = { id: string; url?: string; lines?: { name: string; result: string }[] };

const dayMs = 86_400_000;
const formatDateDaysAgo = (daysAgo: number): string =>
  new Date(Date.now() - daysAgo * dayMs).toISOString().slice(0, 10);

/** Operations that create what others need, in their order: the name of its ID, and the operation that shows its end. */
const creating: Partial<Record<OperationName, [keyof ClusterWorld | SpareId, OperationName?]>> = {
  "snapshots.take": ["takenId", "snapshots.get"],
  "comparisons.start": ["comparisonId", "comparisons.get"],
  "drills.start": ["drillId", "drills.get"],
  "restores.startPreflight": ["preflightId", "restores.preflight"],
  "restores.start": ["restoreId", "restores.get"],
  "recoveries.plan": ["partialRestoreId", "recoveries.get"],
  "drills.saveSchedule": ["drillScheduleId"],
  "schedules.save": ["scheduleId"],
  "retention.save": ["retentionId"],
  "copies.saveDestination": ["spareDestinationId"],
  "clusters.create": ["spareClusterId"],
  "alerts.saveChannel": ["channelId"],
  "silences.create": ["silenceId"],
};

/** Every operation of the API once: first those that create something, and last those that remove something. */
function sortEndpoints(endpoints: readonly Endpoint[]): Endpoint[] {
  const first = Object.keys(creating);
  const rank = ({ operation, method }: Endpoint) =>
    first.includes(operation)
      ? first.indexOf(operation)
      : 100 + ["GET", "PUT", "POST", "PATCH", "DELETE"].indexOf(method);
  const sorted = endpoints.toSorted((a, b) => rank(a) - rank(b));
  return sorted.filter(
    ({ operation }, at) => sorted.findIndex((endpoint) => endpoint.operation === operation) === at,
  );
}

/** The inputs of the tests name objects and addresses that don't exist. These get the fleet's own. */
function buildInput(name: OperationName, world: World, { installation, days }: FleetRoundKit): object {
  const { consul, receiver, folder, destinationIds } = installation;
  const spare = path.join(folder, `spare-${world.clusterId}`);
  mkdirSync(spare, { recursive: true });
  const real: Record<string, string | undefined> = {
    "http://127.0.0.1:1": consul.address,
    "http://127.0.0.1:1/": receiver,
    "/mnt/nowhere": spare,
    "e-nothing": destinationIds[0],
    "e-nothing/s-nothing": `${destinationIds[0]}/${world.snapshotId}`,
    "n-nothing": world.channelId,
  };
  const changes: Partial<Record<OperationName, object>> = {
    "evidence.report": { from: formatDateDaysAgo(Math.min(days, 364)), to: formatDateDaysAgo(0) },
    "audit.export": { from: new Date(Date.now() - 7 * dayMs).toISOString() },
    // The oldest week fills a segment, which is read and checked. It stays, because it has today's setup, too.
    "audit.archive": { keepDays: Math.max(1, days - 7) },
    "restores.start": { accepted: world.warnings },
    "clusters.update": { name: world.clusterName },
    "clusters.remove": { id: world.spareClusterId },
    "snapshots.delete": { id: world.takenId },
    "copies.saveDestination": { enabled: false },
    // It has all copies read again, which would delay the next round by many minutes.
    "copies.confirmDestination": { id: world.spareDestinationId },
    "copies.removeDestination": { id: world.spareDestinationId },
  };
  const input: object = JSON.parse(JSON.stringify(inputsFor(world)[name]), (_, value) =>
    typeof value === "string" && Object.hasOwn(real, value) ? real[value] : value,
  );
  return { ...input, ...changes[name] };
}

/** Calls the operations on one cluster of the fleet. A rejected one is listed with its reason. */
export async function callEveryOperation(
  stage: BenchStage,
  kit: FleetRoundKit,
  measure: MeasureLap,
): Promise<void> {
  const dc = { clusterId: kit.clusterId, datacenter: "dc1" };
  const [latest] = (await stage.execute("snapshots.list", dc)).rows;
  // The other IDs are added by the operations that create their objects, which come first.
  const world = {
    ...dc,
    snapshotId: latest?.id,
    clusterName: latest?.clusterName,
    removalId: "m-nothing",
  } as World;
  for (const { operation: name, method } of sortEndpoints(await stage.ask("endpoints"))) {
    const input = buildInput(name, world, kit);
    const [idName, read] = creating[name] ?? [];
    await measure(name, method === "GET" ? "read" : "change", async () => {
      const output = (
        read
          ? (await stage.ask("runToEnd", { name, read, input })).row
          : await stage.ask("execute", { name, input })
      ) as Output;
      if (idName !== undefined) world[idName] = output.id;
      if (idName === "preflightId")
        world.warnings = output.lines?.filter(({ result }) => result === "warning").map((line) => line.name);
      if (output?.url?.startsWith("/") && name !== "snapshots.beginUpload") await stage.load(output.url);
    });
  }
}
