import { isAppError } from "#core/kernel/errors.ts";
import { isNeverConnected } from "#core/kernel/network/network-faults.ts";
import type { ConsulClient } from "../client.ts";
import { statusTimeoutMs } from "../cluster/server-status.ts";
import { hasConsulErrorText } from "../errors/consul-texts.ts";

/**
 * Whether the agent that would get a restore refuses all writes from this host. An empty transaction changes nothing,
 * and needs no permission or leader. Only Consul's own refusal counts, because a gateway may allow nothing but snapshots.
 * @param addresses as with a restore, the first one that accepts a connection decides.
 * @returns the words for users. null: no refusal was seen, which doesn't prove that a restore would work.
 */
export async function findWriteRestriction(
  client: ConsulClient,
  { datacenter, token }: { datacenter: string; token?: string },
  addresses: readonly string[] = client.listAddressesInOrder(datacenter),
): Promise<{ title: string; detail: string; todo: string } | null> {
  const path = `/v1/txn?stale&dc=${encodeURIComponent(datacenter)}`;
  const request = { method: "PUT", body: "[]", token, timeoutMs: statusTimeoutMs } as const;
  for (const address of addresses) {
    try {
      const { status, text } = await client.change(path, { ...request, address });
      if (status !== 403 || !hasConsulErrorText("writesRestricted", text)) return null;
      return {
        title: `${address} refuses writes from Snapkeep`,
        detail: 'Consul responded with "Access is restricted", so no restore can work through this address.',
        todo: "Add the IP address of the Snapkeep host, or of a proxy in between, to http_config.allow_write_http_from on that agent, and restart the agent. Or replace this address with that of another agent.",
      };
    } catch (error) {
      if (!isAppError(error)) throw error;
      if (!isNeverConnected(error)) return null;
    }
  }
  return null;
}
