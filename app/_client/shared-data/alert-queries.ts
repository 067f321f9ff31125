import type { AlertList, AlertView } from "#core/monitoring/alerts/contract.ts";
import { formatLabelledTitle } from "#core/monitoring/alerts/names.ts";
import { apiQuery } from "../requests/api-query.ts";
import { formatDatacenterLabel } from "./datacenter-label.ts";

/** Current and recent alerts. */
export const alertsQuery = apiQuery<AlertList>("alerts", "/alerts/active", { every: 15_000 });

/** The title with the datacenter named as on other pages. */
export const formatAlertTitle = (alert: AlertView): string =>
  formatLabelledTitle(alert, formatDatacenterLabel);
