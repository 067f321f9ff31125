import { chmodSync, mkdirSync, readdirSync, statSync, writeFileSync } from "node:fs";
import path from "node:path";
import { startPostgresqlServer } from "../../../testing/postgresql-server.ts";
import { toRepoPath } from "../../lib/paths.ts";
import { findNextFreePort } from "../../lib/port.ts";
import type { Variables } from "../../lib/run.ts";
import type { ProgressStep } from "../../lib/say.ts";
import { ScriptError } from "../../lib/script-error.ts";
import { startConsul } from "../stage.ts";
import type { BenchFigure } from "../statistics.ts";
import { createInstallation, type FleetInstallation } from "./installation.ts";
import { createMemoryLimit } from "./memory-limit.ts";
import { startReceiver } from "./receiver.ts";
import { runRound } from "./round.ts";
import { type FleetRound, toRows } from "./rows.ts";

/** `programs` is the folder with PostgreSQL's programs, if that is one of the databases. */
type Options = {
  days: number;
  databases: string[];
  programs: string | null;
  folder: string;
  environment: Variables;
};

const limitBytes = 512e6;

/** It doesn't wait for the disk, so that the history is added quickly. */
async function startPostgresql(
  programs: string,
  sandbox: string,
): Promise<AsyncDisposable & { url: string }> {
  const port = await findNextFreePort(8800, "127.0.0.1");
  if (port === null) throw new ScriptError("There is no free port for PostgreSQL.");
  const folder = path.join(sandbox, "fleet-postgresql-server");
  mkdirSync(folder);
  chmodSync(sandbox, 0o755);
  const { child, url } = await startPostgresqlServer({ programs, folder, port });
  const ended = new Promise((resolve) => child.once("exit", resolve));
  return { url, [Symbol.asyncDispose]: async () => void (child.kill("SIGQUIT") && (await ended)) };
}

function readBackupBytes({ folder }: FleetInstallation): number {
  const backups = path.join(folder, "first");
  const names = readdirSync(backups).includes("snapkeep-database")
    ? readdirSync(path.join(backups, "snapkeep-database"), { recursive: true, encoding: "utf8" })
    : [];
  return Math.max(0, ...names.map((name) => statSync(path.join(backups, "snapkeep-database", name)).size));
}

/**
 * A year of 50 datacenters on each database, and then the same with ten times the stored snapshots. The histories are
 * added at the same time, and the rounds run one after the other.
 */
export async function measureFleet(
  { days, databases, programs, folder, environment }: Options,
  step: ProgressStep,
): Promise<BenchFigure[]> {
  using limit = createMemoryLimit(limitBytes);
  await using running = new AsyncDisposableStack();
  const consul = await startConsul({ kind: "noise", keys: 0 }, environment);
  running.defer(consul.stop);
  const receiver = await startReceiver();
  running.defer(receiver.stop);
  await using postgresql = programs === null ? null : await startPostgresql(programs, folder);
  const fleets: { database: string; installation: FleetInstallation; rounds: FleetRound[] }[] = [];
  for (const database of databases) {
    step.detail(`setting up ${database}`);
    const databaseEnvironment = {
      ...environment,
      SNAPKEEP_DATABASE_URL: database === "sqlite" ? undefined : postgresql?.url,
    };
    const options = {
      folder: path.join(folder, `fleet-${database}`),
      receiver: receiver.url,
      environment: databaseEnvironment,
    };
    fleets.push({ database, installation: await createInstallation({ ...options, consul }), rounds: [] });
  }
  for (const [round, args] of [["history", String(days)], ["tenfold"]].entries()) {
    step.detail(`adding rows (${args[0]})`);
    const seeded = await Promise.all(
      fleets.map(async (fleet) => ({ ...fleet, sizes: await fleet.installation.seed(...args) })),
    );
    for (const { installation, rounds, sizes } of seeded) {
      const clusterId = installation.clusterIds.at(-1 - round) ?? "";
      const measured = await runRound({ installation, days, clusterId }, limit?.through ?? [], step);
      rounds.push({ ...measured, sizes, backupBytes: readBackupBytes(installation) });
      const laps = JSON.stringify(fleets.map(({ database, rounds }) => ({ database, rounds })));
      writeFileSync(toRepoPath(".cache", "fleet-bench.json"), laps);
    }
  }
  return fleets.flatMap(({ database, rounds }) => toRows(database, rounds, limit !== null));
}
