import type { ConsulClient } from "../client.ts";

/** Whether the lock of an active Vault is held. null: it can't be read. */
export async function isVaultActive(
  client: ConsulClient,
  datacenter: string,
  vaultPath: string,
  token: string | undefined,
): Promise<boolean | null> {
  const key = `${vaultPath}core/lock`.split("/").map(encodeURIComponent).join("/");
  try {
    const path = `/v1/kv/${key}?dc=${encodeURIComponent(datacenter)}`;
    const answer = await client.getJson(path, { token, acceptStatuses: [404] });
    const [entry] = Array.isArray(answer) ? (answer as { Session?: unknown }[]) : [];
    return typeof entry?.Session === "string" && entry.Session !== "";
  } catch {
    return null;
  }
}

/**
 * The warning of every kind of restore that writes into a Vault's storage.
 * @param isActive null: unknown.
 */
export function createVaultWarning(path: string, isActive: boolean | null) {
  const active =
    isActive === null ? "" : isActive ? " Vault is active: it holds its lock." : " Its lock is not held.";
  const where = path === "" ? "At the root" : `Under ${path}`;
  return {
    title: "Vault stores its data in this KV store",
    detail: `${where}.${active} Vault caches data and can overwrite the restored data with it. Tokens and leases that were revoked since the snapshot can come back.`,
    todo: "Stop Vault before the restore, and start it again afterwards.",
    accept: "Vault is stopped and will be started again afterwards",
  };
}
