import { hash } from "node:crypto";
import { z } from "zod";
import { readSetting, writeSetting } from "#core/engine/db/index.ts";
import { memoizeByKey } from "#core/kernel/collections/once-per-key.ts";
import { newDeliveryId } from "#core/kernel/ids.ts";
import { type Datacenter, toScopeKey } from "#core/kernel/operations/scope.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import { buildManualTopicHref } from "#core/kernel/text/manual-links.ts";
import type { ChannelMessage } from "#core/monitoring/channels/index.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import type { TokenService } from "#core/platform/tokens/index.ts";
import type { FolderService } from "#core/restore/folders/index.ts";
import { buildFolderHref } from "#core/restore/folders/names.ts";
import type { DeliveryQueue } from "../notifications/deliveries.ts";
import type { AlertStore, ChannelRecord } from "../store.ts";
import { hasFolders, parseChannelFolders } from "./channel-folders.ts";
import {
  explainEventEnd,
  type FolderEvent,
  type FolderEventDeps,
  type FolderScope,
  findLossEvent,
  findRequestEvent,
  folderEvent,
  listRestoreEvents,
  listTokenEvents,
} from "./folder-events.ts";

type Deps = FolderEventDeps & {
  store: Pick<AlertStore, "listChannels" | "transaction">;
  deliveries: Pick<DeliveryQueue, "queueMessage">;
  folders: Pick<FolderService, "createEndedRestoreReader">;
  tokens: Pick<TokenService, "listExpiring">;
  clusters: Pick<ClusterService, "list">;
  /** A URL of the console. */
  link: string;
};

const sentEvent = folderEvent.extend({ since: z.string() });
type SentEvent = z.infer<typeof sentEvent>;
/** `open`: the events whose end the channel hasn't been told. `restoresUntil`: the start of the last restore that was read. */
const channelState = z.object({ open: z.array(sentEvent), restoresUntil: z.string() });
type ChannelState = z.infer<typeof channelState>;
/** By the ID of the channel with its datacenter. */
const storedStates = defineStoredJson(
  "what channels with folders were told",
  z.record(z.string(), channelState),
);
const statesKey = "alerts.folder-messages";

/** `from`: its restores up to this time were read. */
type Team = { channel: ChannelRecord; key: string; scope: FolderScope; state: ChannelState; from: Date };
type RestoreReader = Awaited<ReturnType<FolderService["createEndedRestoreReader"]>>;

const isSameEvent = (a: Omit<FolderEvent, "title" | "detail">, b: FolderEvent): boolean =>
  a.type === b.type && a.id === b.id && a.folder === b.folder;

/**
 * Queues the messages of the channels with folders. They are no alerts, so the platform team's pages, metrics and
 * channels don't change with the number of teams. A message and the note that it was queued are saved together.
 */
export function createFolderMessageQueuer(deps: Deps): (now: Date) => Promise<void> {
  const { store } = deps;

  const readFacts = async () => ({
    losses: await deps.losses.listConfirmed(),
    requests: await deps.approvals.listOpenChanges(),
    tokens: await deps.tokens.listExpiring(),
  });
  type Facts = Awaited<ReturnType<typeof readFacts>>;

  async function findLastingEvents(scope: FolderScope, { losses, requests, tokens }: Facts) {
    const events = [
      ...requests.map((request) => findRequestEvent(scope, request)),
      ...listTokenEvents(scope, tokens),
    ];
    for (const loss of losses.filter((candidate) => toScopeKey(candidate) === toScopeKey(scope)))
      for (const folder of scope.folders) events.push(await findLossEvent(deps, scope, loss, folder));
    return events.filter((event) => event !== null);
  }

  async function findNews(
    { scope, state, from }: Team,
    facts: Facts,
    readRestores: RestoreReader,
    now: Date,
  ) {
    const addTime = (event: FolderEvent): SentEvent => ({ ...event, since: now.toISOString() });
    const events = await findLastingEvents(scope, facts);
    const raised = events
      .filter((event) => !state.open.some((sent) => isSameEvent(sent, event)))
      .map(addTime);
    const open = [...raised];
    const resolved: SentEvent[] = [];
    for (const sent of state.open.filter(({ folder }) => scope.folders.includes(folder))) {
      const end = events.some((event) => isSameEvent(sent, event))
        ? "open"
        : await explainEventEnd(deps, sent);
      if (end === "open") open.push(sent);
      else if (end !== null) resolved.push({ ...sent, detail: end });
    }
    const { rows, until } = await readRestores(scope.folders, from);
    const restore = listRestoreEvents(scope, rows).map(addTime);
    return {
      state: {
        open: open.toSorted((a, b) => a.since.localeCompare(b.since)),
        restoresUntil: until.toISOString(),
      },
      eventsByKind: { raised, resolved, restore },
    };
  }

  function buildMessage(
    kind: ChannelMessage["kind"],
    scope: FolderScope,
    events: SentEvent[],
  ): ChannelMessage {
    const alerts = events.map(({ type, id, folder, ...text }) => ({
      ...text,
      // PagerDuty limits its length.
      key: `${toScopeKey(scope)}/folder-${type}/${id}/${hash("sha256", folder).slice(0, 12)}`,
      severity: type === "restore" ? ("notice" as const) : ("warning" as const),
      link: new URL(buildFolderHref({ ...scope, folder }), deps.link).href,
      ...(type === "tokens" && {
        manual: new URL(buildManualTopicHref("alert", "api-token"), deps.link).href,
      }),
    }));
    return { id: newDeliveryId(), kind, alarms: alerts, link: alerts[0]?.link ?? deps.link };
  }

  async function listTeams(channels: ChannelRecord[], states: Record<string, ChannelState>, now: Date) {
    const clusters = await deps.clusters.list();
    const teams: Team[] = [];
    for (const channel of channels) {
      const { datacenter } = channel;
      const cluster = clusters.find(({ id }) => id === channel.clusterId);
      if (cluster === undefined || datacenter === null) continue;
      const label = `${cluster.name}/${datacenter}`;
      const scope = { clusterId: cluster.id, datacenter, label, folders: parseChannelFolders(channel) };
      const key = `${channel.id} ${toScopeKey(scope)}`;
      const state = states[key] ?? { open: [], restoresUntil: channel.updatedAt.toISOString() };
      // After the clock was set back, a time in the future would hide restores.
      const from = new Date(Math.min(Date.parse(state.restoresUntil), now.getTime()));
      teams.push({ channel, key, scope, state, from });
    }
    return teams;
  }

  return async function queueFolderMessages(now) {
    const channels = (await store.listChannels()).filter((channel) => channel.enabled && hasFolders(channel));
    const storedText = await store.transaction((tx) => readSetting(tx, statesKey));
    // The state of the last channel has to go, too. Otherwise, it would get the restores from while it was disabled.
    if (channels.length === 0 && (storedText ?? "{}") === "{}") return;
    const teams = await listTeams(channels, storedStates.readOr(storedText, {}), now);
    const facts = await readFacts();
    const getRestoreReader = memoizeByKey<[Datacenter], Promise<RestoreReader>>(toScopeKey, (dc) => {
      const times = teams
        .filter(({ scope }) => toScopeKey(scope) === toScopeKey(dc))
        .map(({ from }) => from.getTime());
      return deps.folders.createEndedRestoreReader(dc, new Date(Math.min(...times)));
    });
    const states: Record<string, ChannelState> = {};
    const messages: [ChannelRecord, ChannelMessage][] = [];
    for (const team of teams) {
      const { channel, key, scope } = team;
      const { state, eventsByKind } = await findNews(team, facts, await getRestoreReader(scope), now);
      states[key] = state;
      // A chat has to end with what is open now.
      for (const kind of ["restore", "resolved", "raised"] as const) {
        // Nothing would close an incident about a restore.
        if (eventsByKind[kind].length === 0 || (kind === "restore" && channel.kind === "pagerduty")) continue;
        messages.push([channel, buildMessage(kind, scope, eventsByKind[kind])]);
      }
    }
    const text = JSON.stringify(states);
    if (text === storedText) return;
    await store.transaction(async (tx) => {
      for (const [channel, message] of messages)
        await deps.deliveries.queueMessage(channel, message, now, tx);
      await writeSetting(tx, statesKey, text);
    });
  };
}
