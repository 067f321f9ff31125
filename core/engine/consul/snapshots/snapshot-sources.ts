import { AppError, nullIfExpected } from "#core/kernel/errors.ts";
import { type AddressQuery, readServerStatus, restartedText } from "../cluster/server-status.ts";
import type { ConsulAddress } from "../connection/address.ts";
import { hasConsulErrorText } from "../errors/consul-texts.ts";

/**
 * Orders the addresses for a stale snapshot. The first one that responds is used, so users can spare the leader by saving
 * a follower first. Without a leader, the servers don't catch up with each other, so the highest raft index comes first.
 * @param addresses in the saved order
 */
export async function orderForStaleSnapshot(
  addresses: ConsulAddress[],
  createAddressQuery: (address: ConsulAddress) => AddressQuery,
  datacenter: string,
): Promise<ConsulAddress[]> {
  if (addresses.length < 2) return addresses;
  const path = `/v1/status/leader?dc=${encodeURIComponent(datacenter)}`;
  for (const [position, address] of addresses.entries()) {
    const leader = await createAddressQuery(address)(path).catch(nullIfExpected);
    if (leader === null) continue;
    if (!leader.json) return orderByFetchedIndex(addresses, createAddressQuery, datacenter);
    return [...addresses.slice(position), ...addresses.slice(0, position)];
  }
  return addresses;
}

async function orderByFetchedIndex(
  addresses: ConsulAddress[],
  createAddressQuery: (address: ConsulAddress) => AddressQuery,
  datacenter: string,
): Promise<ConsulAddress[]> {
  const ranked = await Promise.all(
    addresses.map(async (address) => {
      const status = await readServerStatus(createAddressQuery(address), datacenter).catch(nullIfExpected);
      return { address, index: status === null ? -1 : (status.server?.index ?? 0) };
    }),
  );
  return ranked.sort((a, b) => b.index - a.index).map(({ address }) => address);
}

/** Whether a refusal is only about the server that gave it. In stale mode, each server checks the token against its own data. */
export const isServerSpecificFailure = (failure: AppError, isStale: boolean): boolean =>
  hasConsulErrorText("noSnapshotYet", failure) ||
  hasConsulErrorText("dialFailed", failure) ||
  (isStale && failure.code === "consul_denied");

/** If a restarted server refuses a stale snapshot, neither another token nor another attempt helps. */
export async function explainRestart(
  failure: AppError,
  queryAddress: AddressQuery,
  datacenter: string,
): Promise<AppError> {
  const status = await readServerStatus(queryAddress, datacenter).catch(nullIfExpected);
  if (!status?.isRestarted) return failure;
  return new AppError("consul_error", restartedText, { retryable: true, cause: failure });
}
