import type { z } from "zod";
import { assertEnteredAddressAllowed, parseConsulAddress } from "#core/engine/consul/index.ts";
import type { Tx } from "#core/engine/db/index.ts";
import { listOutermostFolders } from "#core/kernel/consul/key-folders.ts";
import type { SecretBox } from "#core/kernel/encryption/secret-box.ts";
import { createConflictError, createFieldError, createNotFoundError } from "#core/kernel/errors.ts";
import { newChannelId, newDeliveryId } from "#core/kernel/ids.ts";
import type { TargetPolicy } from "#core/kernel/network/target-policy.ts";
import { isAlreadySaved } from "#core/kernel/operations/already-saved.ts";
import { completeEdit, keepDatacenterInSameCluster } from "#core/kernel/operations/edit-input.ts";
import { parseTimeCursor, toTimePage } from "#core/kernel/operations/time-pages.ts";
import type { ManagedSettings } from "#core/kernel/settings/managed-settings.ts";
import type { ChannelConfig } from "#core/monitoring/channels/contract.ts";
import {
  applyChannelConfigEdit,
  type ChannelMessage,
  describeSmtpHostFault,
  sendToChannel,
} from "#core/monitoring/channels/index.ts";
import { isHeartbeatKind } from "#core/monitoring/channels/names.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import { buildFolderHref } from "#core/restore/folders/names.ts";
import { type AlertListDeps, createAlertList } from "./alert-list.ts";
import { toAuditedChannel } from "./audited.ts";
import { conditionNames, getConditionKind } from "./conditions/find-conditions.ts";
import {
  type ChannelList,
  type ChannelView,
  type DeliveryPage,
  type deliveryListInput,
  type editChannelInput,
  saveChannelInput,
  type tryChannelInput,
} from "./contract.ts";
import { assertFitsFolders, hasFolders, parseChannelFolders } from "./folders/channel-folders.ts";
import type { Heartbeats } from "./heartbeats/heartbeats.ts";
import {
  type DeliveryQueue,
  getChannelConfigContext,
  tryDecryptChannelConfig,
} from "./notifications/deliveries.ts";
import { parseChosenAlerts } from "./notifications/pending-messages.ts";
import type { ChannelRecord } from "./store.ts";
import { toChannelView, toDeliveryView, toLastDeliveryView, toLatestAlertView } from "./views.ts";

/** Short, because the user waits for the result. */
const trialMs = 30_000;

export type AlertService = ReturnType<typeof createAlertService>;

type Deps = AlertListDeps & {
  deliveries: DeliveryQueue;
  heartbeats: Heartbeats;
  clusters: ClusterService;
  box: SecretBox;
  managed: ManagedSettings;
  /** The URL of the alerts page. */
  link: string;
  targets: TargetPolicy;
};

/** Alerts for users and programs, and the notification channels. */
export function createAlertService(deps: Deps) {
  const { store, deliveries, clusters, box, managed, clock } = deps;

  async function toView(channel: ChannelRecord): Promise<ChannelView> {
    return toChannelView(channel, {
      config: tryDecryptChannelConfig(box, channel),
      fixed: managed.getManagedReason(channel.id),
      last:
        deps.heartbeats.getLastPing(channel.id) ??
        toLastDeliveryView(await store.findLastDelivery(channel.id)),
    });
  }

  async function requireChannel(id: string): Promise<ChannelRecord> {
    const channel = await store.findChannel(id);
    if (channel === null) throw createNotFoundError("channel");
    return channel;
  }

  /** If the RPO isn't met, a test doesn't ping the service either, because it would count as a sign of life. */
  async function testHeartbeat(channel: ChannelRecord): Promise<void> {
    if (!channel.enabled) throw createConflictError("The channel is disabled.");
    const ping = await deps.heartbeats.pingChannel(channel, (await deps.facts()).datacenters);
    if (ping?.state !== "sent") throw createConflictError(ping?.text ?? "Could not send to the channel.");
  }

  const createTestMessage = (name: string, byName: string, topic = "alerts"): ChannelMessage => ({
    id: newDeliveryId(),
    kind: "test",
    link: deps.link,
    alarms: [
      {
        key: "test",
        severity: "warning",
        title: `Test notification for ${name}, sent by ${byName}.`,
        detail: `Snapkeep will send ${topic} to this channel.`,
        since: new Date(clock.nowMs()).toISOString(),
      },
    ],
  });

  /** An unsaved channel as a row, for code that expects one. */
  function toDraftChannel({ config, ...rest }: z.output<typeof tryChannelInput>): ChannelRecord {
    const id = newChannelId();
    const now = new Date(clock.nowMs());
    return {
      ...rest,
      id,
      kind: config.kind,
      sealedConfig: box.encrypt(JSON.stringify(config), getChannelConfigContext(id)),
      leastSeverity: "warning",
      onlyJson: "[]",
      foldersJson: "[]",
      repeatHours: 0,
      enabled: true,
      byName: "",
      createdAt: now,
      updatedAt: now,
    };
  }

  return {
    ...createAlertList(deps),

    async listConditions(): Promise<ChannelList["conditions"]> {
      const latest = await store.listLatestAlertPerCondition();
      return conditionNames.map((name) => {
        const { label, worst = "warning" } = getConditionKind(name);
        const last = latest.find(({ condition }) => condition === name);
        return { name, label, severity: worst, last: last === undefined ? null : toLatestAlertView(last) };
      });
    },
    listChannels: async (): Promise<ChannelView[]> => Promise.all((await store.listChannels()).map(toView)),
    requireChannel,
    toAudited: (record: ChannelRecord) => toAuditedChannel(record, tryDecryptChannelConfig(box, record)),

    async completeChannelEdit(edit: z.output<typeof editChannelInput>) {
      const before = edit.id === undefined ? null : await requireChannel(edit.id);
      const saved =
        before &&
        keepDatacenterInSameCluster(
          { ...before, only: parseChosenAlerts(before.onlyJson), folders: parseChannelFolders(before) },
          edit,
        );
      const config =
        edit.config && applyChannelConfigEdit(before && tryDecryptChannelConfig(box, before), edit.config);
      return completeEdit(saveChannelInput, saved, { ...edit, config });
    },

    /** @throws AppError `conflict` if a new channel repeats a saved one, which would get each message twice. */
    async assertNoEqualChannel({
      id,
      config,
      only,
      folders,
      ...settings
    }: z.output<typeof saveChannelInput>) {
      if (id !== undefined) return;
      const equalChannel = (await store.listChannels()).find(
        (channel) =>
          isAlreadySaved(channel, {
            ...settings,
            onlyJson: JSON.stringify(only),
            foldersJson: JSON.stringify(listOutermostFolders(folders)),
          }) && JSON.stringify(tryDecryptChannelConfig(box, channel)) === JSON.stringify(config),
      );
      if (equalChannel === undefined) return;
      throw createConflictError(
        `The channel ${equalChannel.name} (${equalChannel.id}) already has these settings.`,
      );
    },

    async saveChannel(input: z.output<typeof saveChannelInput>, byName: string, tx: Tx) {
      const before = input.id === undefined ? null : await store.findChannel(input.id, tx);
      if (input.id !== undefined && before === null) throw createNotFoundError("channel");
      if (before !== null) managed.assertNotManaged(before.id);
      // An entry outlives its cluster, and can still be edited then.
      if (input.clusterId !== null && input.clusterId !== before?.clusterId)
        await clusters.get(input.clusterId);
      assertAgentAddress(input.config, deps.targets);
      const id = before?.id ?? newChannelId();
      const { config, only, folders, ...rest } = input;
      const sealedConfig =
        config === undefined
          ? before?.sealedConfig
          : box.encrypt(JSON.stringify(config), getChannelConfigContext(id));
      if (sealedConfig === undefined) throw createFieldError("config", "Enter the channel settings.");
      const now = new Date(clock.nowMs());
      const after: ChannelRecord = {
        ...rest,
        onlyJson: JSON.stringify(only),
        foldersJson: JSON.stringify(listOutermostFolders(folders)),
        id,
        kind: config?.kind ?? before?.kind ?? "webhook",
        sealedConfig,
        byName,
        createdAt: before?.createdAt ?? now,
        updatedAt: now,
      };
      assertFitsFolders(after);
      await store.putChannel(after, tx);
      await store.retryNow(id, tx);
      return { before, after };
    },

    async removeChannel(id: string, tx: Tx) {
      managed.assertNotManaged(id);
      return store.removeChannel(id, tx);
    },

    /** Sends a test message. @throws AppError with the other server's words. */
    async testChannel(id: string, byName: string): Promise<void> {
      const channel = await requireChannel(id);
      if (isHeartbeatKind(channel.kind)) return testHeartbeat(channel);
      const message = createTestMessage(
        channel.name,
        byName,
        hasFolders(channel) ? "messages about your folders" : "alerts",
      );
      const [folder] = parseChannelFolders(channel);
      const { clusterId, datacenter } = channel;
      // Members can't open the alerts.
      if (folder !== undefined && clusterId !== null && datacenter !== null)
        message.link = new URL(buildFolderHref({ clusterId, datacenter, folder }), deps.link).href;
      const sent = await deliveries.sendNow(channel, message);
      if (sent?.state === "waiting")
        throw createConflictError(
          "No response yet. Snapkeep keeps waiting. See Notifications for the result.",
        );
      if (sent?.state !== "sent")
        throw createConflictError(sent?.text ?? "Could not deliver the notification.");
      await store.retryNow(id);
      if (sent.text !== null) throw createConflictError(`Not delivered to all recipients: ${sent.text}`);
    },

    /** Sends a test with unsaved settings, and stores nothing. @throws AppError with the other server's words. */
    async testUnsavedChannel(input: z.output<typeof tryChannelInput>, byName: string): Promise<void> {
      const { config, name } = input;
      if (config.kind === "consul")
        throw createConflictError("Save the channel first. A test registers its service in Consul.");
      if (config.kind === "heartbeat") return testHeartbeat(toDraftChannel(input));
      const signal = AbortSignal.timeout(trialMs);
      const missed = await sendToChannel(
        config,
        createTestMessage(name || "a new channel", byName),
        deps.targets,
        {
          arrived: () => undefined,
          signal,
        },
      );
      if (missed !== null) throw createConflictError(`Not delivered to all recipients: ${missed}`);
    },

    async listDeliveries({ cursor, limit }: z.output<typeof deliveryListInput>): Promise<DeliveryPage> {
      const deliveryRecords = await store.listDeliveries(parseTimeCursor(cursor), limit);
      const { rows, nextCursor } = toTimePage(deliveryRecords, limit, ({ at }) => at);
      return { rows: rows.map(toDeliveryView), nextCursor };
    },
  };
}

/** Not part of the schema, which also reads stored channels. @throws AppError `invalid_input` */
export function assertSmtpHost(config: ChannelConfig | undefined): void {
  const userMessage = config?.kind === "email" ? describeSmtpHostFault(config.host) : null;
  if (userMessage !== null) throw createFieldError("config.host", userMessage);
}

/** @throws AppError `invalid_input` for an agent's address that can't be used. */
function assertAgentAddress(config: ChannelConfig | undefined, targets: TargetPolicy): void {
  if (config?.kind === "consul" && config.address !== undefined)
    assertEnteredAddressAllowed(parseConsulAddress(config.address), targets);
}
