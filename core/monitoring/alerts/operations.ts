import { z } from "zod";
import { defineOperation } from "#core/engine/db/index.ts";
import { everywhere } from "#core/kernel/operations/scope.ts";
import { savedRef, toWaitingResponse } from "#core/platform/approvals/contract.ts";
import { channelAuditFields } from "./audited.ts";
import {
  channelList,
  channelRef,
  deliveryListInput,
  deliveryPage,
  editChannelInput,
  tryChannelInput,
} from "./contract.ts";
import { type AlertService, assertSmtpHost } from "./service.ts";

/** Channels contain addresses of users and secrets of services, and report about every cluster. */
const channelsTarget = { kind: "channel", id: null, label: "channels", scopes: [everywhere] };

export function createAlertOperations({ alerts }: { alerts: AlertService }) {
  const loadChannelTarget = async (id: string) => {
    const { name } = await alerts.requireChannel(id);
    return { ...channelsTarget, id, label: name };
  };
  return {
    "alerts.channels": defineOperation({
      api: ["GET /alerts/channels", "List notification channels, without addresses and secrets"],
      output: channelList,
      permission: "alert.manage",
      audit: "none",
      auditAction: "channel.list",
      target: () => channelsTarget,
      run: async () => ({
        channels: await alerts.listChannels(),
        conditions: await alerts.listConditions(),
      }),
    }),
    "alerts.deliveries": defineOperation({
      api: ["GET /alerts/deliveries", "List sent notifications, newest first"],
      input: deliveryListInput,
      output: deliveryPage,
      permission: "alert.manage",
      audit: "none",
      auditAction: "channel.deliveries",
      target: () => channelsTarget,
      run: (_, input) => alerts.listDeliveries(input),
    }),
    "alerts.saveChannel": defineOperation({
      api: ["PUT /alerts/channels", "Add or update a notification channel"],
      input: editChannelInput,
      output: savedRef,
      whileWaiting: toWaitingResponse,
      permission: "alert.manage",
      audit: "change",
      auditAction: "channel.set",
      auditFields: channelAuditFields,
      target: (_, { id, name }) =>
        id === undefined ? { ...channelsTarget, label: name ?? channelsTarget.label } : loadChannelTarget(id),
      run: async (context, edit) => {
        const input = await alerts.completeChannelEdit(edit);
        // The settings file must not keep Snapkeep from starting. There, each delivery names the cause.
        if (context.caller.kind !== "system") {
          assertSmtpHost(input.config);
          await alerts.assertNoEqualChannel(input);
        }
        const { before, after } = await alerts.saveChannel(input, context.caller.name, context.tx);
        context.changed(before && alerts.toAudited(before), alerts.toAudited(after));
        return { id: after.id };
      },
    }),
    "alerts.removeChannel": defineOperation({
      api: ["DELETE /alerts/channels/{id}", "Remove a notification channel"],
      input: channelRef,
      output: savedRef,
      whileWaiting: toWaitingResponse,
      permission: "alert.manage",
      audit: "change",
      auditAction: "channel.remove",
      auditFields: channelAuditFields,
      target: (_, { id }) => loadChannelTarget(id),
      run: async (context, { id }) => {
        context.changed(alerts.toAudited(await alerts.removeChannel(id, context.tx)), null);
        return { id };
      },
    }),
    "alerts.tryChannel": defineOperation({
      api: ["POST /alerts/channels/test", "Send a test notification without saving the channel"],
      uses: "answer",
      input: tryChannelInput,
      output: z.object({}),
      permission: "alert.manage",
      audit: "act",
      auditAction: "channel.test",
      target: (_, { name, config }) => ({ ...channelsTarget, label: name || config.kind }),
      run: async (context, input) => {
        await alerts.testUnsavedChannel(input, context.caller.name);
        return {};
      },
    }),
    "alerts.test": defineOperation({
      api: ["POST /alerts/channels/{id}/test", "Send a test notification"],
      uses: "answer",
      input: channelRef,
      output: channelRef,
      permission: "alert.manage",
      audit: "act",
      auditAction: "channel.test",
      target: (_, { id }) => loadChannelTarget(id),
      run: async (context, { id }) => {
        await alerts.testChannel(id, context.caller.name);
        return { id };
      },
    }),
  };
}
