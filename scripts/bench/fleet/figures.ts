// @ts-nocheck
import { chmodSync, mkdirSync, readdirSync, statSync, writeFileSync } from "node:fs";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { startPostgresqlServer } from "../../../testing/postgresql-server.ts";
import { bundleInto } from "../../lib/build/bundle.ts";
import { toRepoPath } from "../../lib/paths.ts";
import { findNextFreePort } from "../../lib/port.ts";
import { ScriptError } from "../../lib/script-error.ts";
import { startConsul } from "../stage.ts";
import { createInstallation } from "./installation.ts";
import { createMemoryLimit } from "./memory-limit.ts";
import { startReceiver } from "./receiver.ts";
import { runRound } from "./round.ts";
import { toRows } from "./rows.ts";

const limitBytes = 512e6;

/** It doesn't wait for the disk, so that the history is added quickly. */
async function startPostgresql(programs, sandbox) {
  const port = await findNextFreePort(8800, "127.0.0.1");
  if (port === null) throw new ScriptError("There is no free port for PostgreSQL.");
  const folder = path.join(sandbox, "fleet-postgresql-server");
  mkdirSync(folder);
  chmodSync(sandbox, 0o755);
  const { child, url } = await startPostgresqlServer({ programs, folder, port });
  const ended = new Promise((resolve) => child.once("exit", resolve));
  return { url, stop: () => (child.kill("SIGQUIT") ? ended : undefined) };
}

function readBackupBytes({ folder }) {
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
export async function measureFleet({ days, databases, programs, folder, environment }, step) {
  await bundleInto(folder, { inputs: "testing/data/operation-inputs.ts" });
  const { inputsFor } = await import(pathToFileURL(path.join(folder, "inputs.mjs")).href);
  const consul = await startConsul({ kind: "noise", keys: 0 }, environment);
  const receiver = await startReceiver();
  const postgresql = databases.includes("postgresql") ? await startPostgresql(programs, folder) : null;
  const limit = createMemoryLimit(limitBytes);
  try {
    const fleets = [];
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
      const sizes = await Promise.all(fleets.map(({ installation }) => installation.seed(...args)));
      for (const [at, { installation, rounds }] of fleets.entries()) {
        const kit = { installation, inputsFor, days, through: limit?.through ?? [] };
        const measured = await runRound({ ...kit, clusterId: installation.clusterIds.at(-1 - round) }, step);
        rounds.push({ ...measured, sizes: sizes[at], backupBytes: readBackupBytes(installation) });
        const laps = JSON.stringify(fleets.map(({ database, rounds }) => ({ database, rounds })));
        writeFileSync(toRepoPath(".cache", "fleet-bench.json"), laps);
      }
    }
    return fleets.flatMap((fleet) => toRows({ ...fleet, isLimited: limit !== null }));
  } finally {
    await Promise.all([consul.stop(), receiver.stop(), postgresql?.stop()]);
    limit?.remove();
  }
}
