import { spawn } from "node:child_process";
import { chmodSync, mkdirSync } from "node:fs";
import path from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { defer } from "#core/kernel/disposal.ts";
import { startPostgresqlServer } from "../../testing/postgresql-server.ts";
import { readAppFolder } from "../build.ts";
import { findFreePort } from "../lib/port.ts";
import type { Variables } from "../lib/run.ts";
import { ScriptError } from "../lib/script-error.ts";
import { serverEnvironment, serverFlags } from "../lib/server-flags.mjs";
import { type BenchFigure, toRow } from "./statistics.ts";

type Options = { folder: string; environment: Variables; programs: string };

const patienceMs = 120_000;

/** Two built servers on one PostgreSQL database and one data folder. */
async function openPair({ folder, environment, programs }: Options) {
  const workFolder = path.join(folder, "take-over");
  mkdirSync(path.join(workFolder, "postgresql"), { recursive: true });
  for (const sharedFolder of [folder, workFolder, path.join(workFolder, "postgresql")])
    chmodSync(sharedFolder, 0o755);
  const options = { programs, folder: path.join(workFolder, "postgresql"), isDurable: true };
  const database = await startPostgresqlServer({ ...options, port: await findFreePort() });
  const start = async () => {
    const port = await findFreePort();
    const address = `http://127.0.0.1:${port}`;
    const child = spawn(process.execPath, [...serverFlags, path.join(readAppFolder(), "main.mjs")], {
      stdio: "ignore",
      env: {
        ...serverEnvironment,
        ...process.env,
        ...environment,
        NODE_ENV: "production",
        SNAPKEEP_DATA: path.join(workFolder, "data"),
        SNAPKEEP_SECRET: "take-over-0123456789-0123456789-01234",
        SNAPKEEP_DATABASE_URL: database.url,
        SNAPKEEP_PORT: String(port),
      },
    });
    return { child, address };
  };
  return { database, start };
}

/** @returns null: it can't work now */
async function fetchState({ address }: { address: string }): Promise<"active" | "standing by" | null> {
  try {
    const answer = await fetch(`${address}/readyz`, { signal: AbortSignal.timeout(1_000) });
    if (!answer.ok) return null;
    return (await answer.text()).includes("standing by") ? "standing by" : "active";
  } catch {
    return null;
  }
}

async function measureUntil(what: string, isTrue: () => Promise<boolean>): Promise<number> {
  const startedMs = performance.now();
  while (!(await isTrue())) {
    if (performance.now() - startedMs > patienceMs) throw new ScriptError(`It took too long: ${what}.`);
    await pause(25);
  }
  return performance.now() - startedMs;
}

/** The time from `kill -9` of the active instance until the other one is active and renders a page. */
export async function measureTakeOver({
  runs,
  ...options
}: Options & { runs: number }): Promise<BenchFigure[]> {
  const { database, start } = await openPair(options);
  const times = [];
  let active = await start();
  using _servers = defer(() => [active, database].map(({ child }) => child.kill("SIGKILL")));
  const isActive = async (server: { address: string }) => (await fetchState(server)) === "active";
  await measureUntil("the first start", () => isActive(active));
  for (let run = 0; run < runs; run += 1) {
    const other = await start();
    await measureUntil("standing by", async () => (await fetchState(other)) === "standing by");
    // The pages are loaded soon after.
    await pause(3_000);
    active.child.kill("SIGKILL");
    const ms = await measureUntil("the takeover", () => isActive(other));
    const page = await fetch(`${other.address}/sign-in`);
    if (!page.ok) throw new ScriptError(`The page after the takeover answered ${page.status}.`);
    times.push(ms);
    active = other;
  }
  times.sort((a, b) => a - b);
  const formatSeconds = (ms: number) => `${(ms / 1_000).toFixed(1)} s`;
  const middle = times[Math.floor(times.length / 2)] ?? 0;
  const worst = times.at(-1) ?? 0;
  const name = "another instance takes over after kill -9";
  const target = { text: "< 15 s", isMet: worst < 15_000 };
  return [toRow({ name, ours: `${formatSeconds(middle)}, worst ${formatSeconds(worst)}`, target })];
}
