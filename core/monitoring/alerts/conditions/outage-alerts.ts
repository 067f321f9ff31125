import { type Datacenter, toScopeKey } from "#core/kernel/operations/scope.ts";
import { ensureFullStop } from "#core/kernel/text/sentence.ts";
import { formatUtcTimestamp } from "#core/kernel/text/time-text.ts";
import { buildDatacenterHref, type RestoreObstacle } from "#core/platform/clusters/names.ts";
import type {
  AlertContent,
  AlertFinding,
  AlertOffer,
  AlertOutcomeRule,
  ConditionContext,
} from "./condition.ts";
import {
  chooseSnapshotAction,
  createLinkAction,
  describeImportedOnly,
  electionPatienceMs,
  endBecause,
  formatDatacenterInCluster,
} from "./condition-text.ts";
import type { MonitoredDatacenter } from "./system-status.ts";

type OpenAlerts = readonly { key: string; since: Date }[];

const usualKeys: Record<RestoreObstacle, string> = { no_leader: "no-leader", unreachable: "unreachable" };

function filterOutageAlerts(dc: Datacenter, open: OpenAlerts): OpenAlerts {
  const starts = [...Object.values(usualKeys), "outage/"].map((end) => `${toScopeKey(dc)}/${end}`);
  return open.filter(({ key }) => starts.some((start) => key.startsWith(start)));
}

/**
 * A server that keeps crashing alternates between both forms, so an outage keeps the key that it began with. The alert
 * of an earlier outage can still be open, and a pager stays silent for a key that it knows, so the next one gets its own.
 */
function chooseOutageAlertKey(
  monitored: MonitoredDatacenter,
  form: RestoreObstacle,
  open: OpenAlerts,
): string {
  const { clusterId, datacenter, health } = monitored;
  const usualKey = `${clusterId}/${datacenter}/${usualKeys[form]}`;
  const ownKey = `${clusterId}/${datacenter}/outage/${Date.parse(health.since ?? "")}`;
  const alerts = filterOutageAlerts(monitored, open);
  const current = alerts.find(
    ({ key, since }) => key === ownKey || since >= new Date(health.recoveredAt ?? 0),
  );
  return current?.key ?? (alerts.some(({ key }) => key === usualKey) ? ownKey : usualKey);
}

/** A misrouted datacenter has the alert about its address. */
const isOutageStateUnknown = ({ health }: MonitoredDatacenter): boolean =>
  health.state === "unknown" || health.misroutedAddress !== undefined;

/** The outages that have this form now. */
export async function findOutageAlerts(
  form: RestoreObstacle,
  context: ConditionContext,
): Promise<AlertFinding[]> {
  const datacenters = context.datacenters.filter(
    (monitored) => monitored.health.state === form || isOutageStateUnknown(monitored),
  );
  const open = datacenters.length > 0 ? await context.sources.alertStore.listOpenAlerts() : [];
  return datacenters.flatMap((monitored): AlertFinding[] => {
    if (isOutageStateUnknown(monitored))
      return filterOutageAlerts(monitored, open).map(({ key }) => ({ key, content: "as before" }));

    const key = chooseOutageAlertKey(monitored, form, open);
    return [{ ...monitored, key, content: describeOutage(monitored, context.nowMs) }];
  });
}

/** Describes a missing leader or an unreachable datacenter, and the consequence for its data. */
function describeOutage(monitored: MonitoredDatacenter, nowMs: number): AlertContent {
  const name = formatDatacenterInCluster(monitored);
  const { state, since, problem, serversHealthy, serversTotal } = monitored.health;
  const isYoung = since !== null && nowMs - Date.parse(since) < electionPatienceMs;
  const servers =
    serversTotal === null
      ? ""
      : `${serversHealthy ?? 0} of ${serversTotal} servers ${serversHealthy === 1 ? "is" : "are"} responding.`;
  const why = state === "no_leader" ? (isYoung ? "An election may be in progress." : servers) : problem;
  const loss =
    monitored.lastGood !== null
      ? `Restoring now would lose all writes since ${formatUtcTimestamp(monitored.lastGood.takenAt)}.`
      : monitored.importedAt === undefined
        ? "There is no good snapshot to restore."
        : describeImportedOnly(monitored.importedAt);
  return {
    severity: isYoung ? "notice" : "critical",
    title: state === "no_leader" ? `${name} has no leader.` : `${name} is unreachable.`,
    detail: `${ensureFullStop(why ?? "")} ${loss}`.trim(),
    action: chooseSnapshotAction(monitored),
  };
}

export const droppedConfigEntriesAdvice = {
  text: "It came back without most of its servers. If you used peers.json, config entries may have been dropped, so check the service mesh.",
  action: {
    kind: "link",
    label: "How to restore them",
    href: "/manual/no-leader#dropped-config-entries",
  },
} as const;

const toLostWritesAlertKey = ({ clusterId, datacenter, newestSnapshotId }: AlertOffer): string =>
  `${clusterId}/${datacenter}/went-back/${newestSnapshotId}`;

/**
 * The key of the alert that an offer keeps open: that of the outage which is closest in time. An outage that began after
 * the offer's own alert has nothing to do with it.
 */
export function findOfferAlertKey(offer: AlertOffer, open: OpenAlerts): string | undefined {
  const wentBackAlert = open.find(({ key }) => key === toLostWritesAlertKey(offer));
  const measureDistanceMs = ({ since }: OpenAlerts[number]) =>
    Math.abs(since.getTime() - offer.since.getTime());
  const [closest] = filterOutageAlerts(offer, open)
    .filter(({ since }) => wentBackAlert === undefined || since < wentBackAlert.since)
    .sort((a, b) => measureDistanceMs(a) - measureDistanceMs(b));
  return (closest ?? wentBackAlert)?.key;
}

/** One alert for each time that a datacenter went back. An outage's alert was sent before anyone knew of lost writes. */
export async function findLostWritesAlerts({
  datacenters,
  sources,
}: ConditionContext): Promise<AlertFinding[]> {
  const proven = (await sources.outages.listOffers()).filter(({ proofText }) => proofText !== null);
  const oldestFirst = proven.toSorted((a, b) => Date.parse(a.takenAt) - Date.parse(b.takenAt));
  // The message names the oldest snapshot, because the others show an accident, and someone may restore it.
  return [...Map.groupBy(oldestFirst, toLostWritesAlertKey)]
    .map(([key, [offer]]): AlertFinding | null => {
      const dc = offer && datacenters.find((candidate) => toScopeKey(candidate) === toScopeKey(offer));
      if (offer === undefined || dc === undefined) return null;
      const content: AlertContent = {
        severity: offer.isRecurring ? "notice" : "warning",
        title: `${formatDatacenterInCluster(dc)} went back in time.`,
        detail: `${offer.proofText} Old values and deleted tokens may be back. The snapshot from ${formatUtcTimestamp(offer.takenAt)} was taken before that${offer.showsAccident ? ", but lacks deleted records, so don't restore all of it" : ""}.`,
        action: createLinkAction("Open", buildDatacenterHref(dc)),
      };
      return { ...dc, key, content };
    })
    .filter((finding) => finding !== null);
}

export const judgeLostWritesOutcome: AlertOutcomeRule = () =>
  endBecause(
    "Its snapshot is no longer offered: it was restored, dismissed or deleted, or three days have passed.",
  );
