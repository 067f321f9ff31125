import { getIndexFacts } from "#core/engine/archive/changes/index.ts";
import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import { parseVaultStoragePath, vaultMarks } from "#core/engine/archive/index.ts";
import { createVaultWarning } from "#core/engine/consul/index.ts";
import { formatCount } from "#core/kernel/text/format-text.ts";
import { createPreflightWarning, type PreflightCheckResult } from "./check-result.ts";

/** Matches both marks and few other keys, so that one search is enough. */
const markPattern = "*core/?e*";
/** Vault's default folder, and common variants: vault-prod/, vault2/. */
const usualHead = "vault";
const usualFoldersMax = 100;
/** After this time, other requests get a turn, and an abort is noticed. */
const pageMs = 250;
const pageKeys = 200;

export type VaultSearch = {
  /** The path of the storage in KV with a trailing "/", empty for the root. null: not found. */
  readonly path: string | null;
  /** Whether all relevant keys were searched, so that null means that there is none. */
  readonly isWhole: boolean;
};

/** Searches Vault's usual folders first, which is quick at any size, and then the names of all keys. */
export async function findVault(
  { kv, facts }: Pick<ContentsIndex, "kv" | "facts">,
  { budgetMs, signal }: { budgetMs: number; signal: AbortSignal },
): Promise<VaultSearch> {
  if (getIndexFacts({ facts }).hasVault === false) return { path: null, isWhole: true };
  const usualPath = await findVaultInUsualFolders(kv);
  if (usualPath !== null) return { path: usualPath, isWhole: true };
  const untilMs = performance.now() + budgetMs;
  let after: string | undefined;
  for (;;) {
    signal.throwIfAborted();
    const remainingMs = Math.max(0, Math.min(pageMs, untilMs - performance.now()));
    const page = await kv.search({ pattern: markPattern, limit: pageKeys, after, budgetMs: remainingMs });
    const path = page.items
      .map(({ text }) => parseVaultStoragePath(text))
      .find((storagePath) => storagePath !== null);
    if (path !== undefined) return { path, isWhole: true };
    if (page.next === null) return { path: null, isWhole: true };
    if (performance.now() >= untilMs) return { path: null, isWhole: false };
    after = page.next;
  }
}

async function findVaultInUsualFolders(kv: ContentsIndex["kv"]): Promise<string | null> {
  const { items } = await kv.listChildren(usualHead, { limit: usualFoldersMax });
  for (const { path, isFolder } of items) {
    if (!isFolder) continue;
    for (const mark of vaultMarks) if ((await kv.find(path.text + mark)) !== null) return path.text;
  }
  return null;
}

/** @param isLocked whether an active Vault holds its lock now; null: not known. */
export function checkVaultStorage(
  { path, isWhole }: VaultSearch,
  keys: number,
  isLocked: boolean | null,
): PreflightCheckResult[] {
  if (path === null) return isWhole ? [] : [createVaultSearchTimeoutWarning(keys)];
  const { title, ...texts } = createVaultWarning(path, isLocked);
  return [createPreflightWarning("vault", title, { reason: "found", ...texts })];
}

function createVaultSearchTimeoutWarning(keys: number): PreflightCheckResult {
  return createPreflightWarning("vault", "The snapshot may contain Vault's storage", {
    reason: "not_looked_through",
    detail: `The snapshot has too many keys (${formatCount(keys)}) to check them all. There is no Vault storage under paths starting with "${usualHead}".`,
    todo: "Check whether Vault uses this Consul as storage under another path. If so, stop it before the restore and start it again afterwards.",
    accept: "Vault doesn't use this Consul as storage, or it is stopped",
  });
}
