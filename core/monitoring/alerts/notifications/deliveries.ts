import { setTimeout as after } from "node:timers/promises";
import type { Tx } from "#core/engine/db/index.ts";
import { createBatches } from "#core/kernel/concurrency/batches.ts";
import { createOneJobPerKey } from "#core/kernel/concurrency/one-job-per-key.ts";
import { createTurns } from "#core/kernel/concurrency/turns.ts";
import { encryptedColumns } from "#core/kernel/encryption/encrypted-columns.ts";
import { type SecretBox, tryDecryptSecret } from "#core/kernel/encryption/secret-box.ts";
import { formatFullMessage, toAppError } from "#core/kernel/errors.ts";
import type { Logger } from "#core/kernel/logger.ts";
import type { TargetPolicy } from "#core/kernel/network/target-policy.ts";
import type { ManagedSettings } from "#core/kernel/settings/managed-settings.ts";
import { createRehearsalError } from "#core/kernel/settings/rehearsal.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import { type Clock, isPlannedTimeDue } from "#core/kernel/time/clock.ts";
import { minuteMs } from "#core/kernel/time/durations.ts";
import { type ChannelConfig, channelConfig } from "#core/monitoring/channels/contract.ts";
import { type AlertText, type ChannelMessage, sendToChannel } from "#core/monitoring/channels/index.ts";
import { hasFolders } from "../folders/channel-folders.ts";
import type { AlertStore, ChannelRecord, DeliveryRecord } from "../store.ts";
import { dropReplacedAlerts } from "./replaced-messages.ts";
import { parseStoredMessage, reconcileResolvedMessages, type StoredMessage } from "./resolved-messages.ts";

const storedConfig = defineStoredJson("the settings of a notification channel", channelConfig);

/** One day in total. After that, an open alert waits until the channel is saved or works again. */
const retryDelaysMs = [1, 5, 15, 60, 180, 360, 720].map((minutes) => minutes * minuteMs);
/** Proxies in front of Snapkeep time out after a minute, but a mail server can need ten. */
const testWaitMs = 30_000;
/** Exchange Online takes three mails at a time, which leaves one for the platform's channels. */
const teamMailsAtOnce = 2;

/** `hasFailed`: the result of an attempt, once it is known. */
type DeliveryUpdate = { delivery: DeliveryRecord; data: Partial<DeliveryRecord>; hasFailed?: boolean };
export type DeliveryQueue = ReturnType<typeof createDeliveryQueue>;

export const getChannelConfigContext = encryptedColumns.Channel.sealedConfig;

/** null: the settings are damaged, or were encrypted with a lost key. */
export function tryDecryptChannelConfig(
  box: SecretBox,
  { id, sealedConfig }: ChannelRecord,
): ChannelConfig | null {
  const text = tryDecryptSecret(box, sealedConfig, getChannelConfigContext(id));
  return storedConfig.readOr(text, null);
}

/** Sends saved messages, and retries for one day. */
export function createDeliveryQueue(deps: {
  store: AlertStore;
  box: SecretBox;
  managed: Pick<ManagedSettings, "applyRenewedCredentials">;
  targets: TargetPolicy;
  isRehearsal: boolean;
  clock: Clock;
  log: Logger;
}) {
  const { store, box, targets, clock, log } = deps;
  const lanes = createOneJobPerKey();
  const mailTurns = createTurns();
  const mailCountsByHost = new Map<string, number>();
  const stopping = new AbortController();
  const getNow = () => new Date(clock.nowMs());

  // Hundreds of teams send at the same time, so their channels share statements and commits.
  const readChannels = createBatches(store.listChannelsByIds);
  const readWaiting = createBatches((ids: string[]) => store.listWaitingDeliveries(ids));
  const listWaiting = async (id: string) =>
    (await readWaiting(id)).filter(({ channelId }) => channelId === id);
  const saveUpdate = createBatches((updates: DeliveryUpdate[]) =>
    store.transaction(async (tx) => {
      const hasFailedById = new Map<string, boolean>();
      for (const { delivery, data, hasFailed } of updates) {
        await store.updateDelivery(delivery.id, data, tx);
        if (hasFailed !== undefined) hasFailedById.set(delivery.channelId, hasFailed);
      }
      if (hasFailedById.size > 0) await store.countFailures(hasFailedById, tx);
    }),
  );
  const toEnd = (state: "sent" | "failed", text: string | null) => ({
    state,
    text,
    finishedAt: getNow(),
    nextTryAt: null,
  });

  const readChannelConfig = ({ id, sealedConfig }: ChannelRecord): ChannelConfig =>
    deps.managed.applyRenewedCredentials(
      id,
      storedConfig.read(box.decrypt(sealedConfig, getChannelConfigContext(id))),
    );

  /** The mails of teams take turns at their server. Other work starts at once. */
  function waitForMailTurn(channel: ChannelRecord | undefined, work: () => Promise<void>): Promise<void> {
    const config =
      channel?.kind === "email" && hasFolders(channel) ? tryDecryptChannelConfig(box, channel) : null;
    if (config?.kind !== "email") return work();
    const host = config.host.toLowerCase();
    const count = mailCountsByHost.get(host) ?? 0;
    mailCountsByHost.set(host, count + 1);
    return mailTurns.inTurn(work, `${host} ${count % teamMailsAtOnce}`);
  }

  async function sendDelivery(delivery: DeliveryRecord): Promise<void> {
    const giveUp = (text: string) => saveUpdate({ delivery, data: toEnd("failed", text) });
    if (deps.isRehearsal) return giveUp(createRehearsalError("messages").userMessage);
    const channel = (await readChannels(delivery.channelId)).find(({ id }) => id === delivery.channelId);
    if (channel === undefined) return giveUp("The channel was removed.");
    if (!channel.enabled && delivery.kind !== "test") return giveUp("The channel was disabled.");
    const message = parseStoredMessage(delivery);
    if (message === null) return giveUp("Snapkeep can't read the stored message.");
    const arrived: AlertText[] = [];
    // Saved before the attempt, because after a crash the outcome would be unknown.
    await saveUpdate({
      delivery,
      data: { messageJson: JSON.stringify({ ...message, mayHaveArrived: true }) },
    });
    try {
      const text = await sendToChannel(readChannelConfig(channel), message, targets, {
        arrived: (alert) => arrived.push(alert),
        signal: stopping.signal,
      });
      await saveUpdate({
        delivery,
        data: { ...toEnd("sent", text), attempts: delivery.attempts + 1 },
        hasFailed: false,
      });
    } catch (error) {
      // An attempt that ends with the process is repeated by the next one.
      if (!stopping.signal.aborted) await saveFailedAttempt(delivery, { channel, message, arrived, error });
    }
  }

  async function saveFailedAttempt(
    delivery: DeliveryRecord,
    tried: { channel: ChannelRecord; message: StoredMessage; arrived: AlertText[]; error: unknown },
  ): Promise<void> {
    const { channel, message, arrived } = tried;
    const fault = toAppError(tried.error);
    // Only administrators read deliveries.
    const text = formatFullMessage(fault);
    log.warn({ channel: channel.name, reason: text }, "notification could not be delivered");
    const left: StoredMessage = {
      ...message,
      alarms: message.alarms.filter((alert) => !arrived.includes(alert)),
      arrived: [...(message.arrived ?? []), ...arrived],
      mayHaveArrived: message.mayHaveArrived === true || fault.code === "outcome_unknown",
    };
    const outcome = { text, attempts: delivery.attempts + 1, messageJson: JSON.stringify(left) };
    // A test isn't retried, because the user is waiting for its result.
    const waitMs = delivery.kind === "test" ? undefined : retryDelaysMs[delivery.attempts];
    const next =
      waitMs === undefined ? toEnd("failed", text) : { nextTryAt: new Date(clock.nowMs() + waitMs) };
    // A receiver that takes a part of a large message works.
    await saveUpdate({ delivery, data: { ...outcome, ...next }, hasFailed: arrived.length === 0 });
  }

  /** Withdraws messages that are no longer needed. */
  const withdrawObsoleteMessages = (channelId: string): Promise<void> =>
    store.transaction(async (tx) => {
      const waiting = await store.listWaitingDeliveries([channelId], tx);
      const trimOrWithdrawDelivery = async (
        { id, message }: { id: string; message: StoredMessage },
        why: string,
      ) => {
        if (message.alarms.length > 0)
          return store.updateDelivery(id, { messageJson: JSON.stringify(message) }, tx);
        if (message.kind === "resolved") return store.removeDelivery(id, tx);
        if ((message.arrived ?? []).length > 0) return store.updateDelivery(id, toEnd("sent", null), tx);
        const fault = waiting.find((row) => row.id === id)?.text ?? "";
        return store.updateDelivery(id, toEnd("failed", `${why} ${fault}`.trim()), tx);
      };
      for (const delivery of dropReplacedAlerts(waiting))
        await trimOrWithdrawDelivery(delivery, "Replaced by a later notification.");
      const ended = waiting
        .filter(({ kind }) => kind === "resolved")
        .flatMap((row) => parseStoredMessage(row)?.alarms ?? []);
      if (ended.length === 0) return;
      const since = new Date(Math.min(...ended.map((alert) => Date.parse(alert.since))));
      for (const delivery of reconcileResolvedMessages(await store.listDeliveriesSince(channelId, since, tx)))
        await trimOrWithdrawDelivery(delivery, "The alert was resolved before it could be sent.");
    });

  const isDue = ({ id, nextTryAt }: DeliveryRecord): boolean =>
    !lanes.isBusy(id) && isPlannedTimeDue(nextTryAt, getNow(), Math.max(...retryDelaysMs));

  /** Sends one message after the other, because the end of an alert depends on whether its start arrived. */
  async function sendDueDeliveries(channelId: string): Promise<void> {
    while (!stopping.signal.aborted) {
      let waiting = await listWaiting(channelId);
      if (waiting.length > 1 || waiting[0]?.kind === "resolved") {
        await withdrawObsoleteMessages(channelId);
        waiting = await listWaiting(channelId);
      }
      const next = waiting.find(isDue);
      if (next === undefined) return;
      await sendDelivery(next);
    }
  }

  const startUnlessSending = (key: string, work: () => Promise<void>): Promise<void> =>
    lanes.startUnlessBusy(key, () =>
      work().catch((error: unknown) => log.warn({ err: error }, "notifications could not be sent")),
    );

  const queueMessages = (
    messages: readonly (readonly [ChannelRecord, ChannelMessage])[],
    at: Date,
    tx?: Tx,
  ) =>
    store.createDeliveries(
      messages.map(([{ id, name }, message]) => ({
        id: message.id,
        channelId: id,
        channelName: name,
        kind: message.kind,
        messageJson: JSON.stringify(message),
        state: "waiting",
        at,
      })),
      tx,
    );
  const queueMessage = (channel: ChannelRecord, message: ChannelMessage, at: Date, tx?: Tx) =>
    queueMessages([[channel, message]], at, tx);

  return {
    readChannelConfig,
    queueMessage,
    queueMessages,

    /** Starts sending all messages that are due, independently for each channel. */
    async startSendingQueued(): Promise<void> {
      const ids = new Set(
        (await store.listWaitingDeliveries()).filter(isDue).map(({ channelId }) => channelId),
      );
      if (ids.size === 0) return;
      const channels = new Map((await store.listChannels()).map((channel) => [channel.id, channel]));
      for (const id of ids)
        void startUnlessSending(id, () => waitForMailTurn(channels.get(id), () => sendDueDeliveries(id)));
    },

    /**
     * Sends a message immediately, whatever else is waiting for the channel.
     * @returns the result. If there is no response yet, sending continues.
     */
    async sendNow(channel: ChannelRecord, message: ChannelMessage): Promise<DeliveryRecord | null> {
      const sending = startUnlessSending(message.id, async () => {
        await queueMessage(channel, message, getNow());
        const delivery = await store.findDelivery(message.id);
        if (delivery !== null) await waitForMailTurn(channel, () => sendDelivery(delivery));
      });
      await Promise.race([sending, after(testWaitMs, undefined, { ref: false })]);
      return store.findDelivery(message.id);
    },

    idle: lanes.idle,
    async stop(): Promise<void> {
      stopping.abort();
      await lanes.idle();
    },
  };
}
