import type { ClusterView } from "#core/platform/clusters/contract.ts";

type Entered = { addresses: string[]; token: string; httpAuth: string };

/**
 * What the form for new servers has to save. null: Snapkeep uses these addresses already, or there are none.
 * Saved credentials are never sent to a new address, but they stay for one that was only distrusted.
 */
export function toAddressChange(
  cluster: Pick<ClusterView, "addresses" | "asideAddresses">,
  entered: Entered,
): Partial<Entered> | null {
  const { addresses, token } = entered;
  if (addresses.some((address) => !cluster.addresses.includes(address))) return entered;
  if (!addresses.some((address) => cluster.asideAddresses?.includes(address))) return null;
  return token.trim() === "" ? { addresses } : { addresses, token };
}
