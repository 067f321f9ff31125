import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import { formatRpo } from "#app/_ui/text/format.ts";
import { formatShortList } from "#core/kernel/text/format-text.ts";
import type { DatacenterHealth } from "#core/platform/clusters/contract.ts";

type Scheduled = Pick<DatacenterHealth, "datacenter" | "scheduleGapMinutes"> & { clusterId: string | null };
export type UnmetRpoText = { title: string; text: string };

/** Says which of these datacenters get snapshots too rarely for an RPO, or returns null. */
export function describeUnmetRpo(datacenters: readonly Scheduled[], rpoMinutes: number): UnmetRpoText | null {
  const getGapMinutes = ({ scheduleGapMinutes = 0 }: Scheduled) => scheduleGapMinutes;
  const late = datacenters.filter((dc) => getGapMinutes(dc) > rpoMinutes);
  if (late.length === 0) return null;
  const names = formatShortList(late.map(formatDatacenterLabel));
  return {
    title: `The schedule for ${names} can't meet the RPO of ${formatRpo(rpoMinutes)}.`,
    text: `Runs are up to ${formatRpo(Math.max(...late.map(getGapMinutes)))} apart.`,
  };
}
