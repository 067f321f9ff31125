import { z } from "zod";
import { datacenterFields } from "#core/kernel/operations/common-outputs.ts";
import { alertList } from "#core/monitoring/alerts/contract.ts";
import { safeguard } from "#core/monitoring/protection/contract.ts";
import { unreachedCluster } from "#core/platform/clusters/contract.ts";
import { statusTones } from "./names.ts";
import { datacenterStatusView } from "./status-contract.ts";

const datacenterRef = z.object(datacenterFields);
const alert = alertList.shape.alarms.element;

/** Only what a table shows, because a fleet can have hundreds. The datacenter's own endpoint has the rest. */
const fleetRow = datacenterRef.extend({
  verdict: datacenterStatusView.pick({
    kind: true,
    tone: true,
    isInTrouble: true,
    label: true,
    headline: true,
    headlineParts: true,
  }),
  facts: z.array(safeguard.pick({ name: true, state: true, title: true, short: true, at: true })),
  /** When a snapshot last succeeded, as in the list of alerts and the metrics. That can be a safety snapshot. */
  lastGoodAt: z.string().nullable(),
});
export type FleetRow = z.infer<typeof fleetRow>;

/** Open alerts with one cause. `since` is that of the first one, and `severity` that of the worst. */
const alertGroup = alert
  .pick({ id: true, severity: true, title: true, detail: true, since: true, action: true })
  .extend({
    /** The affected ones. Empty for an alert of a destination or of Snapkeep itself. */
    datacenters: z.array(datacenterRef),
    /** The cause first, then its consequences. */
    alerts: z.array(alert),
  });
export type AlertGroup = z.infer<typeof alertGroup>;

/** `limit`: only the worst datacenters, and no `groups`. The summary and the counts are still of all. */
export const fleetOverviewInput = z.object({ limit: z.coerce.number().int().min(1).optional() });
export const fleetOverview = z.object({
  /** For all datacenters together. */
  summary: datacenterStatusView.pick({ tone: true, headline: true, sentence: true }),
  /** How many datacenters have a status of each tone. `bad` ones are in trouble. */
  counts: z.record(z.enum(statusTones), z.number()),
  /** Worst first. */
  datacenters: z.array(fleetRow),
  unreached: z.array(unreachedCluster),
  /** The alerts that aren't silenced, worst first. */
  groups: z.array(alertGroup),
  /** How many groups are more than a notice. */
  openGroups: z.number(),
  silencedAlerts: z.number(),
});
export type FleetOverviewData = z.infer<typeof fleetOverview>;
