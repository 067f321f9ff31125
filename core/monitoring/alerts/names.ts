// Without zod, because the browser imports this file.

import { everywhere, type Scope } from "#core/kernel/operations/scope.ts";
import { compareNames } from "#core/kernel/text/compare-names.ts";
import { type DatacenterLabeler, insertDatacenterLabel } from "#core/kernel/text/datacenter-label.ts";
import { compareBySeverity, type Severity } from "#core/monitoring/channels/names.ts";

/** The page of a change that waits for approval. */
export const buildPendingChangeHref = (id: string): string => `/schedules#${id}`;

/**
 * Whether a channel gets an alert. A large loss is only sent as `removal`, so `loss` includes it.
 * @param only the alerts that it names. Without any, it gets all.
 */
export const isConditionChosen = (only: readonly string[], condition: string): boolean =>
  only.length === 0 ||
  only.includes(condition) ||
  (condition === "removal" && only.includes("loss")) ||
  (condition === "revert" && only.includes("approval"));

/** A silence always ends, so that a forgotten one can't replace a channel's settings. */
export const silenceLimits = { days: 30, daysAhead: 90, alerts: 2_000, atOnce: 1_000 } as const;

/** The datacenter or the cluster that contains all these scopes, otherwise the installation. */
export function findCommonScope([first, ...others]: readonly Scope[]): Scope {
  if (first === undefined || others.some((scope) => scope.clusterId !== first.clusterId)) return everywhere;
  const { clusterId, datacenter } = first;
  return {
    clusterId,
    datacenter: others.some((scope) => scope.datacenter !== datacenter) ? null : datacenter,
  };
}

/** The same for all alerts with one cause. A destination that doesn't work fails copies, listings and backups. */
export const toCauseKey = (key: string): string => key.replace(/^(listing|backup)\//, "destination/");

/** A stored title says `dc1 in production`, so that it stays clear when clusters are added or removed. */
export function formatLabelledTitle(
  alert: Scope & { clusterName: string; title: string },
  formatLabel: DatacenterLabeler,
): string {
  const { title, datacenter } = alert;
  return datacenter === null
    ? title
    : insertDatacenterLabel(title, alert, formatLabel({ ...alert, datacenter }));
}

type AlertTexts = { severity: Severity; title: string; detail: string };

/** Merges the alerts of one cause into the worst one, and appends the other titles to its detail, except those of notices. */
export function mergeAlertTexts<Alert extends AlertTexts>(alerts: readonly Alert[]): Alert | undefined {
  const [first, ...others] = alerts.toSorted(
    (a, b) => compareBySeverity(a, b) || compareNames(a.title, b.title),
  );
  const titles = others.filter(({ severity }) => severity !== "notice").map(({ title }) => title);
  return first && { ...first, detail: [first.detail, ...titles].join(" ") };
}

/** Open alerts as pages show them. */
export function mergeAlertsByCause<Alert extends AlertTexts & { cause?: string }>(
  alerts: readonly Alert[],
): Alert[] {
  const groups = Map.groupBy(alerts, (alert) => alert.cause ?? alert);
  return [...groups.values()].map((group) => mergeAlertTexts(group)).filter((alert) => alert !== undefined);
}
