import { allOf } from "#core/kernel/words.ts";
import type { ClusterView } from "#core/platform/clusters/contract.ts";
import type { AlertFinding, ConditionContext, OutcomeRule, Said } from "./condition.ts";
import { inEach, link } from "./condition-words.ts";
import { datacenterOf } from "./datacenter-outcomes.ts";

const asideText = (addresses: string): string =>
  `Snapkeep has set aside ${addresses}, where other servers answered than at the cluster's other addresses. An address stays unused, also during an outage, until it has the cluster's servers. Check which servers are the right ones, and save the cluster with only their addresses.`;

/** It doesn't name the other datacenter, which the reader's roles may hide. */
export const movedText = (address: string): string =>
  `All servers at ${address} have changed to those of another connected datacenter. Snapshots and restores now use these servers. Correct the address, or dismiss the alert if this is intended, as after a failover.`;

const wordsOf = (name: string, detail: string): Said => ({
  severity: "critical",
  title: `An address of ${name} leads to other servers.`,
  detail,
  action: link("Check address…", "/clusters#addresses"),
});

const ofDatacenters = inEach(({ health: { misroutedAddress, movedAddress, problem } }, name) => {
  if (misroutedAddress !== undefined)
    return wordsOf(name, `${problem} Until then, snapshots fail and restores are blocked.`);
  return movedAddress === undefined ? null : wordsOf(name, movedText(movedAddress));
});

export async function addressAlerts(known: ConditionContext): Promise<AlertFinding[]> {
  const ofCluster = (cluster: ClusterView): AlertFinding[] => {
    const { id: clusterId, name: clusterName, asideAddresses = [] } = cluster;
    if (asideAddresses.length > 0)
      return [{ clusterId, clusterName, said: wordsOf(clusterName, asideText(allOf(asideAddresses))) }];
    return known.ask.health.hasCompared(cluster) ? [] : [{ clusterId, said: "as before" }];
  };
  return [...(await known.ask.clusters.list()).flatMap(ofCluster), ...ofDatacenters(known)];
}

export const afterAddress: OutcomeRule = async (alert, known) => {
  const { clusterId, datacenter, since } = alert;
  if (datacenter === null) return { why: "Snapkeep no longer sets any of the cluster's addresses aside." };
  const who = await known.ask.alerts.actorOf(["cluster.accept_servers"], since, { clusterId, datacenter });
  if (who !== null) return { why: `${who} dismissed the alert.` };
  if (datacenterOf(alert, known)?.health.state !== "ok")
    return { stays: { detail: "Snapkeep can't check the servers now." } };
  return { why: "Snapkeep no longer finds the servers of another connected datacenter there." };
};
