import { type ConsulClient, readDatacenters, statusTimeoutMs } from "#core/engine/consul/index.ts";
import { nullIfExpected } from "#core/kernel/errors.ts";

/** The datacenters that each address has listed, nearest first. */
export type Listings = ReadonlyMap<string, readonly string[]>;

/**
 * Asks the first address that responds for its datacenters. Without the WAN link, an agent only lists its own, so the other
 * addresses are asked if an expected datacenter is missing.
 * @param areForeign whether these are another cluster's datacenters
 * @throws AppError if no address responds.
 */
export async function readDatacenterNamesByAddress(
  client: ConsulClient,
  expectedNames: readonly string[],
  areForeign: (names: readonly unknown[]) => boolean,
): Promise<Listings> {
  const names = await readDatacenters(client, { isPoor: (json) => Array.isArray(json) && areForeign(json) });
  const [firstAddress = "", ...otherAddresses] = client.listAddressesInOrder();
  const listings = new Map([[firstAddress, names]]);
  const missingNames = expectedNames.filter((name) => !names.includes(name));
  if (missingNames.length === 0) return listings;
  await Promise.all(
    otherAddresses.map(async (address) => {
      const options = { address, timeoutMs: statusTimeoutMs };
      const otherNames = await readDatacenters(client, options).catch(nullIfExpected);
      if (otherNames?.some((name) => missingNames.includes(name))) listings.set(address, otherNames);
    }),
  );
  return listings;
}
