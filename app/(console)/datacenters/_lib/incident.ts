import type { DatacenterPage } from "#core/monitoring/datacenters/contract.ts";

/** During an outage, a loss or an offer, the page shows the remedies first. A worse status can hide a loss. */
export const isIncident = ({ verdict: status, now, offer }: DatacenterPage): boolean =>
  ["unreachable", "no_leader", "removal", "loss"].includes(status.kind) ||
  offer !== null ||
  (now.losses.recent > 0 && now.tone !== "neutral");
