import { execFile } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import { findConsul } from "./consul-binary.mjs";
import { makeTempFolder } from "./leftovers.ts";

/** The result of a backup script. */
export interface Saved {
  code: number;
  /** The program's standard output and standard error. */
  said: string;
  /** The file that it wrote, or null. */
  archive: Buffer | null;
  file: string;
}

interface ScriptOptions {
  /** The value of `CONSUL_HTTP_ADDR`. */
  address: string;
  token?: string;
  args?: string[];
  /** The name and password for a proxy in front, the value of `CONSUL_HTTP_AUTH`. */
  auth?: string;
}

function run(program: string, args: string[], env: Record<string, string>, file: string): Promise<Saved> {
  return new Promise((resolve) => {
    const child = execFile(program, args, { env: { NODE_ENV: "test", ...env } }, (error, stdout, stderr) =>
      resolve({
        code: error === null ? 0 : (child.exitCode ?? -1),
        said: `${stdout}${stderr}`,
        archive: existsSync(file) ? readFileSync(file) : null,
        file,
      }),
    );
  });
}

const newFile = (): string => path.join(makeTempFolder("snapkeep-script-"), "backup.snap");

/** Runs `consul snapshot save` like cron. */
export async function saveWithConsul({
  address,
  token = "",
  args = [],
  auth = "",
}: ScriptOptions): Promise<Saved> {
  const { path: program } = await findConsul({ fetch: true });
  const file = newFile();
  const env = { CONSUL_HTTP_ADDR: address, CONSUL_HTTP_TOKEN: token, CONSUL_HTTP_AUTH: auth };
  return run(program, ["snapshot", "save", ...args, file], env, file);
}

/** Downloads the snapshot with `curl`, which writes nothing after an error status. */
export async function saveWithCurl({ address, token, args = [] }: ScriptOptions): Promise<Saved> {
  const file = newFile();
  const header = token === undefined ? [] : ["--header", `X-Consul-Token: ${token}`];
  const options = ["--silent", "--show-error", "--output", file, "--write-out", "%{http_code}"];
  return run("curl", [...options, ...header, ...args, address], {}, file);
}
