import { type Tx, withSharedReads } from "#core/engine/db/index.ts";
import { createTurns } from "#core/kernel/concurrency/turns.ts";
import type { Logger } from "#core/kernel/logger.ts";
import { createRounds } from "#core/kernel/rounds.ts";
import { createDatacenterLabeler } from "#core/kernel/text/datacenter-label.ts";
import { getExpiryCutoff, type SeenClock } from "#core/kernel/time/clock.ts";
import { noteFailure } from "#core/kernel/workers/round-state.ts";
import { isHeartbeatKind } from "#core/monitoring/channels/names.ts";
import { judgeAlertsNoLongerFound, saveAlertChanges } from "./alert-changes.ts";
import { isAboutFailingChannel } from "./conditions/channel-alerts.ts";
import type { ConditionContext } from "./conditions/condition.ts";
import { findConditions } from "./conditions/find-conditions.ts";
import { findStalledAlertCheck } from "./conditions/stalled-work.ts";
import type { SystemStatus } from "./conditions/system-status.ts";
import { hasFolders } from "./folders/channel-folders.ts";
import type { Heartbeats } from "./heartbeats/heartbeats.ts";
import { buildAlertMessage } from "./notifications/alert-message.ts";
import type { DeliveryQueue } from "./notifications/deliveries.ts";
import {
  type CheckedAlerts,
  type SendableAlert,
  selectPendingMessages,
} from "./notifications/pending-messages.ts";
import { readAlertReceipts, toJsonWithLatestMessage } from "./notifications/receipts.ts";
import { listUndeliveredLossAlerts } from "./notifications/undelivered-losses.ts";
import { createSilenceFinder, getSilenceState } from "./silences/silence.ts";
import type { AlertStore, ChannelRecord } from "./store.ts";

const checkEveryMs = 60_000;
/** Changes come in groups. During the backups of a hundred datacenters, the checks may only use a tenth of the time. */
const changeDelayMinMs = 1_000;
const pausePerCheckDuration = 10;
const failure = "alerts could not be checked";
const keptMs = 400 * 24 * 3_600_000;

type WatchDeps = {
  store: AlertStore;
  deliveries: {
    queueMessage: (...args: Parameters<DeliveryQueue["queueMessage"]>) => Promise<unknown>;
  } & Pick<DeliveryQueue, "idle" | "startSendingQueued" | "stop">;
  heartbeats: Pick<Heartbeats, "startAllPings" | "idle">;
  queueFolderMessages: (now: Date) => Promise<void>;
  facts: () => Promise<SystemStatus>;
  sources: ConditionContext["sources"];
  /** The URL of the alerts page. */
  link: string;
  clock: SeenClock;
  log: Logger;
};

/**
 * Checks for problems every minute and after every change. Writes the alerts and the messages for each channel in one
 * transaction. Pages show the saved alerts, so that they always match the messages.
 */
export function createAlertChecker(deps: WatchDeps) {
  const { store, deliveries, clock, log } = deps;
  const turns = createTurns();
  let changeTimer: NodeJS.Timeout | null = null;
  let isStopped = false;
  let tookMs = 0;
  let formatLabel = createDatacenterLabeler([]);

  /** One check at a time: an older one must not overwrite the result of a newer one. */
  function check(): Promise<SystemStatus> {
    return turns.inTurn(async () => {
      const facts = await withSharedReads(checkAlertsAndQueueMessages);
      // After the commit, so that only saved alerts are sent. Doesn't wait for the responses.
      await deliveries.startSendingQueued();
      return facts;
    });
  }

  async function checkAlertsAndQueueMessages(): Promise<SystemStatus> {
    const beganMs = performance.now();
    // Read first: after a pause or a jump of the clock, facts from before it would look overdue.
    const now = new Date(clock.nowMs());
    // A loss's warning closes after three days. That period doesn't start until a channel has received the warning.
    for (const { key } of await listUndeliveredLossAlerts(store, now))
      await deps.sources.losses.postpone(key, now);
    const facts = await deps.facts();
    const context = { ...facts, sources: deps.sources, nowMs: now.getTime() };
    const foundConditions = await findConditions(context, (condition, error) => {
      noteFailure();
      log.warn({ err: error, condition }, failure);
    });
    const outcomes = await judgeAlertsNoLongerFound(deps, foundConditions, context);
    formatLabel = createDatacenterLabeler([...facts.datacenters, ...facts.snapkeep.unreached]);
    await store.transaction(async (tx) => {
      await queueForAllChannels(
        await saveAlertChanges(deps, { ...foundConditions, outcomes, now }, tx),
        now,
        tx,
      );
    });
    await deps.queueFolderMessages(now).catch((error: unknown) => {
      noteFailure();
      log.warn({ err: error }, "messages about folders could not be checked");
    });
    tookMs = performance.now() - beganMs;
    return facts;
  }

  async function runRound(): Promise<void> {
    const { datacenters } = await check();
    await deps.heartbeats.startAllPings(datacenters);
    await store.removeAlertsBefore(getExpiryCutoff(clock, keptMs));
    await store.removeDeliveriesBefore(getExpiryCutoff(clock, keptMs));
  }

  /** A check that hangs or fails can't report itself. This needs neither its turn nor its facts. */
  async function reportStalledCheck(): Promise<void> {
    const stalled = findStalledAlertCheck(deps.sources.supervisor.listWorkerStates());
    if (stalled === null) return;
    const now = new Date(clock.nowMs());
    await store.transaction(async (tx) => {
      const { open } = await saveAlertChanges(deps, { conditions: [stalled], outcomes: new Map(), now }, tx);
      await queueForAllChannels({ open: open.filter(({ key }) => key === stalled.key), ended: [] }, now, tx);
    });
    await deliveries.startSendingQueued();
  }

  async function queueForAllChannels({ open, ended }: CheckedAlerts, now: Date, tx: Tx): Promise<void> {
    // The end of an alert is never held back: a channel that got its start would keep the incident open.
    const alerts = { open: await listUnsilencedAlerts(open, tx), ended };
    for (const channel of await store.listChannels(tx)) await queueChannelMessages(channel, alerts, now, tx);
  }

  /** Also removes the silences that have ended, so that none returns with a clock that is set back, or with its cluster. */
  async function listUnsilencedAlerts(open: readonly SendableAlert[], tx: Tx): Promise<SendableAlert[]> {
    const current = (await store.listSilences(tx)).filter(
      (silence) => getSilenceState(silence, clock) !== "ended",
    );
    await store.putSilencesIfChanged(current, tx);
    const findSilence = createSilenceFinder(current, clock);
    return open.filter((alert) => findSilence(alert) === undefined);
  }

  async function queueChannelMessages(
    channel: ChannelRecord,
    alerts: CheckedAlerts,
    now: Date,
    tx: Tx,
  ): Promise<void> {
    if (!channel.enabled || isHeartbeatKind(channel.kind) || hasFolders(channel)) return;
    const getReceipt = await readAlertReceipts(store, { channel, open: alerts.open, now }, tx);
    // It would only learn that it fails once it works again.
    const open = alerts.open.filter((alert) => !isAboutFailingChannel(alert, channel.id));
    for (const { kind, alarms: messageAlerts } of selectPendingMessages(
      channel,
      { ...alerts, open },
      getReceipt,
      now,
    )) {
      await deliveries.queueMessage(
        channel,
        buildAlertMessage(kind, messageAlerts, deps.link, formatLabel),
        now,
        tx,
      );
      const sent = new Map(messageAlerts.map(({ id, severity }) => [id, severity]));
      for (const alert of alerts.open.filter(({ id }) => sent.has(id))) {
        const { received } = getReceipt(alert);
        const latest = { at: now.toISOString(), severity: sent.get(alert.id), received };
        alert.toldJson = toJsonWithLatestMessage(alert, channel.id, latest);
        await store.updateAlert(alert.id, { toldJson: alert.toldJson }, tx);
      }
    }
  }

  const rounds = createRounds(runRound, {
    name: "alerts",
    everyMs: checkEveryMs,
    log,
    failure,
  });
  const watchdog = createRounds(reportStalledCheck, {
    name: "watchdog",
    everyMs: checkEveryMs,
    log,
    failure,
  });
  return {
    runRound,
    /** Call it after a change that can start or end a problem. */
    onChange(): void {
      // The next start checks changes that happen during shutdown.
      if (isStopped) return;
      changeTimer ??= setTimeout(
        () => {
          changeTimer = null;
          check().catch((error: unknown) => log.warn({ err: error }, failure));
        },
        Math.max(changeDelayMinMs, pausePerCheckDuration * tookMs),
      );
      changeTimer.unref();
    },
    /** Resolves when nothing is being sent. */
    idle: async (): Promise<void> => void (await Promise.all([deliveries.idle(), deps.heartbeats.idle()])),
    start(): void {
      rounds.start();
      watchdog.start();
    },
    async stop(): Promise<void> {
      isStopped = true;
      if (changeTimer !== null) clearTimeout(changeTimer);
      await Promise.all([rounds.stop(), watchdog.stop()]);
      await turns.idle();
      // Pings have no state to save, so they can end here.
      await deliveries.stop();
    },
  };
}
