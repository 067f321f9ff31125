import { areApart, type Servers } from "#core/kernel/consul-servers.ts";
import { tidyAddress } from "#core/kernel/typed-text.ts";

/** `servers` is empty if the address is silent or has no leader. */
type AddressAnswer = { address: string; servers: Servers };

/**
 * Which addresses Snapkeep must not use. It trusts the first address with the known servers, or else the first one in use,
 * and sets aside those that disagree with it. A single answer disagrees with nothing, so a rebuilt cluster stays in use.
 * @param answers the most trusted address first
 */
export function chooseAside(
  answers: readonly AddressAnswer[],
  knownServers: Servers,
  asideBefore: readonly string[],
): string[] {
  const withLeader = answers.filter(({ servers }) => servers.length > 0);
  const inUse = withLeader.filter(({ address }) => !asideBefore.includes(address));
  const hasKnownServers = ({ servers }: AddressAnswer) =>
    knownServers.length > 0 && !areApart(knownServers, servers);
  const trusted = withLeader.find(hasKnownServers) ?? inUse[0];
  const isAside = ({ address, servers }: AddressAnswer): boolean =>
    trusted === undefined || servers.length === 0
      ? asideBefore.includes(address)
      : areApart(trusted.servers, servers);
  return answers.filter(isAside).map(({ address }) => address);
}

/**
 * What stays aside when a cluster is saved. Every form and the settings file send the addresses along, so a save
 * says nothing about them. Removing all the others does.
 */
export function keepDistrustedAddresses(
  asideBefore: readonly string[],
  addresses: readonly string[],
): string[] {
  const aside = addresses.map(tidyAddress).filter((address) => asideBefore.includes(address));
  return aside.length < addresses.length ? aside : [];
}
