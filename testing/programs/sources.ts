// Where a missing program can come from.
import { existsSync, readFileSync } from "node:fs";
import { copyFile, rm } from "node:fs/promises";
import path from "node:path";
import { debianKeyring, unpackDebiansConsul, unpackWithApt } from "./apt.ts";
import { repoRoot } from "./checkout.ts";
import { findOnPath, outputOf } from "./commands.ts";
import { consulRelease, downloadConsul } from "./consul-release.ts";
import { fillFolder } from "./fill-folder.ts";

export type ProgramSource = {
  name: string;
  /** Whether this system can use it. */
  isUsable?: () => boolean;
  /** Gets the program's folder in the cache. */
  fetch: (folder: string) => Promise<unknown>;
};

const hasApt = (): boolean => findOnPath(["apt-get"]) !== null;

export const debiansConsul: ProgramSource = {
  name: "Debian's package",
  isUsable: () => hasApt() && existsSync(debianKeyring),
  fetch: unpackDebiansConsul,
};

export const hashicorpsConsul: ProgramSource = {
  name: `HashiCorp's release ${consulRelease.version}`,
  fetch: (folder) => downloadConsul(folder),
};

export const aptPackage = (name: string, programs: RegExp): ProgramSource => ({
  name: `the distribution's package ${name}`,
  isUsable: hasApt,
  fetch: (folder) => unpackWithApt(name, programs, folder),
});

export const condaPackage = (name: string): ProgramSource => ({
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

/** A browser needs fonts and their configuration, so this is the only source that changes the system. */
export const debiansChromium: ProgramSource = {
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

export const playwrightsChromium: ProgramSource = {
  name: "Playwright",
  fetch: () => outputOf("npx", ["--no-install", "playwright", "install", "chromium"], { cwd: repoRoot }),
};

/** @param lists a folder with a package.json and its lock file */
export const npmPackages = (lists: string): ProgramSource => ({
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
