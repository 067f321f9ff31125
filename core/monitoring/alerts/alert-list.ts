import { setTimeout as after } from "node:timers/promises";
import type { CallerRoles } from "#core/kernel/operations/operation.ts";
import { everywhere } from "#core/kernel/operations/scope.ts";
import type { SeenClock } from "#core/kernel/time/clock.ts";
import type { Supervisor } from "#core/kernel/workers/supervisor.ts";
import { compareBySeverity } from "#core/monitoring/channels/names.ts";
import { evaluateAccess, isPartlyInReach } from "#core/platform/access/contract.ts";
import { assessMonitoredDatacenter } from "./conditions/condition-text.ts";
import { findStalledAlertCheck } from "./conditions/stalled-work.ts";
import type { MonitoredDatacenter, SystemStatus } from "./conditions/system-status.ts";
import type { AlertList, AlertView } from "./contract.ts";
import { toCauseKey } from "./names.ts";
import { parseLatestMessages } from "./notifications/receipts.ts";
import { createSilenceFinder } from "./silences/silence.ts";
import type { AlertRecord, AlertStore } from "./store.ts";
import { toAlertView } from "./views.ts";
import { createAlertVisibilityFilter, getViewerReach } from "./visibility.ts";

const statusWaitMs = 2_000;

export type AlertListDeps = {
  store: AlertStore;
  facts: () => Promise<SystemStatus>;
  supervisor: Pick<Supervisor, "listWorkerStates">;
  clock: SeenClock;
};

/** The alerts that pages, the API and metrics show. */
export function createAlertList({ store, facts, supervisor, clock }: AlertListDeps) {
  /** The saved alerts. If the check of alerts has stalled, the alert about that is added, even if it couldn't be saved. */
  async function listOpenAlerts(): Promise<AlertRecord[]> {
    const saved = await store.listOpenAlerts();
    const stalled = findStalledAlertCheck(supervisor.listWorkerStates());
    if (stalled === null) return saved;
    const { action, ...words } = stalled;
    const unsaved = {
      id: words.key,
      since: new Date(clock.nowMs()),
      endedAt: null,
      reasons: null,
      criticalTitle: null,
      toldJson: "{}",
    };
    const stalledAlert = saved.find(({ key }) => key === words.key) ?? unsaved;
    return [
      { ...stalledAlert, ...words, actionJson: JSON.stringify(action) },
      ...saved.filter((alert) => alert !== stalledAlert),
    ];
  }

  /** The check of alerts reads the same status. If that read hangs, the page that reports it must still load. */
  function readDatacenters(): Promise<MonitoredDatacenter[]> {
    const reading = facts().then(({ datacenters }) => datacenters);
    if (findStalledAlertCheck(supervisor.listWorkerStates()) === null) return reading;
    return Promise.race([reading.catch(() => []), after(statusWaitMs, [], { ref: false })]);
  }

  return {
    /** @param viewer null: Snapkeep itself, which can see everything. */
    async list(viewer: CallerRoles | null): Promise<AlertList> {
      const nowMs = clock.nowMs();
      const datacenters = await readDatacenters();
      const records = await listOpenAlerts();
      const isManager = viewer === null || evaluateAccess(viewer, "alert.manage", [everywhere]).allowed;
      const getNotifications = isManager ? await readSentNotifications(store, records) : () => [];
      const findSilence = createSilenceFinder(await store.listSilences(), clock);
      const open = records
        .map((alert) => toAlertView(alert, getNotifications(alert), findSilence(alert)))
        .sort(compareBySeverity);
      const alerts = [...open, ...(await store.listEndedAlerts()).map((alert) => toAlertView(alert))];
      return {
        datacenters: datacenters
          .filter((dc) => isPartlyInReach(getViewerReach(viewer, "snapshot.read"), dc))
          .map((dc) => {
            const { clusterId, clusterName, datacenter, objectiveMinutes, lastGood } = dc;
            const { kind, ageMs } = assessMonitoredDatacenter(dc, nowMs);
            return {
              clusterId,
              clusterName,
              datacenter,
              condition: kind,
              lastGoodAt: lastGood?.takenAt ?? null,
              ageSeconds: ageMs === null ? null : Math.round(ageMs / 1_000),
              objectiveSeconds: objectiveMinutes * 60,
            };
          }),
        alarms: alerts.filter(createAlertVisibilityFilter(viewer)),
      };
    },
    /** The open alerts, worst first, without their notifications. */
    async listOpen(viewer: CallerRoles | null): Promise<AlertView[]> {
      const findSilence = createSilenceFinder(await store.listSilences(), clock);
      const seen = (await listOpenAlerts()).filter(createAlertVisibilityFilter(viewer));
      return seen.map((alert) => toAlertView(alert, [], findSilence(alert))).sort(compareBySeverity);
    },
  };
}

/**
 * Finds the last notifications about open alerts and whether they arrived. A message has the same time as the entry in
 * its alerts.
 */
async function readSentNotifications(
  store: Pick<AlertStore, "listDeliveriesByTimes">,
  alerts: readonly AlertRecord[],
): Promise<(alert: AlertRecord) => AlertView["told"]> {
  const times = new Set(
    alerts.flatMap((alert) => Object.values(parseLatestMessages(alert)).map(({ at }) => at)),
  );
  const sent =
    times.size === 0 ? [] : await store.listDeliveriesByTimes([...times].map((time) => new Date(time)));
  const alertsByCause = Map.groupBy(alerts, ({ key }) => toCauseKey(key));
  const collectLatestMessages = ({ key }: AlertRecord) =>
    new Map(
      alertsByCause
        .get(toCauseKey(key))
        ?.flatMap((relatedAlert) => Object.entries(parseLatestMessages(relatedAlert))),
    );
  return (alert) =>
    [...collectLatestMessages(alert)]
      .map(([channelId, { at: time }]) => {
        const delivery = sent.find(
          (candidate) => candidate.channelId === channelId && candidate.at.toISOString() === time,
        );
        if (delivery === undefined) return null;
        return { channelName: delivery.channelName, at: time, state: delivery.state };
      })
      .filter((delivery) => delivery !== null);
}
