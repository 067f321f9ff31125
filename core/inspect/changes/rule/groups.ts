// Says which records share a history. Each team of `config/prod/TEAM/` has its own.
import type { LossKind } from "../names.ts";

/** The name of a key has one character for each byte, so that names which aren't UTF-8 stay apart. */
export type NamedLossRecord = { kind: LossKind; name: string };

export const groupLevels = 3;

/** The folder of all keys doesn't count: it always survives, and new keys anywhere would excuse any deletion. */
export const isFolder = (group: string): boolean => group.endsWith("/");

/** The innermost folder above a key that passes a test. The empty name is the folder of all keys. */
export function findInnermostFolder(name: string, isMatch: (folder: string) => boolean): string {
  let length = 0;
  for (let end = name.indexOf("/") + 1; end > 0; end = name.indexOf("/", end) + 1) {
    if (!isMatch(name.slice(0, end))) break;
    length = end;
  }
  return name.slice(0, length);
}

const countLevels = (folder: string): number => folder.split("/").length - 1;

/** A folder such as `backups/db/2026-10/` is no team. It only loses keys, while the next one gains them. */
const countGroupLevels = (folder: string): number =>
  /^(?:[^/]*\/){2}[^/]*(?<!\d)20\d\d(?:[-_.]?[01]\d|\/)/.test(folder) ? 2 : groupLevels;

/** Vault spreads one kind of deletion over many folders, such as its tokens and leases, so it gets no third level. */
export function createGroupFinder(vaultPaths: readonly string[]) {
  const vaults = vaultPaths.map((path) => ({ path, levels: Math.max(2, countLevels(path)) }));
  const findVault = (name: string) => vaults.find(({ path }) => name.startsWith(path));

  function keepLevels(folder: string, levels: number): string {
    let end = 0;
    for (let level = 0; level < levels && end < folder.length; level += 1) end = folder.indexOf("/", end) + 1;
    return folder.slice(0, end);
  }

  return {
    /** The group of a record that counts in this folder. Only keys have folders. */
    toGroup: ({ kind }: NamedLossRecord, folder: string): string =>
      kind === "kv" ? keepLevels(folder, findVault(folder)?.levels ?? countGroupLevels(folder)) : kind,
    /** The folder in which new keys replace deleted ones. It can have any level, except in Vault's storage. */
    toReplacementFolder: (folder: string): string =>
      keepLevels(folder, findVault(folder)?.levels ?? Infinity),
  };
}
