import { isArchiveMissing } from "#core/backup/snapshots/names.ts";
import { pickScope } from "#core/kernel/operations/scope.ts";
import { formatAndList, formatByteSize, formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { ensureFullStop } from "#core/kernel/text/sentence.ts";
import { formatRpo, formatUtcTimestamp } from "#core/kernel/text/time-text.ts";
import { dayMs, minuteMs } from "#core/kernel/time/durations.ts";
import {
  buildDatacenterHref,
  findRestoreObstacle,
  hasOnlyTwoVoters,
  twoVotersText,
} from "#core/platform/clusters/names.ts";
import { isMemoryRefusal } from "#core/restore/temp-consul/index.ts";
import { findAddressAlerts } from "./address-alerts.ts";
import { findExpiringApiTokens } from "./api-token-alerts.ts";
import { findChainBreaks } from "./audit-chain-alerts.ts";
import { findAuditFeedProblems } from "./audit-feed-alerts.ts";
import { findFailingChannels } from "./channel-alerts.ts";
import type { AlertFinding, ConditionKind } from "./condition.ts";
import {
  assessMonitoredDatacenter,
  chooseSnapshotAction,
  createLinkAction,
  createPerDatacenterFinder,
  describeImportedOnly,
  destinationsLinkAction,
  electionPatienceMs,
  findCertificateAlerts,
  formatDatacenterInCluster,
  hasMoreReasons,
  releaseLinkAction,
  unloadableSnapshotText,
} from "./condition-text.ts";
import { findCopyProblems } from "./copy-alerts.ts";
import { findBackupProblems } from "./database-backup-alerts.ts";
import { findDestinationExposureAlerts } from "./exposure-alerts.ts";
import { createLossCondition } from "./loss-alerts.ts";
import { findLostWritesAlerts, findOutageAlerts } from "./outage-alerts.ts";
import { findOverdueDrills } from "./overdue-drill-alerts.ts";
import { findRepairAlerts } from "./repair-alerts.ts";
import { findWaitingRequests, findWaitingReverts } from "./request-alerts.ts";
import { findSettingsFileAlerts } from "./settings-file-alerts.ts";
import { findSizeProblems } from "./size-alerts.ts";
import { findStalledWork } from "./stalled-work.ts";
import { findTokenProblems } from "./token-alerts.ts";

/** After this, neither a comparison nor a user can clarify the outcome of a restore or the reason for a request. */
const restoreDays = 7;

/**
 * All possible problems. The overview, the *Alerts* page, notifications, `/metrics` and the page of a restore show what
 * these entries find. Never rename an entry: channels store the names, and keys contain them.
 */
export const alertConditions = {
  "no-snapshot": {
    label: "No good snapshot",
    worst: "critical",
    find: createPerDatacenterFinder((monitored, name, nowMs) => {
      const { lastGood, importedAt, lastAttempt, health, objectiveMinutes } = monitored;
      if (lastGood !== null) return null;
      // A new cluster's first snapshot is probably about to be taken.
      const isNew =
        lastAttempt === null && nowMs - Date.parse(health.since ?? "") < objectiveMinutes * minuteMs;
      const words =
        importedAt === undefined
          ? {
              title: `${name} has no good snapshot.`,
              detail: "For now, you can only restore from an uploaded or imported snapshot.",
            }
          : {
              title: `Snapkeep hasn't taken a good snapshot of ${name}.`,
              detail: describeImportedOnly(importedAt),
            };
      return {
        severity: isNew ? "notice" : "critical",
        ...words,
        ...(monitored.unloadable && { detail: unloadableSnapshotText }),
        action: chooseSnapshotAction(monitored),
      };
    }),
  },
  overdue: {
    label: "Overdue",
    worst: "critical",
    find: createPerDatacenterFinder((monitored, name, nowMs) => {
      const { lastGood, objectiveMinutes } = monitored;
      const { overdueMs } = assessMonitoredDatacenter(monitored, nowMs);
      if (overdueMs === null || lastGood === null) return null;
      return {
        severity: "critical",
        title: `${name} has had no good snapshot since ${formatUtcTimestamp(lastGood.takenAt)}.`,
        detail: `RPO: ${formatRpo(objectiveMinutes)}.${monitored.unloadable ? ` ${unloadableSnapshotText}` : ""}`,
        action: chooseSnapshotAction(monitored),
      };
    }),
  },
  failing: {
    label: "Latest snapshot failed",
    find: createPerDatacenterFinder(({ lastAttempt, unloadable, health }, name, nowMs) => {
      if (lastAttempt === null) return null;
      const { id, state, takenAt, failureCode, failureText } = lastAttempt;
      const action = createLinkAction("Open", `/snapshots/${id}`);
      if (id === unloadable?.id) {
        const title = `Consul can't load the latest snapshot of ${name}.`;
        return { severity: "warning", title, detail: unloadableSnapshotText, action };
      }
      if (state !== "failed" && state !== "stale" && state !== "corrupt") return null;
      // If Consul has no leader or doesn't respond, the alert for that replaces this one as soon as the problem is
      // confirmed.
      const isByConsul = state === "stale" || failureCode?.startsWith("consul_") === true;
      const isYoung = nowMs - Date.parse(takenAt) < electionPatienceMs;
      // After the outage, it would only report the same trouble again.
      const isOfOutage = findRestoreObstacle(health) !== null || takenAt < (health.recoveredAt ?? "");
      if (isByConsul && (isYoung || isOfOutage)) return "as before";
      return {
        severity: "warning",
        title: isArchiveMissing(lastAttempt)
          ? `The archive of the latest snapshot of ${name} is missing.`
          : `The latest snapshot of ${name} ${state === "failed" ? "failed" : `is ${state}`}.`,
        detail: failureText ?? (state === "stale" ? "Recent writes may be missing." : ""),
        action,
      };
    }),
  },
  "no-leader": {
    label: "No leader",
    worst: "critical",
    find: (context) => findOutageAlerts("no_leader", context),
  },
  unreachable: {
    label: "Unreachable",
    worst: "critical",
    find: async (context) => {
      const { datacenters, snapkeep, nowMs, sources } = context;
      const neverReached = snapkeep.unreached.map(
        ({ clusterId, clusterName, problem, since }): AlertFinding => {
          const content = {
            severity: nowMs - Date.parse(since) < electionPatienceMs ? "notice" : "critical",
            title: `Snapkeep has never connected to ${clusterName}.`,
            detail: `${ensureFullStop(problem)} Check the address.`,
            action: createLinkAction("Check address…", "/clusters"),
          } as const;
          return { clusterId, clusterName, content };
        },
      );
      const checkedClusterIds = new Set(
        [...datacenters, ...snapkeep.unreached].map(({ clusterId }) => clusterId),
      );
      const uncheckedClusters = (await sources.clusters.list()).filter(
        ({ id }) => !checkedClusterIds.has(id),
      );
      return [
        ...(await findOutageAlerts("unreachable", context)),
        ...neverReached,
        ...uncheckedClusters.map(({ id }): AlertFinding => ({ clusterId: id, content: "as before" })),
      ];
    },
  },
  "went-back": { label: "Went back in time", remindsForMs: 0, find: findLostWritesAlerts },
  address: { label: "An address leads to other servers", worst: "critical", find: findAddressAlerts },
  servers: {
    label: "Unhealthy or too few servers",
    find: createPerDatacenterFinder(({ health, ...dc }, name, nowMs) => {
      const { state, serversHealthy: healthy, serversTotal: total } = health;
      if (state === "unknown") return "as before";
      if (findRestoreObstacle(health) !== null || healthy === null || total === null) return null;
      const action = createLinkAction("Open", buildDatacenterHref(dc));
      const advice = total > 2 ? "A third server has joined, but doesn't vote." : "Add a third server.";
      const detail = hasOnlyTwoVoters(health)
        ? `Snapshots keep working, but ${twoVotersText}. ${advice}`
        : "Snapshots keep working as long as there is a leader.";
      if (healthy >= total)
        return hasOnlyTwoVoters(health)
          ? { severity: "notice", title: `${name} has only two voting servers.`, detail, action }
          : null;
      const down = total - healthy;
      // For a moment after its election, a leader lists the other servers as unhealthy.
      const isYoung = Math.abs(nowMs - Date.parse(health.unhealthySince ?? "")) < electionPatienceMs;
      return {
        severity: down === 1 || isYoung ? "notice" : "warning",
        title: `${down} of ${total} servers of ${name} ${down === 1 ? "is" : "are"} unhealthy.`,
        detail,
        action,
      };
    }),
  },
  removal: { label: "Records removed", ...createLossCondition("removal") },
  loss: { label: "Records missing", ...createLossCondition("loss") },
  size: { label: "Unusual size", find: findSizeProblems },
  clock: {
    label: "Snapshot dated in the future",
    worst: "notice",
    find: createPerDatacenterFinder(
      ({ ahead }, name) =>
        ahead && {
          severity: "notice",
          title: `A snapshot of ${name} has a timestamp in the future: ${formatUtcTimestamp(ahead.takenAt)}.`,
          detail:
            "The Snapkeep host's clock was wrong when it was taken. It doesn't count as the latest snapshot.",
          action: createLinkAction("Open", `/snapshots/${ahead.id}`),
        },
    ),
  },
  drill: {
    label: "Restore drill failed",
    find: async ({ datacenters, sources }) => {
      const pendingFindings = datacenters.map(async (dc): Promise<AlertFinding[]> => {
        const last = await sources.drillStore.findLatestFinished(pickScope(dc));
        if (last === null || last.state === "passed") return [];
        const name = formatDatacenterInCluster(dc);
        const failed = isMemoryRefusal(last.outcomeText) ? "could not start for lack of memory" : "failed";
        const content = {
          severity: "warning",
          title: `The latest restore drill of ${name} ${last.state === "differs" ? "found differences" : failed}.`,
          // Only the drill's page shows Consul's own words.
          detail: "Open the drill for details.",
          action: createLinkAction("Open", `/drills/${last.id}`),
        } as const;
        return [{ ...dc, content }];
      });
      return (await Promise.all(pendingFindings)).flat();
    },
  },
  proof: {
    label: "Restore drill overdue",
    find: findOverdueDrills,
  },
  restore: {
    label: "Restore outcome unknown",
    worst: "critical",
    seenWith: "restore.read",
    find: async ({ sources, nowMs }) =>
      (await sources.restoreStore.listUnsettled(new Date(nowMs - restoreDays * dayMs))).map(
        (restore): AlertFinding => {
          const what = `a ${restore.returnOf === null ? "restore" : "rollback"} of ${formatDatacenterInCluster(restore)}`;
          const content = {
            severity: "critical",
            title: `The outcome of ${what} is unknown.`,
            detail: "Its data may have been replaced.",
            action: createLinkAction("View", `/restores/${restore.id}`),
          } as const;
          return { ...restore, content };
        },
      ),
  },
  repairs: {
    label: "Action needed after restore",
    worst: "critical",
    seenWith: "restore.read",
    find: findRepairAlerts,
  },
  approval: { label: "Waiting for approval", worst: "notice", find: findWaitingRequests },
  // A team waits with a bad deploy, and can't reach a restorer through Snapkeep in any other way.
  revert: { label: "Revert waiting for approval", find: findWaitingReverts },
  copies: { label: "Copy or destination problem", find: findCopyProblems },
  locks: {
    label: "Object Lock expiring",
    find: createPerDatacenterFinder(({ unlocked: { count, text } }, name) => {
      if (count === 0) return null;
      const whose = count === 1 ? "The Object Lock of a copy" : `The Object Locks of ${count} copies`;
      return {
        severity: "warning",
        title: `${whose} of ${name} can't be extended.`,
        detail: text ?? "",
        action: destinationsLinkAction,
      };
    }),
  },
  store: {
    label: "Archive disk space",
    worst: "critical",
    isShared: true,
    find: ({ snapkeep: { store } }) => {
      const diskSpace = store.freeBytes === null ? "" : `${formatByteSize(store.freeBytes)} left.`;
      const words = {
        ok: null,
        low: ["warning", "The archive disk is almost full.", diskSpace, "Free up space…"],
        full: [
          "critical",
          "The archive disk is full.",
          `${diskSpace} The next snapshot won't fit.`,
          "Free up space…",
        ],
        missing: [
          "critical",
          "The archive folder is missing.",
          "Snapshots can't be taken or restored until it is back. Snapkeep then resumes automatically.",
          "Snapshots",
        ],
      } as const;
      const stateTexts = words[store.state];
      if (stateTexts === null) return [];
      const [severity, title, detail, label] = stateTexts;
      return [{ content: { severity, title, detail, action: createLinkAction(label, "/snapshots") } }];
    },
  },
  records: {
    label: "Snapkeep database",
    worst: "critical",
    isShared: true,
    find: async ({ snapkeep: { recordsFault, unlisted }, sources }) => {
      const findings: AlertFinding[] =
        recordsFault === null && !sources.isChecked() ? [{ content: "as before" }] : [];
      if (recordsFault !== null) {
        const title = "Snapkeep's database is damaged.";
        const action = createLinkAction("Download archives…", "/snapshots");
        findings.push({ content: { severity: "critical", title, detail: recordsFault, action } });
      }
      const unreadable = sources.unreadableValues();
      if (unreadable.length > 0) {
        const title = "Snapkeep can't read some of its stored data.";
        const detail = `It can't read ${formatAndList([...unreadable])}. Save that setting again, or restore the database from a backup.`;
        const action = createLinkAction("What to do", "/manual/troubleshooting-snapkeep#unreadable-values");
        findings.push({ key: "unreadable", content: { severity: "warning", title, detail, action } });
      }
      const old = await sources.oldDatabase.readView();
      if (old !== null) {
        const title = `${formatCountWithNoun(old.snapshots, "earlier snapshot is", "earlier snapshots are")} exempt from retention.`;
        const detail = `${old.text} This database may be missing later pins or rules, so nothing from before ${formatUtcTimestamp(old.since)} is deleted automatically. Pin what you need, then release the rest, unless this is a test instance.`;
        findings.push({
          key: "old",
          content: { severity: "warning", title, detail, action: releaseLinkAction, isDeferrable: true },
        });
      }
      if (unlisted === 0) return findings;
      if (unlisted === null) return [...findings, { key: "unlisted", content: "as before" }];
      const content = {
        severity: "warning",
        title: `${unlisted === 1 ? "1 archive is" : `${unlisted} archives are`} not in the history.`,
        detail:
          "They are newer than Snapkeep's database. Run `snapkeep import` on the archive folder to add them.",
        action: createLinkAction("Snapshots", "/snapshots"),
        isDeferrable: true,
      } as const;
      return [...findings, { key: "unlisted", content }];
    },
  },
  backup: {
    label: "Snapkeep database backup",
    isShared: true,
    find: findBackupProblems,
  },
  "audit-feed": {
    label: "Audit entries not sent",
    seenWith: "audit.read",
    find: findAuditFeedProblems,
  },
  "audit-chain": {
    label: "Audit log changed",
    seenWith: "audit.read",
    remindsForMs: dayMs,
    find: findChainBreaks,
  },
  exposure: {
    label: "Unencrypted or misplaced backups",
    seenWith: "destination.manage",
    find: findDestinationExposureAlerts,
  },
  certificate: {
    label: "Certificate expiring",
    find: ({ snapkeep, nowMs }) => findCertificateAlerts(snapkeep.certificates, nowMs),
  },
  token: {
    label: "ACL token rejected or expiring",
    find: findTokenProblems,
  },
  "api-token": { label: "API token expiring", seenWith: "access.manage", find: findExpiringApiTokens },
  channels: {
    label: "Notification channel failing",
    seenWith: "alert.manage",
    hasSpread: hasMoreReasons,
    find: findFailingChannels,
  },
  settings: {
    label: "Settings file",
    seenWith: "cluster.manage",
    hasSpread: hasMoreReasons,
    find: findSettingsFileAlerts,
  },
  proxy: {
    label: "Untrusted proxy",
    worst: "notice",
    seenWith: "access.manage",
    find: async ({ sources }) => {
      const detail = await sources.proxyFault();
      const content = {
        severity: "notice",
        title: "No proxy is trusted.",
        action: createLinkAction("Users…", "/access"),
      } as const;
      return detail === null ? [] : [{ content: { ...content, detail } }];
    },
  },
  workers: {
    label: "Background work stopped",
    isShared: true,
    hasSpread: hasMoreReasons,
    find: ({ sources }) => findStalledWork(sources.supervisor.listWorkerStates()),
  },
} as const satisfies Record<string, ConditionKind>;
