import { createVaultWarning, isVaultActive } from "#core/engine/consul/index.ts";
import type { Reading } from "../keys/read-keys.ts";
import type { Words } from "./overwrite-warnings.ts";
import type { Wanted } from "./plan-archive.ts";

/** The names of the keys in a plan. */
type PlannedKeys = { written: readonly string[]; unchanged: readonly string[] };

/**
 * Vault only reads the subfolders of `folder` that the key `table` lists. The table is encrypted, so Snapkeep can't tell
 * what it lists, or merge two versions.
 */
const mountTables = [
  { folder: "logical/", table: "core/mounts", mounts: "secrets engines" },
  { folder: "auth/", table: "core/auth", mounts: "auth methods" },
] as const;

/** The warning of a plan that writes into the storage of one or more Vaults. */
export async function checkVaultWrites(facts: {
  reading: Reading;
  wanted: Wanted;
  keys: PlannedKeys;
}): Promise<Words> {
  const { reading, wanted, keys } = facts;
  const paths = wanted.vaults.filter((path) => hasWritesInFolder(path, keys));
  const warnings: ReturnType<typeof createVaultWarning>[] = [];
  for (const path of paths)
    warnings.push(
      createVaultWarning(path, await isVaultActive(reading.client, reading.datacenter, path, reading.token)),
    );
  if (warnings[0] === undefined) return null;
  const tableTexts = paths.flatMap((path) => describeTables(path, keys));
  return { ...warnings[0], detail: [...warnings.map(({ detail }) => detail), ...tableTexts].join(" ") };
}

const hasWritesInFolder = (folder: string, { written }: PlannedKeys): boolean =>
  written.some((key) => key.startsWith(folder));

function describeTables(path: string, keys: PlannedKeys): string[] {
  const texts: string[] = [];
  const leftOut: string[] = [];
  for (const { folder, table, mounts } of mountTables) {
    const key = `${path}${table}`;
    if (keys.written.includes(key))
      texts.push(
        `This plan writes ${key}, so Vault loses the ${mounts} that were enabled since the snapshot.`,
      );
    else if (!keys.unchanged.includes(key) && hasWritesInFolder(`${path}${folder}`, keys))
      leftOut.push(`${key} (the list of ${mounts})`);
  }
  if (leftOut.length > 0)
    texts.push(
      `This plan leaves out ${leftOut.join(" and ")}. If a mount was removed or replaced, Vault won't find its restored data until you follow the steps in the docs.`,
    );
  return texts;
}
