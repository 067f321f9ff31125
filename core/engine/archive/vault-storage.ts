/** Vault's own keys below the path of its storage. Every initialized storage has the first one. */
export const vaultMarks = ["core/seal-config", "core/keyring"] as const;

/**
 * The path of a Vault's storage with a trailing "/", empty for the root. Returns null if the key isn't one of its marks:
 * `hardcore/keyring` isn't from Vault.
 */
export function parseVaultStoragePath(key: string): string | null {
  const mark = vaultMarks.find((candidate) => key.endsWith(candidate));
  if (mark === undefined) return null;
  const path = key.slice(0, -mark.length);
  return path === "" || path.endsWith("/") ? path : null;
}

const lastBytes = new Set(vaultMarks.map((mark) => mark.charCodeAt(mark.length - 1)));

/** Collects the paths of Vault's storages from all keys of an archive. */
export function createVaultFinder() {
  const paths = new Set<string>();
  return {
    take(key: Uint8Array): void {
      // The last byte rules out most keys without decoding them.
      if (!lastBytes.has(key[key.length - 1] ?? 0)) return;
      const path = parseVaultStoragePath(Buffer.from(key).toString("utf8"));
      if (path !== null && paths.size < 100) paths.add(path);
    },
    result: (): string[] => [...paths],
  };
}
