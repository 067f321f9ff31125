import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import { withQuery } from "#app/_client/url/with-query.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type {
  ImpactGroup,
  PreflightCheckView,
  PreflightView,
  preflightNames,
  RestoreImpact,
} from "#core/restore/full/contract.ts";

export type PreflightLineName = (typeof preflightNames)[number];

/** Whether a check needs the user: a blocker, or a warning that leaves something to decide. */
export const needsUserDecision = ({ result, isExpected, isFolded }: PreflightCheckView): boolean =>
  result !== "pass" && isExpected !== true && isFolded !== true;

export const hasBlocker = (preflight: PreflightView | undefined): boolean =>
  preflight?.lines.some(({ result }) => result === "block") ?? false;

export const hasTokenBlocker = (preflight: PreflightView | undefined): boolean =>
  preflight?.lines.some(({ name, result }) => name === "token" && result === "block") ?? false;

export const isTargetEmpty = (preflight: PreflightView | undefined): boolean =>
  preflight?.impact?.isTargetEmpty === true;

/** The estimated size of the safety snapshot. After a copy, the target's earlier snapshots say nothing about it. */
export const estimateSafetySnapshotBytes = (preflight: PreflightView | undefined): number | null =>
  preflight?.impact?.archiveBytes ?? preflight?.target.lastSnapshotBytes ?? null;

export const countChecksWithResult = (
  lines: readonly PreflightCheckView[],
  result: PreflightCheckView["result"],
): number => lines.filter((line) => line.result === result && !line.isExpected && !line.isFolded).length;

/** `2 warnings, no blockers` */
export function formatPreflightCounts(lines: readonly PreflightCheckView[]): string {
  const blocks = countChecksWithResult(lines, "block");
  return `${formatCountWithNoun(countChecksWithResult(lines, "warning"), "warning")}, ${blocks === 0 ? "no blockers" : formatCountWithNoun(blocks, "blocker")}`;
}

/** The warnings about another cluster's data, about ACL tokens and about losing access. */
const openWarnings: readonly PreflightLineName[] = [
  "same_cluster",
  "origin",
  "datacenter_name",
  "shared_servers",
  "version",
  "records",
  "address",
  "peering",
  "token",
  "administrators",
  "deleted_tokens",
  "auth_methods",
];

export const isExpandedByDefault = ({ name }: PreflightCheckView): boolean => openWarnings.includes(name);

/** Names the current step of a preflight. */
export function describePreflightPhase({ phase, target }: Pick<PreflightView, "phase" | "target">): string {
  switch (phase) {
    case "target":
      return `Connecting to ${formatDatacenterLabel(target)}`;
    case "taking":
      return `Reading the live state of ${formatDatacenterLabel(target)}`;
    case "comparing":
      return "Comparing the snapshot with the live state";
    case "done":
      return "Saving the result";
    default:
      return phase satisfies never;
  }
}

/** False while the preflight runs, because it expires only after its end. */
export function isPreflightOutdated(preflight: Pick<PreflightView, "validUntil">, now: number): boolean {
  return preflight.validUntil !== null && Date.parse(preflight.validUntil) <= now;
}

/** The action that helps with a warning or a blocker. */
export function suggestCheckAction(
  line: PreflightCheckView,
): "check-token" | "run-drill" | "run-again" | null {
  if (!needsUserDecision(line)) return null;
  if (line.name === "token" || line.name === "administrators") return "check-token";
  if (line.name === "drill") return "run-drill";
  return line.result === "block" ? "run-again" : null;
}

export const impactGroupLabels: Record<ImpactGroup, string> = {
  kv: "Keys",
  catalog: "Nodes, services, checks",
  acl: "ACL tokens, policies, roles",
  sessions: "Sessions",
  config: "Config entries, intentions",
  queries: "Prepared queries",
  other: "Other records",
};

/** Links to the comparison made by the preflight. If it has expired, the page offers a new one. */
export function buildPreflightComparisonHref(preflight: PreflightView, impact: RestoreImpact): string {
  const { clusterId: cluster, datacenter } = preflight.target;
  return withQuery("/comparisons", {
    a: preflight.snapshot.id,
    b: "live",
    id: impact.comparisonId,
    cluster,
    datacenter,
  });
}
