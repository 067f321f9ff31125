// Takes programs from apt's packages, without root and without changing the system.
import { chmod, copyFile, mkdir, mkdtempDisposable, readdir, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { outputOf } from "./commands.ts";
import { fillFolder } from "./fill-folder.ts";

type Apt = (...args: string[]) => Promise<string>;

export const debianKeyring = "/usr/share/keyrings/debian-archive-keyring.gpg";
/** The last Debian release that ships a `consul` package (1.8.7). */
const consulSuite = "bullseye";

/**
 * Unpacks a package of this distribution, with the dependencies that aren't installed.
 *
 * @param programs the files of the packages that get a script in `folder`/bin, which starts them
 */
export function unpackWithApt(name: string, programs: RegExp, folder: string): Promise<void> {
  return withPrivateApt(async (apt, work) => {
    await apt("update");
    const plan = await apt("install", "--simulate", "--no-install-recommends", name);
    const missing = [...plan.matchAll(/^Inst (\S+)/gm)].map(([, dependency = ""]) => dependency);
    await apt("download", ...new Set([name, ...missing]));
    await fillFolder(folder, async (partial) => {
      await unpackAll(work, path.join(partial, "files"));
      await writeStarters(partial, programs);
    });
  });
}

/** @param folder gets the file `consul` */
export function unpackDebiansConsul(folder: string): Promise<void> {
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

/**
 * An apt that only writes below `work`, with the system's sources and proxy. The system's hooks are disabled, because
 * they would clean its caches after our update.
 */
async function withPrivateApt(use: (apt: Apt, work: string) => Promise<void>): Promise<void> {
  await using workFolder = await mkdtempDisposable(path.join(tmpdir(), "snapkeep-apt-"));
  const work = workFolder.path;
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
  // apt downloads as the user _apt, who needs access to the folder.
  await chmod(work, 0o755);
  for (const name of ["lists", "archives"])
    await mkdir(path.join(work, name, "partial"), { recursive: true });
  await writeFile(config, `${settings.join("\n")}\n`);
  await use((...args) => outputOf("apt-get", ["-c", config, "-q", ...args], { cwd: work }), work);
}

/**
 * The Debian mirror in the system's own sources. apt only knows the origin of a source after it has downloaded its
 * lists, which a new container lacks. The URLs of an update are always available.
 */
async function debianMirror(apt: Apt): Promise<string> {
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

async function unpackAll(work: string, target: string): Promise<void> {
  for (const file of await readdir(work))
    if (file.endsWith(".deb")) await outputOf("dpkg", ["-x", file, target], { cwd: work });
}

/** A program only searches its libraries where an installed one has them, so a script names their folders. */
async function writeStarters(folder: string, programs: RegExp): Promise<void> {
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
