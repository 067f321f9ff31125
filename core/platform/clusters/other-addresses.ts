import { z } from "zod";
import { defineStoredJson } from "#core/kernel/stored-json.ts";

const storedAddresses = defineStoredJson("the addresses that a restore used", z.array(z.string()));

/**
 * Whether a cluster's addresses now lead to another Consul: none of the old ones is left. Adding an address or removing
 * a dead one doesn't count.
 * @param earlierJson the addresses at the time of the operation, as JSON; null: from a version that didn't store them.
 */
export function areAllAddressesNew(earlierJson: string | null, addresses: readonly string[]): boolean {
  if (earlierJson === null) return false;
  const earlierAddresses = new Set(storedAddresses.readOr(earlierJson, []));
  return !addresses.some((address) => earlierAddresses.has(address));
}

/** Whether a cluster has an address that it didn't have at the time of an operation, or may have one. */
export function hasNewAddress(earlierJson: string | null, addresses: readonly string[]): boolean {
  const earlierAddresses = new Set(storedAddresses.readOr(earlierJson, []));
  return addresses.some((address) => !earlierAddresses.has(address));
}
