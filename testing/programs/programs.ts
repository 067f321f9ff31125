// @ts-nocheck
// The programs that the demo, the tests and the benchmarks need. `npm run doctor` lists them.
import { readdir, readFile, realpath } from "node:fs/promises";
import { homedir } from "node:os";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { repoRoot, toRepoPath } from "./checkout.ts";
import { findOnPath, outputOf, versionOf } from "./commands.ts";
import {
  aptPackage,
  condaPackage,
  debiansChromium,
  debiansConsul,
  hashicorpsConsul,
  npmPackages,
  playwrightsChromium,
} from "./sources.ts";

/**
 * @typedef {object} Program
 * @property {string} name
 * @property {string} variable the environment variable with which a user chooses one
 * @property {string} [pathMeans] if its path isn't the program's file
 * @property {(cache: string) => Promise<(string | null)[]>} paths where it can be, in the order of preference
 * @property {(file: string) => Promise<string | null>} version null if it can't be used
 * @property {import("./sources.ts").Source[]} sources those that also work in closed networks come first
 * @property {Record<string, string>} packages its packages by package manager
 * @property {string} otherwise how to install it with none of these
 * @property {boolean} [needsLinux]
 */

const azuriteLists = toRepoPath("testing", "azurite");
/** @param {string} name */
const everywhere = (name) => ({ "apt-get": name, dnf: name, apk: name, pacman: name, brew: name });

/** @type {Record<string, Program>} */
export const programs = {
  consul: {
    name: "Consul",
    variable: "CONSUL_BIN",
    paths: async (cache) => [findOnPath(["consul"]), path.join(cache, "consul")],
    version: (file) => versionOf(file, "version", /Consul v(\d+\.\d+\.\d+)/),
    sources: [debiansConsul, hashicorpsConsul],
    packages: { pacman: "consul", brew: "hashicorp/tap/consul" },
    otherwise: "Install it from https://developer.hashicorp.com/consul/install",
  },
  postgresql: {
    name: "PostgreSQL 15+",
    variable: "POSTGRESQL_BIN",
    pathMeans: "the folder with postgres and initdb",
    paths: async (cache) => [...(await postgresqlFolders()), path.join(cache, "bin")],
    async version(folder) {
      const version = await versionOf(path.join(folder, "postgres"), "--version", / (\d[\d.]*)/);
      return Number.parseInt(version ?? "", 10) >= 15 ? version : null;
    },
    sources: [condaPackage("postgresql"), aptPackage("postgresql", /\/postgresql\/\d+\/bin\//)],
    packages: {
      ...everywhere("postgresql"),
      dnf: "postgresql-server postgresql-contrib",
      apk: "postgresql postgresql-contrib",
      brew: "postgresql@17",
    },
    otherwise: "Install it from https://www.postgresql.org/download/",
  },
  s3: {
    name: "MinIO or versitygw",
    variable: "S3_BIN",
    paths: async (cache) => [
      findOnPath(["versitygw", "minio"]),
      path.join(process.env.GOPATH ?? path.join(homedir(), "go"), "bin", "versitygw"),
      path.join(cache, "bin", "minio"),
    ],
    version: (file) => versionOf(file, "--version", /version\W+(\S+)/i),
    sources: [condaPackage("minio-server")],
    packages: {},
    otherwise: "Run `go install github.com/versity/versitygw/cmd/versitygw@latest`",
  },
  // Microsoft's test server for Azure has as many packages as Snapkeep, so it has a lock file of its own.
  azurite: {
    name: "Azurite",
    variable: "AZURITE_PROGRAM",
    async paths(cache) {
      const [wanted, installed] = await Promise.all(
        [azuriteLists, cache].map((folder) => textOf(folder, "package-lock.json")),
      );
      return wanted === installed ? [path.join(cache, "node_modules/azurite/dist/src/blob/main.js")] : [];
    },
    version: async (file) =>
      JSON.parse((await textOf(file, "../../../../package.json")) ?? "{}").version ?? null,
    sources: [npmPackages(azuriteLists)],
    packages: {},
    otherwise: "Check with `npm ping` that npm reaches its registry",
  },
  chromium: {
    name: "Chromium",
    variable: "CHROMIUM_BIN",
    // The headless shell renders the same pages with a quarter less work. Ubuntu's chromium-browser can be a mere stub.
    paths: async () => [
      ...[
        "chromium-headless-shell",
        "chromium",
        "google-chrome",
        "google-chrome-stable",
        "chromium-browser",
      ].map((name) => findOnPath([name])),
      await playwrightsBrowser(),
    ],
    version: (file) => versionOf(file, "--version"),
    sources: [debiansChromium, playwrightsChromium],
    packages: { "apt-get": "chromium", dnf: "chromium", apk: "chromium", pacman: "chromium" },
    otherwise: "Run `npx playwright install --with-deps chromium`",
  },
  nginx: {
    name: "nginx",
    variable: "NGINX_BIN",
    paths: async (cache) => [findOnPath(["nginx"]), "/usr/sbin/nginx", path.join(cache, "bin", "nginx")],
    version: (file) => versionOf(file, "-v"),
    sources: [aptPackage("nginx", /\/sbin\/nginx$/)],
    packages: everywhere("nginx"),
    otherwise: "Install it from https://nginx.org/en/download.html",
  },
  age: {
    name: "age",
    variable: "AGE_BIN",
    paths: async (cache) => [findOnPath(["age"]), path.join(cache, "bin", "age")],
    version: (file) => versionOf(file, "--version", /(\S+)/),
    sources: [aptPackage("age", /\/bin\/age$/)],
    packages: everywhere("age"),
    otherwise: "Run `go install filippo.io/age/cmd/age@latest`",
  },
  // Debian's prometheus contains it or depends on it. That of conda-forge has only the server.
  promtool: {
    name: "promtool",
    variable: "PROMTOOL_BIN",
    paths: async (cache) => [findOnPath(["promtool"]), path.join(cache, "bin", "promtool")],
    version: (file) => versionOf(file, "--version", /version (\S+)/),
    sources: [aptPackage("prometheus", /\/bin\/promtool$/)],
    packages: { "apt-get": "prometheus", apk: "prometheus", pacman: "prometheus", brew: "prometheus" },
    otherwise: "Install it from https://prometheus.io/download/",
  },
  // It knows the sets of system calls in the filter of deploy/systemd, which Python and libseccomp then apply.
  systemd: {
    name: "systemd-analyze",
    variable: "SYSTEMD_ANALYZE",
    needsLinux: true,
    paths: async (cache) => [findOnPath(["systemd-analyze"]), path.join(cache, "bin", "systemd-analyze")],
    version: async (file) =>
      (await appliesFilter(file)) ? versionOf(file, "--version", /systemd (\d+)/) : null,
    sources: [aptPackage("systemd", /\/bin\/systemd-analyze$/)],
    packages: { "apt-get": "systemd python3", dnf: "systemd python3", pacman: "systemd python" },
    otherwise: "Install systemd, Python 3 and libseccomp",
  },
};

/** @param {string[]} parts */
const textOf = (...parts) => readFile(path.join(...parts), "utf8").catch(() => null);

/** Debian and Homebrew keep the server's programs off the PATH, in a folder per version. */
async function postgresqlFolders() {
  const onPath = findOnPath(["postgres"]);
  const folders = onPath === null ? [] : [path.dirname(await realpath(onPath))];
  for (const parent of ["/usr/lib/postgresql", "/opt/homebrew/opt", "/usr/local/opt"]) {
    const names = await readdir(parent).catch(() => []);
    const newestFirst = names
      .filter((name) => /^(postgresql@)?\d\d$/.test(name))
      .sort()
      .reverse();
    folders.push(...newestFirst.map((name) => path.join(parent, name, "bin")));
  }
  return folders;
}

/** @returns {Promise<string | null>} null until the packages are installed */
function playwrightsBrowser() {
  const entry = pathToFileURL(toRepoPath("node_modules/playwright-core/index.mjs"));
  return import(entry.href).then(({ chromium }) => chromium.executablePath()).catch(() => null);
}

/** @param {string} systemdAnalyze */
function appliesFilter(systemdAnalyze) {
  const args = ["testing/faults/system-call-filter.py", "deploy/systemd/snapkeep.service", "true"];
  return outputOf("python3", args, { cwd: repoRoot, env: { SYSTEMD_ANALYZE: systemdAnalyze } }).then(
    () => true,
    () => false,
  );
}
