import { createOneJobPerKey } from "#core/kernel/concurrency/one-job-per-key.ts";
import { createConflictError, formatFullMessage, toAppError } from "#core/kernel/errors.ts";
import type { TargetPolicy } from "#core/kernel/network/target-policy.ts";
import { coversDatacenter } from "#core/kernel/operations/scope.ts";
import { createRehearsalError } from "#core/kernel/settings/rehearsal.ts";
import { createDatacenterLabeler, type DatacenterLabeler } from "#core/kernel/text/datacenter-label.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import { sendToChannel } from "#core/monitoring/channels/index.ts";
import { isHeartbeatKind } from "#core/monitoring/channels/names.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import { assessMonitoredDatacenter } from "../conditions/condition-text.ts";
import { lossUrgentMs } from "../conditions/loss-alerts.ts";
import type { MonitoredDatacenter } from "../conditions/system-status.ts";
import type { DeliveryQueue } from "../notifications/deliveries.ts";
import type { AlertStore, ChannelRecord } from "../store.ts";
import { createConsulServiceReporter } from "./consul-service.ts";

type Ping = { at: string; state: "sent" | "failed"; text: string | null };
export type Heartbeats = ReturnType<typeof createHeartbeats>;

/**
 * Pings monitoring services every minute while all is well. They send an alert when the pings stop, so that users also
 * learn about a dead host, a dead scheduler and a bad archive.
 */
export function createHeartbeats(deps: {
  store: AlertStore;
  deliveries: Pick<DeliveryQueue, "readChannelConfig">;
  clusters: Pick<ClusterService, "getClient">;
  targets: TargetPolicy;
  isRehearsal: boolean;
  /** The name of a destination that this instance has left to another one with the same database, or null. */
  yieldedDestination: () => Promise<string | null>;
  clock: Clock;
}) {
  const { store, deliveries, targets, clock } = deps;
  const pings = new Map<string, Ping>();
  const lanes = createOneJobPerKey();
  const services = createConsulServiceReporter(deps);

  /** @returns a warning about a successful ping, or null. @throws the reason if nothing was sent. */
  async function sendPing(
    channel: ChannelRecord,
    datacenters: readonly MonitoredDatacenter[],
    formatLabel: DatacenterLabeler,
  ): Promise<string | null> {
    // The pings of a copy would hide that production is dead.
    if (deps.isRehearsal) throw createRehearsalError("messages");
    const yieldedName = await deps.yieldedDestination();
    if (yieldedName !== null)
      throw createConflictError(
        `Ping not sent: Another instance with a copy of this database is using ${yieldedName}.`,
      );
    if (datacenters.length === 0)
      throw createConflictError("Ping not sent: This channel doesn't monitor any datacenter.");
    const why = describeHeartbeatFault(datacenters, formatLabel, clock.nowMs());
    const config = deliveries.readChannelConfig(channel);
    if (config.kind === "consul") {
      // The service's two checks distinguish a dead Snapkeep from one without good snapshots.
      const clusterIds = new Set(datacenters.map(({ clusterId }) => clusterId));
      const notice = await services.report(channel.id, config, clusterIds, why);
      return (
        [why === null ? "" : `Reported as critical. ${why}`, notice ?? ""].filter(Boolean).join(" ") || null
      );
    }
    if (why !== null) throw createConflictError(`Ping not sent: ${why}`);
    await sendToChannel(config, { id: "", kind: "test", alarms: [], link: "" }, targets);
    return null;
  }

  /** @returns the result, or that of the running ping. */
  async function pingChannel(
    channel: ChannelRecord,
    datacenters: readonly MonitoredDatacenter[],
  ): Promise<Ping | null> {
    const monitoredDatacenters = datacenters.filter((dc) => coversDatacenter(channel, dc));
    await lanes.startUnlessBusy(channel.id, async () => {
      const outcome = await sendPing(
        channel,
        monitoredDatacenters,
        createDatacenterLabeler(datacenters),
      ).then(
        (text) => ({ state: "sent" as const, text }),
        (error: unknown) => ({ state: "failed" as const, text: formatFullMessage(toAppError(error)) }),
      );
      pings.set(channel.id, { at: new Date(clock.nowMs()).toISOString(), ...outcome });
    });
    return pings.get(channel.id) ?? null;
  }

  return {
    pingChannel,
    /** Starts all pings. A slow one delays neither the others nor alerts. */
    async startAllPings(datacenters: readonly MonitoredDatacenter[]): Promise<void> {
      const heartbeatChannels = (await store.listChannels()).filter(
        ({ kind, enabled }) => isHeartbeatKind(kind) && enabled,
      );
      for (const channel of heartbeatChannels) void pingChannel(channel, datacenters);
    },
    idle: lanes.idle,
    getLastPing: (channelId: string): Ping | null => pings.get(channelId) ?? null,
  };
}

/** Why a datacenter doesn't meet its RPO, with or without a leader, or null. */
function describeHeartbeatFault(
  datacenters: readonly MonitoredDatacenter[],
  formatLabel: DatacenterLabeler,
  nowMs: number,
): string | null {
  const late = datacenters.filter((dc) => {
    const { ageMs, overdueMs } = assessMonitoredDatacenter(dc, nowMs);
    return ageMs === null || overdueMs !== null;
  });
  const faults = late.length === 0 ? [] : [`RPO missed: ${late.map(formatLabel).join(", ")}.`];
  // A large loss can stay open for weeks. It must hide neither the other datacenters nor a dead Snapkeep.
  if (
    datacenters.every(
      ({ removal: loss }) => loss !== null && Math.abs(nowMs - Date.parse(loss.before)) < lossUrgentMs,
    )
  )
    faults.push(...datacenters.map((dc) => `${formatLabel(dc)} has lost ${dc.removal?.lost}.`));
  return faults.length === 0 ? null : faults.join(" ");
}
