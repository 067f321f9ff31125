import type { EvidenceReport } from "./contract.ts";
import { formatExceptionScope } from "./exceptions.ts";

/** A report always names the cluster, because it is read without the console, and maybe years later. */
export const formatEvidenceLabel = (scope: { clusterName: string; datacenter: string | null }): string =>
  scope.datacenter === null ? formatExceptionScope(scope) : `${scope.clusterName}/${scope.datacenter}`;

/** The report's JSON says `dc1 in production`, which programs may read. */
export function relabelExceptions(report: EvidenceReport): EvidenceReport["exceptions"] {
  const scopes = [...report.datacenters, ...report.losses, ...report.criticalAlerts];
  const labels = new Map(scopes.map((scope) => [formatExceptionScope(scope), formatEvidenceLabel(scope)]));
  return report.exceptions.map((exception) => ({
    ...exception,
    where: exception.where.map(({ name, count }) => ({ name: labels.get(name) ?? name, count })),
  }));
}

/** `all datacenters`, `staging only`, `staging/dc1 only` or `dc1 of each cluster only`. */
export function formatReportScope({ clusterName, datacenter }: EvidenceReport["scope"]): string {
  if (clusterName !== null) return `${formatEvidenceLabel({ clusterName, datacenter })} only`;
  return datacenter === null ? "all datacenters" : `${datacenter} of each cluster only`;
}
