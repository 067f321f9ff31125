import { execFile } from "node:child_process";
import { access, constants, stat } from "node:fs/promises";
import path from "node:path";
import { type AppError, createConflictError } from "#core/kernel/errors.ts";

type License = {
  readonly CONSUL_LICENSE?: string;
  readonly CONSUL_LICENSE_PATH?: string;
};
export type ConsulBinary = { readonly file: string; readonly version: string; readonly license?: License };
/** The environment variables that locate consul and its license. */
export type ConsulBinaryEnv = License & {
  readonly CONSUL_BIN?: string;
  readonly PATH?: string;
};

const versionTimeoutMs = 20_000;
const help = "Install Consul so that consul is on the PATH, or set CONSUL_BIN to the binary.";

/**
 * The file in CONSUL_BIN, or the first `consul` on the PATH. Fast, because it isn't run.
 * @throws AppError `conflict` with the searched locations.
 */
export async function locateConsul(env: ConsulBinaryEnv): Promise<string> {
  const file =
    env.CONSUL_BIN === undefined ? await findConsulOnPath(env.PATH ?? "") : path.resolve(env.CONSUL_BIN);
  if (file === null) throw toMissingError(`consul is not on Snapkeep's PATH. ${help}`);
  if (await isProgram(file)) return file;
  throw toMissingError(`CONSUL_BIN is set to ${file}, which isn't an executable. ${help}`);
}

/**
 * Finds the consul program and reads its version, so that a binary that can't run on this host is reported immediately.
 * @throws AppError `conflict`
 */
export async function findConsulBinary(env: ConsulBinaryEnv): Promise<ConsulBinary> {
  const file = await locateConsul(env);
  const version = await readBinaryVersion(file);
  if (version !== null) return { file, version, license: resolveLicensePath(env) };
  throw toMissingError(`${file} isn't a Consul binary for this host. ${help}`);
}

/** The path has to be absolute, because Consul runs in the drill's folder. */
function resolveLicensePath({ CONSUL_LICENSE, CONSUL_LICENSE_PATH: file }: License): License {
  return { CONSUL_LICENSE, CONSUL_LICENSE_PATH: file === undefined ? undefined : path.resolve(file) };
}

async function findConsulOnPath(folders: string): Promise<string | null> {
  for (const folder of folders.split(path.delimiter).filter((entry) => entry !== "")) {
    const file = path.resolve(folder, "consul");
    if (await isProgram(file)) return file;
  }
  return null;
}

async function isProgram(file: string): Promise<boolean> {
  try {
    await access(file, constants.X_OK);
    return (await stat(file)).isFile();
  } catch {
    return false;
  }
}

/** The program's version, such as `1.8.7`, or `1.8.7+ent` for Enterprise. null if it reports none. */
function readBinaryVersion(file: string): Promise<string | null> {
  return new Promise((resolve) => {
    execFile(
      file,
      ["version"],
      { timeout: versionTimeoutMs, env: { NODE_ENV: "production" } },
      (error, stdout) =>
        resolve(error === null ? (/Consul v(\d+\.\d+\.\d+\S*)/.exec(stdout)?.[1] ?? null) : null),
    );
  });
}

/** A program's version can be `2.1.0-dev` or `2.1.0+ent`, or contain the builder's name. In the catalog, its servers have `2.1.0`. */
export function stripVersionSuffix(version: string): string {
  return version.replace(/[-+].*/, "");
}

function toMissingError(userMessage: string): AppError {
  return createConflictError(userMessage);
}
