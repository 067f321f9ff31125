import { z } from "zod";
import { foldersMax } from "#core/kernel/consul/key-folders.ts";
import { datacenterInput, idInput, pageInputs } from "#core/kernel/operations/common-inputs.ts";
import { datacenterFields, scopeFields } from "#core/kernel/operations/common-outputs.ts";
import { toEditShape } from "#core/kernel/operations/edit-input.ts";
import { folderInput } from "#core/kernel/operations/folder-input.ts";
import {
  channelConfig,
  channelConfigEdit,
  channelKinds,
  severities,
} from "#core/monitoring/channels/contract.ts";
import { conditionNames } from "./conditions/find-conditions.ts";
import { silenceOfAlert } from "./silences/silence-contract.ts";

export type { ConditionName } from "./conditions/find-conditions.ts";
export * from "./names.ts";
export type { SilenceList, SilenceView } from "./silences/silence-contract.ts";

const deliveryStates = ["waiting", "sent", "failed"] as const;

/** How to fix it: take a snapshot of the datacenter, or open a page. */
export const alertAction = z.discriminatedUnion("kind", [
  z.object({
    kind: z.literal("take"),
    label: z.string(),
    mode: z.enum(["consistent", "stale"]),
    /** The snapshot that just failed because there was no leader. */
    failedId: z.string().nullable(),
  }),
  z.object({ kind: z.literal("link"), label: z.string(), href: z.string() }),
]);
const alert = z.object({
  id: z.string(),
  ...scopeFields,
  condition: z.enum(conditionNames),
  /** Open alerts with the same cause are one on pages and in notifications. */
  cause: z.string().optional(),
  severity: z.enum(severities),
  title: z.string(),
  detail: z.string(),
  /** null after the alert has ended. */
  action: alertAction.nullable(),
  since: z.string(),
  endedAt: z.string().nullable(),
  /** The last notifications about an open alert, and their state. Only for users who manage channels. */
  told: z.array(z.object({ channelName: z.string(), at: z.string(), state: z.enum(deliveryStates) })),
  /** While it is set, channels get neither the alert nor reminders. */
  silence: silenceOfAlert.nullable(),
});

/** Whether each datacenter could be restored now, and all alerts. */
export const alertList = z.object({
  datacenters: z.array(
    z.object({
      ...datacenterFields,
      /** recoverable: a leader responds, and the latest good snapshot meets the RPO. */
      condition: z.enum(["recoverable", "unknown", "overdue", "none", "removal", "no_leader", "unreachable"]),
      lastGoodAt: z.string().nullable(),
      ageSeconds: z.number().nullable(),
      objectiveSeconds: z.number(),
    }),
  ),
  /** Open alerts first, sorted by severity, then ended ones. */
  alarms: z.array(alert),
});
export type AlertList = z.infer<typeof alertList>;
export type AlertView = AlertList["alarms"][number];

const scope = {
  /** null: every cluster, and Snapkeep itself. */
  clusterId: idInput.nullable().default(null),
  datacenter: datacenterInput.nullable().default(null),
};

export const saveChannelInput = z.object({
  /** If unset, creates a channel. */
  id: z.string().max(60).optional(),
  name: z.string().trim().min(1, "Enter a name").max(60, "At most 60 characters"),
  ...scope,
  leastSeverity: z.enum(severities).default("warning"),
  /** Only these alerts. Empty: all. */
  only: z.array(z.enum(conditionNames)).max(1_000).default([]),
  folders: z
    .array(folderInput)
    .max(foldersMax)
    .default([])
    .describe("The channel then gets the messages about these folders of its datacenter, and no alerts."),
  repeatHours: z.number().int().min(0).max(720).default(24),
  enabled: z.boolean().default(true),
  /** Write-only. If unset, a saved channel keeps its settings. */
  config: channelConfig.optional(),
});
export const editChannelInput = z.object({
  ...toEditShape(saveChannelInput.shape),
  config: channelConfigEdit.optional(),
});
export type SaveChannelInput = z.input<typeof editChannelInput>;
/** The unsaved channel of a form. */
export const tryChannelInput = z.object({
  name: z.string().trim().max(60).default(""),
  ...scope,
  config: channelConfig,
});
export type TryChannelInput = z.input<typeof tryChannelInput>;

export const channel = z.object({
  id: z.string(),
  name: z.string(),
  kind: z.enum(channelKinds),
  /** The host name of its destination, without secrets. */
  host: z.string(),
  /** Its other settings by name, without secrets. */
  settings: z.record(z.string(), z.string()),
  /** The names of the secrets that are set. */
  secrets: z.array(z.string()),
  clusterId: z.string().nullable(),
  datacenter: z.string().nullable(),
  folders: z.array(z.string()),
  leastSeverity: z.enum(severities),
  only: z.array(z.enum(conditionNames)),
  repeatHours: z.number(),
  enabled: z.boolean(),
  /** Set if the channel is managed in the settings file and can't be changed here. */
  fixed: z.string().nullable(),
  byName: z.string(),
  updatedAt: z.string(),
  /** The result of the latest message or ping. */
  last: z.object({ at: z.string(), state: z.enum(deliveryStates), text: z.string().nullable() }).nullable(),
});
export type ChannelView = z.infer<typeof channel>;
export const channelList = z.object({
  channels: z.array(channel),
  /** All conditions that a channel can report. */
  conditions: z.array(
    z.object({
      name: z.enum(conditionNames),
      label: z.string(),
      /** The highest possible severity. */
      severity: z.enum(severities),
      /** The latest alert and its location. `datacenter` null: Snapkeep itself or a whole cluster. */
      last: z
        .object({
          since: z.string(),
          endedAt: z.string().nullable(),
          clusterName: z.string(),
          datacenter: z.string().nullable(),
        })
        .nullable(),
    }),
  ),
});
export type ChannelList = z.infer<typeof channelList>;
export const channelRef = z.object({ id: idInput });

export const delivery = z.object({
  id: z.string(),
  channelId: z.string(),
  channelName: z.string(),
  kind: z.enum(["raised", "repeated", "resolved", "test", "snapshot", "restore"]),
  /** Its first line. */
  title: z.string(),
  state: z.enum(deliveryStates),
  attempts: z.number(),
  at: z.string(),
  finishedAt: z.string().nullable(),
  text: z.string().nullable(),
});
export const deliveryPage = z.object({ rows: z.array(delivery), nextCursor: z.string().nullable() });
export type DeliveryPage = z.infer<typeof deliveryPage>;
export const deliveryListInput = z.object(pageInputs);
export type DeliveryListInput = z.input<typeof deliveryListInput>;
