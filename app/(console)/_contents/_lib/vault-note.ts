/**
 * The title of the note about Vault for a folder's download. null: the folder is known to have none of Vault's keys.
 * @param vaultPaths null if they are unknown.
 */
export function describeVaultOverlap(folder: string, vaultPaths: readonly string[] | null): string | null {
  if (vaultPaths === null) return "If this is Vault's storage, stop Vault before the import.";
  // The download ignores a slash at the start.
  const prefix = folder.replace(/^\//, "");
  return vaultPaths.some((path) => path.startsWith(prefix) || prefix.startsWith(path))
    ? "This folder overlaps Vault's storage. Stop Vault before the import."
    : null;
}
