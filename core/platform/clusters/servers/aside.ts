import { areApart, type Servers } from "#core/kernel/consul-servers.ts";

/** `servers` is empty if the address is silent or has no leader. */
type AddressAnswer = { address: string; servers: Servers };

/**
 * Which addresses Snapkeep must not use. It trusts the first address with the known servers, or else the first one in use,
 * and sets aside those that disagree with it. A single answer disagrees with nothing, so a rebuilt cluster stays in use.
 * @param answers in the order of the cluster's addresses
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
