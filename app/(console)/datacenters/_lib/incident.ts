import type { DatacenterPage } from "#core/monitoring/datacenters/contract.ts";

/** During an outage, a loss or an offer, the page puts what helps first. A loss can be second to a worse status. */
export const isIncident = ({ verdict, now, offer }: DatacenterPage): boolean =>
  ["unreachable", "no_leader", "removal", "loss"].includes(verdict.kind) ||
  offer !== null ||
  (now.losses.recent > 0 && now.tone !== "neutral");
