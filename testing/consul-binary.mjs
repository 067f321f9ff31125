/**
 * Finds a Consul binary, or downloads Debian's without changing the system.
 *
 * This file runs before any package is installed, so it only uses Node's own modules.
 */
import { execFile } from "node:child_process";
import {
  access,
  chmod,
  constants,
  mkdir,
  mkdtemp,
  readdir,
  readFile,
  rename,
  rm,
  writeFile,
} from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";

const run = promisify(execFile);
const repoRoot = fileURLToPath(new URL("..", import.meta.url));
const checkoutCache = path.join(repoRoot, ".cache", "consul");
const debianKeyring = "/usr/share/keyrings/debian-archive-keyring.gpg";
/** The last Debian release that ships a `consul` package (1.8.7). */
const debianSuite = "bullseye";
const lockWaitMs = 5 * 60_000;

const howToInstall =
  "Install Consul (https://developer.hashicorp.com/consul/install) so that `consul` is on the PATH, " +
  "or set CONSUL_BIN to the path of a consul binary.";

/**
 * @typedef {{ path: string, version: string, source: "CONSUL_BIN" | "PATH" | "cache" | "debian" }} ConsulBinary
 */

/**
 * Searches CONSUL_BIN, the PATH, the cached copy, and then (only with `fetch`) Debian's package.
 *
 * @param {{ fetch: boolean, say?: (text: string) => void, cacheFolder?: string }} options
 * @returns {Promise<ConsulBinary>}
 * @throws {Error} with instructions for the installation.
 */
export async function findConsul({ fetch, say = () => {}, cacheFolder = checkoutCache }) {
  const named = process.env.CONSUL_BIN;
  if (named) {
    const version = await consulVersion(named);
    if (version === null)
      throw new Error(`CONSUL_BIN names ${named}, which is not a working consul binary. ${howToInstall}`);
    return { path: path.resolve(named), version, source: "CONSUL_BIN" };
  }
  const onPath = await findOnPath(["consul"]);
  if (onPath !== null) {
    const version = await consulVersion(onPath);
    if (version !== null) return { path: onPath, version, source: "PATH" };
  }
  const cachedBinary = path.join(cacheFolder, "consul");
  const cached = await consulVersion(cachedBinary);
  if (cached !== null) return { path: cachedBinary, version: cached, source: "cache" };
  if (!fetch) throw new Error(`No consul binary was found. ${howToInstall}`);
  return fetchUnderLock(cachedBinary, say);
}

/**
 * Finds the first of these commands on the PATH.
 *
 * @param {string[]} names
 * @returns {Promise<string | null>}
 */
export async function findOnPath(names) {
  const folders = (process.env.PATH ?? "").split(path.delimiter).filter((folder) => folder !== "");
  for (const name of names) {
    for (const folder of folders) {
      const file = path.join(folder, name);
      if (await isExecutable(file)) return file;
    }
  }
  return null;
}

/** @param {string} file */
async function isExecutable(file) {
  try {
    await access(file, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

/**
 * The version of a binary ("1.8.7"), or null if it isn't a working consul.
 *
 * @param {string} file
 */
async function consulVersion(file) {
  try {
    const { stdout } = await run(file, ["version"], { timeout: 20_000 });
    return /Consul v(\d+\.\d+\.\d+)/.exec(stdout)?.[1] ?? null;
  } catch {
    return null;
  }
}

/**
 * Prevents parallel downloads: the second process waits and uses the first one's result.
 *
 * @param {string} cachedBinary
 * @param {(text: string) => void} say
 * @returns {Promise<ConsulBinary>}
 */
async function fetchUnderLock(cachedBinary, say) {
  const lockFolder = path.join(path.dirname(cachedBinary), ".lock");
  await mkdir(path.dirname(cachedBinary), { recursive: true });
  await takeLock(lockFolder, say);
  try {
    const ready = await consulVersion(cachedBinary);
    if (ready !== null) return { path: cachedBinary, version: ready, source: "cache" };
    await fetchFromDebian(cachedBinary, say);
    const version = await consulVersion(cachedBinary);
    if (version === null) throw new Error(`Debian's consul does not run on this machine. ${howToInstall}`);
    say(`Consul ${version} is ready in ${cachedBinary}`);
    return { path: cachedBinary, version, source: "debian" };
  } finally {
    await rm(lockFolder, { recursive: true, force: true });
  }
}

/** @param {string} lockFolder @param {(text: string) => void} say */
async function takeLock(lockFolder, say) {
  const giveUpAt = Date.now() + lockWaitMs;
  let told = false;
  for (;;) {
    try {
      await mkdir(lockFolder);
      await writeFile(path.join(lockFolder, "pid"), String(process.pid));
      return;
    } catch (error) {
      if (error.code !== "EEXIST") throw error;
    }
    // A killed process leaves its lock folder, which contains its process ID.
    if (!(await lockHolderLives(lockFolder)) || Date.now() > giveUpAt) {
      await rm(lockFolder, { recursive: true, force: true });
      continue;
    }
    if (!told) say("Another run is fetching Consul, waiting for it");
    told = true;
    await sleep(300);
  }
}

/** @param {string} lockFolder */
async function lockHolderLives(lockFolder) {
  const text = await readFile(path.join(lockFolder, "pid"), "utf8").catch(() => "");
  if (text === "") {
    // The owner may be between its mkdir and its write.
    await sleep(500);
    return (await readdir(lockFolder).catch(() => [])).length > 0;
  }
  try {
    process.kill(Number(text), 0);
    return true;
  } catch (error) {
    return error.code === "EPERM";
  }
}

/** @param {string} cachedBinary @param {(text: string) => void} say */
async function fetchFromDebian(cachedBinary, say) {
  const tools = ["apt-get", "dpkg", "dpkg-deb"];
  for (const tool of tools) {
    if ((await findOnPath([tool])) === null) {
      throw new Error(
        `No consul binary was found, and this is not a Debian system to take one from. ${howToInstall}`,
      );
    }
  }
  const architecture = (await run("dpkg", ["--print-architecture"])).stdout.trim();
  if (architecture !== "amd64" && architecture !== "arm64") {
    throw new Error(`Snapkeep knows no consul package for ${architecture}. ${howToInstall}`);
  }
  // apt downloads as the user _apt, who needs access to the folder.
  const work = await mkdtemp(path.join(tmpdir(), "snapkeep-apt-"));
  await chmod(work, 0o755);
  try {
    const mirror = await debianMirror(work);
    say(
      `Fetching Debian's consul package (${debianSuite}, about 20 MB) from the mirror that this system uses`,
    );
    const config = await privateAptState(
      work,
      `deb [arch=${architecture} signed-by=${debianKeyring}] ${mirror} ${debianSuite} main\n`,
    );
    await apt(config, ["update"], work);
    say("Downloading the package");
    await apt(config, ["download", "consul"], work);
    const packageFile = (await readdir(work)).find((name) => /^consul_.*\.deb$/.test(name));
    if (packageFile === undefined) throw new Error(`apt-get downloaded no consul package. ${howToInstall}`);
    say(`Unpacking ${packageFile}`);
    await unpack(path.join(work, packageFile), cachedBinary);
  } finally {
    await rm(work, { recursive: true, force: true });
  }
}

/**
 * Unpacks next to the cache, because a rename is only atomic within a file system.
 *
 * @param {string} packageFile
 * @param {string} cachedBinary
 */
async function unpack(packageFile, cachedBinary) {
  const folder = await mkdtemp(path.join(path.dirname(cachedBinary), ".unpack-"));
  try {
    await run("dpkg", ["-x", packageFile, folder]);
    await rename(path.join(folder, "usr", "bin", "consul"), cachedBinary);
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

/**
 * The Debian mirror in the system's own sources. apt only lists its targets after it has downloaded its lists, which a
 * new container lacks. The URLs of an update are always available.
 *
 * @param {string} work
 */
async function debianMirror(work) {
  const none = new Error(`This system's apt names no Debian mirror to take consul from. ${howToInstall}`);
  const listed = await run("apt-get", [
    "indextargets",
    "--format",
    "$(ORIGIN)|$(LABEL)|$(COMPONENT)|$(SITE)",
  ]);
  for (const line of listed.stdout.split("\n")) {
    const [origin, label, component, site] = line.split("|");
    if (origin === "Debian" && label === "Debian" && component === "main" && site) return site;
  }
  const empty = path.join(work, "no-lists");
  await mkdir(path.join(empty, "partial"), { recursive: true });
  const printed = await run("apt-get", ["-o", `Dir::State::lists=${empty}`, "update", "--print-uris"]).catch(
    () => null,
  );
  for (const line of printed?.stdout.split("\n") ?? []) {
    // Other archives (security, backports, a vendor's) have no plain release name.
    const match = /^'(\S+)\/dists\/(?:stable|oldstable|oldoldstable|testing|sid|[a-z]+)\/InRelease'/.exec(
      line,
    );
    if (match?.[1]?.replace(/\/$/, "").endsWith("/debian")) return match[1];
  }
  throw none;
}

/**
 * An apt that only uses files below `work`, with the system's proxy and network settings. The system's hooks are
 * disabled, because they would clean its caches after our update.
 *
 * @param {string} work
 * @param {string} sources
 */
async function privateAptState(work, sources) {
  for (const folder of ["state/lists/partial", "cache/archives/partial"]) {
    await mkdir(path.join(work, folder), { recursive: true });
  }
  await writeFile(path.join(work, "status"), "");
  await writeFile(path.join(work, "sources.list"), sources);
  const config = path.join(work, "apt.conf");
  await writeFile(
    config,
    [
      "#clear APT::Update::Pre-Invoke;",
      "#clear APT::Update::Post-Invoke;",
      "#clear APT::Update::Post-Invoke-Success;",
      `Dir::State "${work}/state";`,
      `Dir::State::lists "${work}/state/lists";`,
      `Dir::State::status "${work}/status";`,
      `Dir::Cache "${work}/cache";`,
      `Dir::Etc::sourcelist "${work}/sources.list";`,
      'Dir::Etc::sourceparts "/dev/null";',
      'Dir::Etc::preferences "/dev/null";',
      'Dir::Etc::preferencesparts "/dev/null";',
      `Dir::Log "${work}";`,
      'Acquire::Languages "none";',
      'Acquire::Retries "3";',
      "",
    ].join("\n"),
  );
  return config;
}

/**
 * @param {string} config
 * @param {string[]} command
 * @param {string} cwd apt-get downloads into the current folder.
 */
async function apt(config, command, cwd) {
  try {
    await run("apt-get", ["-c", config, "-q", ...command], {
      cwd,
      timeout: 10 * 60_000,
      maxBuffer: 16 * 1024 * 1024,
    });
  } catch (error) {
    const lastWords = String(error.stderr ?? error.message)
      .trim()
      .split("\n")
      .slice(-3)
      .join(" ");
    throw new Error(
      `apt-get ${command.join(" ")} failed while fetching consul: ${lastWords} ${howToInstall}`,
    );
  }
}
