import { listEnclosingFolders } from "#core/kernel/consul/key-folders.ts";
import type { ContentsIndex } from "../contents-index/open.ts";
import { parseVaultStoragePath, vaultMarks } from "../vault-storage.ts";
import { getIndexFacts } from "./index-facts.ts";

/** The paths of the Vault storages in a snapshot, or only of those that have a mark below a prefix. */
export async function findVaultPaths({ kv }: ContentsIndex, prefix = ""): Promise<Set<string>> {
  const paths = new Set<string>();
  let after: string | undefined;
  do {
    const page = await kv.search({ prefix, pattern: "*core/?e*", limit: 200, after });
    for (const path of page.items.map(({ text }) => parseVaultStoragePath(text)))
      if (path !== null) paths.add(path);
    after = page.next ?? undefined;
  } while (after !== undefined);
  return paths;
}

/** Whether a prefix lies in a Vault's storage, or contains one. */
export async function isOverlappingVault(index: ContentsIndex, prefix: string): Promise<boolean> {
  if (getIndexFacts(index).hasVault === false) return false;
  const folders = ["", ...listEnclosingFolders(prefix)];
  for (const folder of folders)
    for (const mark of vaultMarks) if ((await index.kv.find(folder + mark)) !== null) return true;
  return (await findVaultPaths(index, prefix)).size > 0;
}
