import type { FleetOverviewData } from "#core/monitoring/datacenters/contract.ts";
import { cardsMax } from "#core/monitoring/datacenters/names.ts";

/** Whether the overview has a card for each datacenter. A larger fleet needs a table with filters. */
export const fitsOverviewCards = ({ datacenters }: FleetOverviewData): boolean =>
  datacenters.length > 0 && datacenters.length <= cardsMax;
