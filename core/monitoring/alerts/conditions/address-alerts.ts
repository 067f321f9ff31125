import { formatAndList } from "#core/kernel/text/format-text.ts";
import {
  type AddressSide,
  type ClusterView,
  describeAddressServers,
} from "#core/platform/clusters/contract.ts";
import { findAlertDatacenter } from "../outcomes/datacenter-outcomes.ts";
import type { AlertContent, AlertFinding, AlertOutcomeRule, ConditionContext } from "./condition.ts";
import { createLinkAction, createPerDatacenterFinder, endBecause } from "./condition-text.ts";

const describeAddressGroup = (side: AddressSide): string =>
  `${side.isInUse ? "In use" : "Set aside"}: ${formatAndList(side.addresses)}, with ${describeAddressServers(side)}.`;

/** It blames neither side, because Snapkeep can have set aside the one with the data. */
const describeConflictingAddresses = (sides: readonly AddressSide[]): string =>
  `${sides.map(describeAddressGroup).join(" ")} Snapkeep can't tell which servers are the right ones. Check which have your data, and choose their addresses on the Clusters page.`;

/** It doesn't name the other datacenter, which the reader's roles may hide. */
export const describeMovedAddress = (address: string): string =>
  `All servers at ${address} have changed to those of another connected datacenter. Snapshots and restores now use these servers. Correct the address, or dismiss the alert if this is intended, as after a failover.`;

const describeAddressAlert = (name: string, detail: string): AlertContent => ({
  severity: "critical",
  title: `An address of ${name} leads to other servers.`,
  detail,
  action: createLinkAction("Check address…", "/clusters#addresses"),
});

const findDatacenterAddressAlerts = createPerDatacenterFinder(
  ({ health: { misroutedAddress, movedAddress, problem } }, name) => {
    if (misroutedAddress !== undefined)
      return describeAddressAlert(name, `${problem} Until then, snapshots fail and restores are blocked.`);
    return movedAddress === undefined ? null : describeAddressAlert(name, describeMovedAddress(movedAddress));
  },
);

export async function findAddressAlerts(context: ConditionContext): Promise<AlertFinding[]> {
  const findClusterAlerts = (cluster: ClusterView): AlertFinding[] => {
    const { id: clusterId, name: clusterName, asideAddresses = [] } = cluster;
    if (asideAddresses.length > 0) {
      const title = `The addresses of ${clusterName} lead to different servers.`;
      const content = {
        ...describeAddressAlert(
          clusterName,
          describeConflictingAddresses(context.sources.health.getAddressSides(cluster)),
        ),
        title,
      };
      return [{ clusterId, clusterName, content }];
    }
    return context.sources.health.hasCompared(cluster) ? [] : [{ clusterId, content: "as before" }];
  };
  return [
    ...(await context.sources.clusters.list()).flatMap(findClusterAlerts),
    ...findDatacenterAddressAlerts(context),
  ];
}

export const judgeAddressOutcome: AlertOutcomeRule = async (alert, context) => {
  const { clusterId, datacenter, since } = alert;
  if (datacenter === null) return endBecause("Snapkeep no longer sets any of the cluster's addresses aside.");
  const who = await context.sources.alertStore.findLastActor(["cluster.accept_servers"], since, {
    clusterId,
    datacenter,
  });
  if (who !== null) return endBecause(`${who} dismissed the alert.`);
  if (findAlertDatacenter(alert, context)?.health.state !== "ok")
    return { type: "stays", detail: "Snapkeep can't check the servers now." };
  return endBecause("Snapkeep no longer finds the servers of another connected datacenter there.");
};
