import { areKnownToShareNoServer, type RaftServers } from "#core/kernel/consul/consul-servers.ts";
import { tidyAddress } from "#core/kernel/text/pasted-text.ts";

/** `servers` is empty if the address is silent or has no leader. */
type AddressAnswer = { address: string; servers: RaftServers };

/**
 * Which addresses Snapkeep must not use. It trusts the first address with the known servers, or else the first one in use,
 * and sets aside those that disagree with it. A single answer disagrees with nothing, so a rebuilt cluster stays in use.
 * @param answers the most trusted address first
 */
export function chooseDistrustedAddresses(
  answers: readonly AddressAnswer[],
  knownServers: RaftServers,
  distrustedBefore: readonly string[],
): string[] {
  const withLeader = answers.filter(({ servers }) => servers.length > 0);
  const inUse = withLeader.filter(({ address }) => !distrustedBefore.includes(address));
  const hasKnownServers = ({ servers }: AddressAnswer) =>
    knownServers.length > 0 && !areKnownToShareNoServer(knownServers, servers);
  const trusted = withLeader.find(hasKnownServers) ?? inUse[0];
  const isDistrusted = ({ address, servers }: AddressAnswer): boolean =>
    trusted === undefined || servers.length === 0
      ? distrustedBefore.includes(address)
      : areKnownToShareNoServer(trusted.servers, servers);
  return answers.filter(isDistrusted).map(({ address }) => address);
}

/**
 * The addresses that stay set aside when a cluster is saved. Every form and the settings file send all addresses, so
 * saving alone doesn't make one trusted. Removing all the other addresses does.
 */
export function keepDistrustedAddresses(
  distrustedBefore: readonly string[],
  addresses: readonly string[],
): string[] {
  const distrusted = addresses.map(tidyAddress).filter((address) => distrustedBefore.includes(address));
  return distrusted.length < addresses.length ? distrusted : [];
}
