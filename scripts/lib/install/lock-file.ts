/**
 * npm leaves optional packages out of package-lock.json if the registry doesn't have them, as with mirrors for a single
 * platform. `npm ci` then rejects the lock file on all platforms. The entries can be derived from the package names, so
 * they are added here.
 */
const systems = ["android", "darwin", "freebsd", "linux", "openharmony", "win32"];
const processors = ["arm", "arm64", "ia32", "loong64", "ppc64", "riscv64", "s390x", "wasm32", "x64"];

export type LockEntry = {
  version?: string;
  integrity?: string;
  resolved?: string;
  dev?: boolean;
  optional?: boolean;
  devOptional?: boolean;
  peer?: boolean;
  cpu?: string[];
  os?: string[];
  libc?: string[];
  engines?: Record<string, string>;
  optionalDependencies?: Record<string, string>;
};
export type LockFile = { packages: Record<string, LockEntry> };
type MissingOptional = { name: string; version: string; by: LockEntry };

/** Where Node would find `name` from the package at `folder`: there, or in a parent folder. */
function resolvePackageFolder(packages: LockFile["packages"], location: string, name: string): string | null {
  for (
    let folder = location;
    ;
    folder = folder.slice(0, folder.lastIndexOf("node_modules/")).replace(/\/$/, "")
  ) {
    const candidate = `${folder === "" ? "" : `${folder}/`}node_modules/${name}`;
    if (packages[candidate] !== undefined) return candidate;
    if (folder === "") return null;
  }
}

/** Every optional dependency that the lock file doesn't name. */
export function listMissingOptionals(lock: LockFile): MissingOptional[] {
  return Object.entries(lock.packages).flatMap(([folder, entry]) =>
    Object.entries(entry.optionalDependencies ?? {})
      .filter(([name]) => resolvePackageFolder(lock.packages, folder, name) === null)
      .map(([name, version]) => ({ name, version, by: entry })),
  );
}

function toEntry({ name, version, by }: MissingOptional): LockEntry | null {
  const words = name.slice(name.lastIndexOf("/") + 1).split("-");
  const os = systems.find((system) => words.includes(system));
  const cpu = processors.find((processor) => words.includes(processor));
  // For a version range, or a name without a platform, only a registry has the answer.
  if (os === undefined || cpu === undefined || !/^\d+\.\d+\.\d+$/.test(version)) return null;
  const libc = words.some((word) => word.startsWith("musl")) ? "musl" : "glibc";
  const hasLibc = os === "linux" && words.some((word) => /^(musl|gnu)/.test(word));
  return {
    version,
    cpu: [cpu],
    ...(by.dev === true ? { dev: true } : {}),
    ...(hasLibc ? { libc: [libc] } : {}),
    optional: true,
    os: [os],
    ...(by.engines === undefined ? {} : { engines: by.engines }),
  };
}

/** Returns the completed lock file, the added names, and the names that could not be added. */
export function completeLock(lock: LockFile): { lock: LockFile; added: string[]; unknown: string[] } {
  const missing = listMissingOptionals(lock).map((optional) => ({
    name: optional.name,
    entry: toEntry(optional),
  }));
  const added = missing.filter(({ entry }) => entry !== null);
  const packages = { ...lock.packages };
  for (const { name, entry } of missing) if (entry !== null) packages[`node_modules/${name}`] = entry;
  const sorted = Object.entries(packages).sort(([a], [b]) => a.localeCompare(b, "en"));
  return {
    lock: { ...lock, packages: Object.fromEntries(sorted) },
    added: added.map(({ name }) => name),
    unknown: missing.filter(({ entry }) => entry === null).map(({ name }) => name),
  };
}
