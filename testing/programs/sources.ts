// @ts-nocheck
// Where a missing program can come from.
import { existsSync, readFileSync } from "node:fs";
import { copyFile, rm } from "node:fs/promises";
import path from "node:path";
import { debianKeyring, unpackDebiansConsul, unpackWithApt } from "./apt.ts";
import { repoRoot } from "./checkout.ts";
import { findOnPath, outputOf } from "./commands.ts";
import { consulRelease, downloadConsul } from "./consul-release.ts";
import { fillFolder } from "./fill-folder.ts";

/**
 * @typedef {object} Source
 * @property {string} name
 * @property {() => boolean} [isUsable] whether this system can use it
 * @property {(folder: string) => Promise<unknown>} fetch gets the program's folder in the cache
 */

const hasApt = () => findOnPath(["apt-get"]) !== null;

/** @type {Source} */
export const debiansConsul = {
  name: "Debian's package",
  isUsable: () => hasApt() && existsSync(debianKeyring),
  fetch: unpackDebiansConsul,
};

/** @type {Source} */
export const hashicorpsConsul = {
  name: `HashiCorp's release ${consulRelease.version}`,
  fetch: (folder) => downloadConsul(folder),
};

/** @type {(name: string, programs: RegExp) => Source} */
export const aptPackage = (name, programs) => ({
  name: `the distribution's package ${name}`,
  isUsable: hasApt,
  fetch: (folder) => unpackWithApt(name, programs, folder),
});

/** @type {(name: string) => Source} */
export const condaPackage = (name) => ({
  name: "conda-forge",
  isUsable: () => findOnPath(["micromamba"]) !== null,
  async fetch(folder) {
    // An environment can't be moved, and micromamba refuses a folder with other files.
    await rm(folder, { recursive: true, force: true });
    await outputOf("micromamba", [
      "create",
      "-y",
      "-q",
      "-p",
      folder,
      "--override-channels",
      "-c",
      "conda-forge",
      name,
    ]);
  },
});

/**
 * A browser needs fonts and their configuration, so this is the only source that changes the system.
 *
 * @type {Source}
 */
export const debiansChromium = {
  name: "Debian's package, which is installed into the system",
  isUsable: () =>
    process.getuid?.() === 0 && hasApt() && /^ID="?debian"?$/m.test(readFileSync("/etc/os-release", "utf8")),
  async fetch() {
    const env = { DEBIAN_FRONTEND: "noninteractive" };
    // An update can fail because of another package source, although Debian's own works.
    await outputOf("apt-get", ["-q", "update"], { env }).catch(() => undefined);
    await outputOf("apt-get", ["-q", "install", "-y", "--no-install-recommends", "chromium-headless-shell"], {
      env,
    });
  },
};

/** @type {Source} */
export const playwrightsChromium = {
  name: "Playwright",
  fetch: () => outputOf("npx", ["--no-install", "playwright", "install", "chromium"], { cwd: repoRoot }),
};

/** @type {(lists: string) => Source} for a folder with a package.json and its lock file */
export const npmPackages = (lists) => ({
  name: "npm",
  fetch: (folder) =>
    fillFolder(folder, async (partial) => {
      for (const name of ["package.json", "package-lock.json"])
        await copyFile(path.join(lists, name), path.join(partial, name));
      // Without the prefix, npm would change Snapkeep's own packages when it runs within `npm test`.
      await outputOf("npm", ["ci", "--prefix", partial, "--ignore-scripts", "--no-audit", "--no-fund"], {
        cwd: partial,
      });
    }),
});
