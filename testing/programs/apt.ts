// @ts-nocheck
// Takes programs from apt's packages, without root and without changing the system.
import { chmod, copyFile, mkdir, mkdtemp, readdir, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { outputOf } from "./commands.ts";
import { fillFolder } from "./fill-folder.ts";

export const debianKeyring = "/usr/share/keyrings/debian-archive-keyring.gpg";
/** The last Debian release that ships a `consul` package (1.8.7). */
const consulSuite = "bullseye";

/**
 * Unpacks a package of this distribution, with the dependencies that aren't installed.
 *
 * @param {string} name
 * @param {RegExp} programs the files of the packages that get a script in `folder`/bin, which starts them
 * @param {string} folder
 */
export function unpackWithApt(name, programs, folder) {
  return withPrivateApt(async (apt, work) => {
    await apt("update");
    const plan = await apt("install", "--simulate", "--no-install-recommends", name);
    const missing = [...plan.matchAll(/^Inst (\S+)/gm)].map((match) => match[1]);
    await apt("download", ...new Set([name, ...missing]));
    await fillFolder(folder, async (partial) => {
      await unpackAll(work, path.join(partial, "files"));
      await writeStarters(partial, programs);
    });
  });
}

/** @param {string} folder gets the file `consul` */
export function unpackDebiansConsul(folder) {
  return withPrivateApt(async (apt, work) => {
    const sources = path.join(work, "sources.list");
    await writeFile(
      sources,
      `deb [signed-by=${debianKeyring}] ${await debianMirror(apt)} ${consulSuite} main\n`,
    );
    const onlyThese = [
      `-oDir::Etc::sourcelist=${sources}`,
      "-oDir::Etc::sourceparts=/dev/null",
      "-oDir::Etc::preferences=/dev/null",
      "-oDir::Etc::preferencesparts=/dev/null",
      "-oDir::State::status=/dev/null",
    ];
    await apt(...onlyThese, "update");
    await apt(...onlyThese, "download", "consul");
    await unpackAll(work, path.join(work, "files"));
    const program = path.join(work, "files/usr/bin/consul");
    await fillFolder(folder, (partial) => copyFile(program, path.join(partial, "consul")));
  });
}

/** @typedef {(...args: string[]) => Promise<string>} Apt */

/**
 * An apt that only writes below `work`, with the system's sources and proxy. The system's hooks are disabled, because
 * they would clean its caches after our update.
 *
 * @param {(apt: Apt, work: string) => Promise<void>} use
 */
async function withPrivateApt(use) {
  const work = await mkdtemp(path.join(tmpdir(), "snapkeep-apt-"));
  const config = path.join(work, "apt.conf");
  const settings = [
    "#clear APT::Update::Pre-Invoke;",
    "#clear APT::Update::Post-Invoke;",
    "#clear APT::Update::Post-Invoke-Success;",
    `Dir::State::lists "${work}/lists";`,
    `Dir::Cache "${work}";`,
    `Dir::Log "${work}";`,
    'Acquire::Languages "none";',
    'Acquire::Retries "3";',
  ];
  try {
    // apt downloads as the user _apt, who needs access to the folder.
    await chmod(work, 0o755);
    for (const name of ["lists", "archives"])
      await mkdir(path.join(work, name, "partial"), { recursive: true });
    await writeFile(config, `${settings.join("\n")}\n`);
    await use((...args) => outputOf("apt-get", ["-c", config, "-q", ...args], { cwd: work }), work);
  } finally {
    await rm(work, { recursive: true, force: true });
  }
}

/**
 * The Debian mirror in the system's own sources. apt only knows the origin of a source after it has downloaded its
 * lists, which a new container lacks. The URLs of an update are always available.
 *
 * @param {Apt} apt
 */
async function debianMirror(apt) {
  const targets = await outputOf("apt-get", [
    "indextargets",
    "--format",
    "$(ORIGIN)|$(LABEL)|$(COMPONENT)|$(SITE)",
  ]);
  const [, mirror] =
    /^Debian\|Debian\|main\|(\S+)$/m.exec(targets) ??
    // Other archives, such as security and backports, have no plain release name.
    /^'(\S+\/debian)\/+dists\/[a-z]+\/InRelease'/m.exec(await apt("update", "--print-uris")) ??
    [];
  if (mirror === undefined) throw new Error("This system's apt names no Debian mirror.");
  return mirror;
}

/** @param {string} work @param {string} target */
async function unpackAll(work, target) {
  for (const file of await readdir(work))
    if (file.endsWith(".deb")) await outputOf("dpkg", ["-x", file, target], { cwd: work });
}

/**
 * A program only searches its libraries where an installed one has them, so a script names their folders.
 *
 * @param {string} folder
 * @param {RegExp} programs
 */
async function writeStarters(folder, programs) {
  const listed = await outputOf("find", ["files", "-type", "f"], { cwd: folder });
  const files = listed.split("\n");
  const libraries = files.filter((file) => /\/lib[^/]*\.so[.\d]*$/.test(file));
  const searched = [...new Set(libraries.map((file) => `$root/${path.dirname(file)}`))].join(":");
  await mkdir(path.join(folder, "bin"));
  for (const file of files.filter((one) => programs.test(one))) {
    const script = `#!/bin/sh\nroot="\${0%/*}/.."\nLD_LIBRARY_PATH="${searched}" exec "$root/${file}" "$@"\n`;
    await writeFile(path.join(folder, "bin", path.basename(file)), script, { mode: 0o755 });
  }
}
