/** Finds `systemd-analyze`, which knows the system call sets of the filter in deploy/systemd. */
import { execFile } from "node:child_process";
import { chmod, readdir, writeFile } from "node:fs/promises";
import path from "node:path";
import { promisify } from "node:util";
import { findOnPath } from "../../testing/consul-binary.mjs";
import { unpackFromDebian } from "./debian-package.mjs";
import { inRepo } from "./paths.mjs";

const run = promisify(execFile);
const folder = inRepo(".cache", "systemd");
const cached = path.join(folder, "analyze");

/**
 * Searches the PATH, the cached copy, and then Debian's package. It also needs Python and libseccomp, which apt
 * requires.
 *
 * @param {{ say?: (text: string) => void }} [options]
 * @returns {Promise<string | null>} null if there is none. The tests that need it are skipped by name then.
 */
export async function findSystemdAnalyze({ say = () => {} } = {}) {
  for (const file of [await findOnPath(["systemd-analyze"]), cached])
    if (file && (await faultOf(file)) === null) return file;
  try {
    say("Fetching Debian's systemd package (5 MB) for the tests under its system call filter");
    await unpackFromDebian(["systemd", "libsystemd-shared"], folder);
    await writeStarter();
    const fault = await faultOf(cached);
    if (fault === null) return cached;
    throw new Error(fault);
  } catch (error) {
    const why = error.message.trim().split("\n").at(-1);
    say(`The tests under systemd's system call filter are skipped: ${why}`);
    return null;
  }
}

/** The program only searches its libraries in the paths of an installed one. */
async function writeStarter() {
  const files = await readdir(folder, { recursive: true });
  const library = files.find((name) => /libsystemd-shared-[^/]*\.so$/.test(name)) ?? "";
  const program = path.join(folder, "usr", "bin", "systemd-analyze");
  const libraries = path.join(folder, path.dirname(library));
  await writeFile(cached, `#!/bin/sh\nLD_LIBRARY_PATH='${libraries}' exec '${program}' "$@"\n`);
  await chmod(cached, 0o755);
}

/** @param {string} file */
async function faultOf(file) {
  const args = [
    inRepo("testing/faults/system-call-filter.py"),
    inRepo("deploy/systemd/snapkeep.service"),
    "true",
  ];
  const env = { ...process.env, SYSTEMD_ANALYZE: file };
  return run("python3", args, { env, timeout: 60_000 }).then(
    () => null,
    (error) => error.message,
  );
}
