import { z } from "zod";
import { defineStoredJson } from "#core/kernel/stored-json.ts";

const storedAddresses = defineStoredJson("the addresses that a restore used", z.array(z.string()));

/**
 * Whether a cluster's addresses now lead to another Consul: none of the old ones is left. Adding an address or removing
 * a dead one doesn't count.
 * @param thenJson the addresses at the time of the operation, as JSON; null: from a version that didn't store them.
 */
export function hasOtherAddresses(thenJson: string | null, addresses: readonly string[]): boolean {
  if (thenJson === null) return false;
  const then = new Set(storedAddresses.readOr(thenJson, []));
  return !addresses.some((address) => then.has(address));
}

/** Whether a cluster has an address that it didn't have at the time of an operation, or may have one. */
export function hasNewAddress(thenJson: string | null, addresses: readonly string[]): boolean {
  const then = new Set(storedAddresses.readOr(thenJson, []));
  return addresses.some((address) => !then.has(address));
}
