import { type ChildProcess, execFile, spawn } from "node:child_process";
import { chownSync, mkdirSync, writeFileSync } from "node:fs";
import path from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { promisify } from "node:util";
import pg from "pg";

const run = promisify(execFile);
const user = "snapkeep";
const password = "postgresql-of-a-test";
const startMs = 30_000;
/** PostgreSQL refuses to run as root. */
const nobody = 65_534;

type PostgresqlOptions = {
  /** The folder with `postgres` and `initdb`. */
  programs: string;
  /** It has to be empty, and every user must be able to reach it. */
  folder: string;
  port: number;
  /** What is committed survives a power cut, which tests don't need. */
  isDurable?: boolean;
  hasSocket?: boolean;
};

/** Starts an empty PostgreSQL on loopback. */
export async function startPostgresqlServer({
  programs,
  folder,
  port,
  isDurable = false,
  hasSocket = false,
}: PostgresqlOptions): Promise<{ child: ChildProcess; url: string }> {
  const isRoot = process.geteuid?.() === 0;
  const owner = isRoot ? { uid: nobody, gid: nobody } : {};
  const data = path.join(folder, "data");
  const passwordFile = path.join(folder, "password");
  mkdirSync(data, { mode: 0o700 });
  writeFileSync(passwordFile, password);
  if (isRoot) for (const one of [folder, data, passwordFile]) chownSync(one, nobody, nobody);
  const env = { NODE_ENV: "test", PATH: process.env.PATH, TMPDIR: folder, LC_ALL: "C" } as const;
  const about = ["-U", user, "-A", "scram-sha-256", `--pwfile=${passwordFile}`, "-E", "UTF8", "--locale=C"];
  await run(path.join(programs, "initdb"), ["-D", data, "--no-sync", ...about], {
    env,
    cwd: folder,
    ...owner,
  });
  const onDisk = isDurable ? "on" : "off";
  const settings = {
    port,
    listen_addresses: "127.0.0.1",
    unix_socket_directories: hasSocket ? folder : "",
    fsync: onDisk,
    synchronous_commit: onDisk,
    full_page_writes: onDisk,
    max_connections: 300,
  };
  const args = Object.entries(settings).flatMap(([name, value]) => ["-c", `${name}=${value}`]);
  const child = spawn(path.join(programs, "postgres"), ["-D", data, ...args], {
    env,
    cwd: folder,
    stdio: "ignore",
    ...owner,
  });
  const url = `postgresql://${user}:${password}@127.0.0.1:${port}/postgres`;
  const startedMs = performance.now();
  for (;;) {
    const client = new pg.Client({ connectionString: url });
    try {
      await client.connect();
      await client.end();
      return { child, url };
    } catch (error) {
      if (child.exitCode !== null || performance.now() - startedMs > startMs) {
        child.kill("SIGKILL");
        throw error;
      }
    }
    await pause(50);
  }
}
