/** Finds PostgreSQL's programs for the tests, or has micromamba install conda-forge's. */
import { execFile } from "node:child_process";
import { readdir, realpath } from "node:fs/promises";
import path from "node:path";
import { promisify } from "node:util";
import { findOnPath } from "../../testing/consul-binary.mjs";
import { inRepo } from "./paths.mjs";

const run = promisify(execFile);
const oldest = 15;
const cached = inRepo(".cache", "postgresql");
/** Debian keeps the server's programs off the PATH, in a folder per version. */
const debian = "/usr/lib/postgresql";

/**
 * Looks at POSTGRESQL_BIN, the PATH, Debian's folders and the cached copy, then asks micromamba.
 *
 * @param {{ say?: (text: string) => void }} [options]
 * @returns {Promise<string | null>} the folder with `postgres` and `initdb`; null if there is none of version 15 or newer
 */
export async function findPostgresql({ say = () => {} } = {}) {
  const versions = await readdir(debian).catch(() => []);
  const onPath = await findOnPath(["postgres"]);
  const candidates = [
    process.env.POSTGRESQL_BIN,
    onPath === null ? null : path.dirname(await realpath(onPath)),
    ...versions
      .sort((one, other) => Number(other) - Number(one))
      .map((name) => path.join(debian, name, "bin")),
    path.join(cached, "bin"),
  ];
  for (const folder of candidates) if (folder && (await isUsable(folder))) return folder;
  const micromamba = await findOnPath(["micromamba"]);
  if (micromamba === null) {
    say("PostgreSQL isn't installed. On Debian or Ubuntu: apt-get install postgresql");
    return null;
  }
  say("Installing PostgreSQL from conda-forge for the tests");
  try {
    await run(micromamba, ["create", "-y", "-q", "-p", cached, "-c", "conda-forge", "postgresql"], {
      timeout: 10 * 60_000,
    });
  } catch (error) {
    say(`PostgreSQL couldn't be installed: ${error.message.trim().split("\n").at(-1)}`);
  }
  return (await isUsable(path.join(cached, "bin"))) ? path.join(cached, "bin") : null;
}

/** @param {string} folder */
async function isUsable(folder) {
  const { stdout } = await run(path.join(folder, "postgres"), ["--version"]).catch(() => ({ stdout: "" }));
  return Number(/ (\d+)/.exec(stdout)?.[1] ?? 0) >= oldest;
}
