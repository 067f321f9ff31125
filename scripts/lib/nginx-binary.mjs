/** Finds an nginx for the proxy tests, or unpacks Debian's package without installing it. */
import { execFile } from "node:child_process";
import path from "node:path";
import { promisify } from "node:util";
import { findOnPath } from "../../testing/consul-binary.mjs";
import { unpackFromDebian } from "./debian-package.mjs";
import { inRepo } from "./paths.mjs";

const run = promisify(execFile);
const folder = inRepo(".cache", "nginx");
const cached = path.join(folder, "usr", "sbin", "nginx");

/**
 * Searches NGINX_BIN, the PATH, /usr/sbin (which isn't on every user's PATH), the cached copy, and then Debian's
 * package.
 *
 * @param {{ say?: (text: string) => void }} [options]
 * @returns {Promise<string | null>} null if there is none. The tests that need it are skipped by name then.
 */
export async function findNginx({ say = () => {} } = {}) {
  const candidates = [process.env.NGINX_BIN, await findOnPath(["nginx"]), "/usr/sbin/nginx", cached];
  for (const file of candidates) if (file && (await runs(file))) return file;
  try {
    say("Fetching Debian's nginx package (0.5 MB) for the tests behind a proxy");
    await unpackFromDebian(["nginx"], folder);
    if (await runs(cached)) return cached;
    say("Debian's nginx doesn't run on this host");
  } catch (error) {
    say(`nginx isn't installed and couldn't be fetched: ${error.message.trim().split("\n").at(-1)}`);
  }
  return null;
}

/** @param {string} file */
async function runs(file) {
  return run(file, ["-v"], { timeout: 20_000 }).then(
    () => true,
    () => false,
  );
}
