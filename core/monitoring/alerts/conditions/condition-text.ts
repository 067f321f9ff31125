import { formatUtcTimestamp } from "#core/kernel/text/time-text.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import {
  assessDatacenterCondition,
  buildDatacenterHref,
  type DatacenterCondition,
  findRestoreObstacle,
} from "#core/platform/clusters/names.ts";
import type {
  AlertFinding,
  AlertOutcome,
  AlertWording,
  ConditionAction,
  ConditionContext,
} from "./condition.ts";
import type { CredentialExpiry, MonitoredDatacenter, SnapkeepStatus } from "./system-status.ts";

/** Longer than an election, which takes seconds. */
export const electionPatienceMs = 60_000;

type Judge = (dc: MonitoredDatacenter, name: string, nowMs: number) => AlertFinding["content"] | null;

/** For conditions that a datacenter has at most once. */
export const createPerDatacenterFinder =
  (judge: Judge) =>
  ({ datacenters, nowMs }: ConditionContext): AlertFinding[] =>
    datacenters
      .map((dc) => {
        const content = judge(dc, formatDatacenterInCluster(dc), nowMs);
        return content === null ? null : { ...dc, content };
      })
      .filter((finding) => finding !== null);

export const formatDatacenterInCluster = ({
  datacenter,
  clusterName,
}: {
  datacenter: string;
  clusterName: string;
}): string => `${datacenter} in ${clusterName}`;

/** Whether a datacenter could be restored, and the age of its latest good snapshot. */
export const assessMonitoredDatacenter = (dc: MonitoredDatacenter, nowMs: number): DatacenterCondition =>
  assessDatacenterCondition({ ...dc, state: dc.health.state }, dc.lastGood?.takenAt ?? null, nowMs);

export const endBecause = (reason: string): AlertOutcome => ({ type: "ends", reason });

export const createLinkAction = (label: string, href: string): ConditionAction => ({
  kind: "link",
  label,
  href,
});

export const describeImportedOnly = (takenAt: string): string =>
  `There are only imported or uploaded snapshots. The latest good one is from ${formatUtcTimestamp(takenAt)}.`;

/** Only the snapshot's page names the records. */
export const unloadableSnapshotText =
  "The latest snapshot has records that would crash Consul in a full restore, so it doesn't count as a good snapshot. Its page says how to fix them.";

/** The action that leads to the next good snapshot, or to the problem that prevents it. */
export function chooseSnapshotAction(dc: MonitoredDatacenter): ConditionAction {
  const { health, lastAttempt } = dc;
  const trouble = findRestoreObstacle(health);
  if (trouble === "unreachable") return createLinkAction("Open", buildDatacenterHref(dc));
  if (trouble === null && dc.unloadable) return createLinkAction("Open", `/snapshots/${dc.unloadable.id}`);
  if (trouble === null) return { kind: "take", label: "Take snapshot…", mode: "consistent", failedId: null };
  const failedId = lastAttempt?.failureCode === "consul_no_leader" ? lastAttempt.id : null;
  return { kind: "take", label: "Take stale snapshot…", mode: "stale", failedId };
}

const noticeDays = 30;
const warningDays = 7;

/**
 * Certificates and tokens that expire soon or have expired. A short-lived one counts only in the last tenth of its
 * life, because programs renew it before that.
 */
export function findExpiryAlerts(
  expiries: readonly CredentialExpiry[],
  nowMs: number,
  what: string,
  detail: string,
): AlertFinding[] {
  return expiries
    .map(
      ({
        clusterId,
        clusterName,
        validUntil,
        lifetimeMs = Number.POSITIVE_INFINITY,
      }): AlertFinding | null => {
        if (validUntil === "never") return null;
        if (validUntil === "unknown") return { clusterId, clusterName, content: "as before" };
        const leftMs = Date.parse(validUntil) - nowMs;
        if (leftMs > Math.min(noticeDays * dayMs, lifetimeMs / 10)) return null;
        const content = {
          severity: leftMs <= Math.min(warningDays * dayMs, lifetimeMs / 20) ? "warning" : "notice",
          title: `The ${what} of ${clusterName} ${leftMs > 0 ? "expires" : "expired"} ${formatUtcTimestamp(validUntil)}.`,
          detail,
          action: createLinkAction("Replace…", "/clusters"),
        } as const;
        return { clusterId, clusterName, content };
      },
    )
    .filter((finding) => finding !== null);
}

/** A cluster has one such alert, which is about the certificate that expires first. */
export function findCertificateAlerts(
  certificates: SnapkeepStatus["certificates"],
  nowMs: number,
): AlertFinding[] {
  const findings = certificates
    .toSorted((first, other) => first.validUntil.localeCompare(other.validUntil))
    .flatMap((certificate) => {
      const what = certificate.isClient ? "client certificate" : "CA certificate";
      const detail = `Snapkeep can't connect to Consul over TLS without a valid ${what}.`;
      return findExpiryAlerts([certificate], nowMs, what, detail);
    });
  return findings.filter(
    (finding) => finding === findings.find(({ clusterId }) => clusterId === finding.clusterId),
  );
}

export const destinationsLinkAction = createLinkAction("Destinations", "/destinations");
export const releaseLinkAction = createLinkAction("Release…", "/schedules#kept");

export const listReasons = ({ reasons }: AlertWording): string[] => reasons?.split(",") ?? [];

/** An alert with several causes must not hide a new one, such as snapshots that stop after a cleanup that can wait. */
export const hasMoreReasons = (now: AlertWording, sent: AlertWording): boolean =>
  listReasons(now).some((reason) => !listReasons(sent).includes(reason));
