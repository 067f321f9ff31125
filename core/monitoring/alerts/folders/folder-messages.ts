import { hash } from "node:crypto";
import { z } from "zod";
import { readSetting, writeSetting } from "#core/engine/db/index.ts";
import { memoize, memoizeByKey } from "#core/kernel/collections/once-per-key.ts";
import { newDeliveryId } from "#core/kernel/ids.ts";
import { type Datacenter, toScopeKey } from "#core/kernel/operations/scope.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import { buildManualTopicHref } from "#core/kernel/text/manual-links.ts";
import type { ChannelMessage } from "#core/monitoring/channels/index.ts";
import { isMoreSevere } from "#core/monitoring/channels/names.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import type { TokenService } from "#core/platform/tokens/index.ts";
import type { FolderService } from "#core/restore/folders/index.ts";
import { buildFolderHref } from "#core/restore/folders/names.ts";
import type { DeliveryQueue } from "../notifications/deliveries.ts";
import { chooseMessageKind } from "../notifications/pending-messages.ts";
import { latestMessage, type ReceiptStore, readReceipts } from "../notifications/receipts.ts";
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
  listTokenEvents,
  toRestoreEvent,
} from "./folder-events.ts";

type Deps = FolderEventDeps & {
  store: Pick<AlertStore, "listChannels" | "transaction"> & ReceiptStore;
  deliveries: Pick<DeliveryQueue, "queueMessages">;
  folders: Pick<FolderService, "createEndedRestoreReader">;
  tokens: Pick<TokenService, "listExpiring">;
  clusters: Pick<ClusterService, "list">;
  /** A URL of the console. */
  link: string;
};

/** `latest` null: the channel has got no message with this text. If it is absent, the message at `since` is the latest. */
const openEvent = folderEvent
  .extend({ since: z.string(), latest: latestMessage.nullable().optional() })
  .transform(({ latest, ...event }) => ({
    ...event,
    latest: latest === undefined ? { at: event.since } : latest,
  }));
type OpenEvent = z.infer<typeof openEvent>;
/**
 * `open`: the events that haven't ended. `restoresUntil`: the start of the last restore that was read. Without it, they
 * count from when the channel was saved.
 */
const channelState = z.object({ open: z.array(openEvent), restoresUntil: z.string().optional() });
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

const isSameEvent = (a: FolderEvent, b: FolderEvent): boolean =>
  a.type === b.type && a.id === b.id && a.folder === b.folder;

/** The folder is hashed, because PagerDuty limits the length. */
const toEventKey = (scope: FolderScope, { type, id, folder }: FolderEvent): string =>
  `${toScopeKey(scope)}/folder-${type}/${id}/${hash("sha256", folder).slice(0, 12)}`;

const toOpenEvent = ({ isGrowing: _, ...event }: FolderEvent, since: string): OpenEvent => ({
  ...event,
  since,
  latest: null,
});

/** An event is news again if it has become a warning, or if its count has doubled and then stood. */
function updateEvent(storedEvent: OpenEvent, current: FolderEvent): OpenEvent {
  const count = storedEvent.count ?? current.count;
  const hasDoubled = count !== null && !current.isGrowing && (current.count ?? 0) >= 2 * count;
  if (isMoreSevere(current.severity, storedEvent.severity)) return toOpenEvent(current, storedEvent.since);
  return hasDoubled
    ? toOpenEvent({ ...current, severity: storedEvent.severity }, storedEvent.since)
    : { ...storedEvent, count };
}

/** A team can't close an incident in Snapkeep, so a notice opens none. */
const isSentTo = ({ kind }: ChannelRecord, { severity }: FolderEvent): boolean =>
  kind !== "pagerduty" || severity !== "notice";

/**
 * Queues the messages of the channels with folders, by the same receipts as alerts. They aren't stored as alerts, so the
 * platform team's pages, metrics and channels don't change with the number of teams.
 */
export function createFolderMessageQueuer(deps: Deps): (now: Date) => Promise<void> {
  const { store, losses, approvals } = deps;

  /** What one check reads once for all teams. */
  const readFacts = async (now: Date) => ({
    now,
    confirmedLosses: await losses.listConfirmed(),
    requests: await approvals.listOpenChanges(),
    tokens: await deps.tokens.listExpiring(),
    losses: { ...losses, createFolderPartReader: memoize(losses.createFolderPartReader) },
    approvals,
  });
  type Facts = Awaited<ReturnType<typeof readFacts>>;

  async function findLastingEvents(scope: FolderScope, facts: Facts) {
    const { confirmedLosses, requests, tokens, now } = facts;
    const events = [
      ...requests.map((request) => findRequestEvent(scope, request)),
      ...listTokenEvents(scope, tokens),
    ];
    for (const loss of confirmedLosses.filter((candidate) => toScopeKey(candidate) === toScopeKey(scope)))
      for (const folder of scope.folders)
        events.push(await findLossEvent(facts, scope, loss, { folder, now }));
    return events.filter((event) => event !== null);
  }

  async function findOpenAndEndedEvents({ scope, state }: Team, facts: Facts) {
    const events = await findLastingEvents(scope, facts);
    const open: OpenEvent[] = [];
    const ended: OpenEvent[] = [];
    for (const storedEvent of state.open) {
      const current = events.find((event) => isSameEvent(storedEvent, event));
      const end = current === undefined ? await explainEventEnd(facts, scope, storedEvent, facts.now) : null;
      if (end === null) open.push(current === undefined ? storedEvent : updateEvent(storedEvent, current));
      else if (storedEvent.latest !== null) ended.push({ ...storedEvent, detail: end });
    }
    const newEvents = events.filter(
      (event) => !state.open.some((storedEvent) => isSameEvent(storedEvent, event)),
    );
    return {
      open: [...open, ...newEvents.map((event) => toOpenEvent(event, facts.now.toISOString()))],
      ended,
    };
  }

  /** Also notes the message and its receipt in each event, so that one that has arrived costs no more statements. */
  async function selectEventsToRaise({ channel, scope }: Team, open: readonly OpenEvent[], now: Date) {
    const awaitedEvents = open.filter(
      (event) => isSentTo(channel, event) && isMoreSevere(event.severity, event.latest?.received ?? null),
    );
    const toTopic = (event: OpenEvent) => ({
      ...event,
      key: toEventKey(scope, event),
      latest: event.latest ?? undefined,
    });
    const getReceipt = await readReceipts(store, { channel, topics: awaitedEvents.map(toTopic), now });
    const raised: OpenEvent[] = [];
    for (const event of awaitedEvents) {
      const { severity, latest } = event;
      const receipt = getReceipt(toTopic(event));
      const topic = { severity, lastSentAt: latest?.at, getsReminders: false };
      if (chooseMessageKind(channel, topic, receipt, now) === "raised") {
        raised.push(event);
        event.latest = { at: now.toISOString() };
      } else event.latest = latest && { ...latest, received: receipt.received };
    }
    return raised;
  }

  function buildMessage(
    kind: ChannelMessage["kind"],
    scope: FolderScope,
    events: OpenEvent[],
  ): ChannelMessage {
    const hasSeveralFolders = new Set(events.map(({ folder }) => folder)).size > 1;
    const alerts = events.map((event) => {
      const { type, folder, severity, title, detail, since } = event;
      const link = new URL(buildFolderHref({ ...scope, folder }), deps.link).href;
      return {
        key: toEventKey(scope, event),
        severity,
        title,
        // Chats and mails only show the link of the message.
        detail: hasSeveralFolders ? `${detail} ${link}`.trim() : detail,
        since,
        link,
        ...(type === "tokens" &&
          kind === "raised" && {
            manual: new URL(buildManualTopicHref("alert", "api-token"), deps.link).href,
          }),
      };
    });
    return { id: newDeliveryId(), kind, alarms: alerts, link: alerts[0]?.link ?? deps.link };
  }

  async function findNews(team: Team, facts: Facts, readRestores: RestoreReader) {
    const { channel, scope, from } = team;
    const { open, ended: resolved } = await findOpenAndEndedEvents(team, facts);
    const raised = await selectEventsToRaise(team, open, facts.now);
    const { rows, until } = await readRestores(scope.folders, from);
    const restore = rows
      .map((row) => toOpenEvent(toRestoreEvent(scope, row), facts.now.toISOString()))
      .filter((event) => isSentTo(channel, event));
    const eventsByKind = { restore, resolved, raised };
    // A chat has to end with what is open now.
    const kinds = (["restore", "resolved", "raised"] as const).filter(
      (kind) => eventsByKind[kind].length > 0,
    );
    return {
      state: { open, restoresUntil: until.toISOString() },
      messages: kinds.map((kind) => buildMessage(kind, scope, eventsByKind[kind])),
    };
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
      const state = states[key] ?? { open: [] };
      const until = new Date(state.restoresUntil ?? channel.updatedAt);
      // After the clock was set back, a time in the future would hide restores.
      teams.push({ channel, key, scope, state, from: until < now ? until : now });
    }
    return teams;
  }

  return async function queueFolderMessages(now) {
    const channels = (await store.listChannels()).filter(hasFolders);
    if (channels.length === 0) return;
    const storedText = await store.transaction((tx) => readSetting(tx, statesKey));
    const teams = await listTeams(channels, storedStates.readOr(storedText, {}), now);
    const enabledTeams = teams.filter(({ channel }) => channel.enabled);
    const facts = await readFacts(now);
    const getRestoreReader = memoizeByKey<[Datacenter], Promise<RestoreReader>>(toScopeKey, (dc) => {
      const teamsOfDc = enabledTeams.filter(({ scope }) => toScopeKey(scope) === toScopeKey(dc));
      return deps.folders.createEndedRestoreReader(dc, {
        folders: teamsOfDc.flatMap(({ scope }) => scope.folders),
        earliest: new Date(Math.min(...teamsOfDc.map(({ from }) => from.getTime()))),
      });
    });
    // A disabled channel gets the ends of its events later, but not the restores from that time.
    const states: Record<string, ChannelState> = Object.fromEntries(
      teams.map(({ key, state: { open } }) => [key, { open }]),
    );
    const newMessages: [ChannelRecord, ChannelMessage][] = [];
    for (const team of enabledTeams) {
      const { state, messages } = await findNews(team, facts, await getRestoreReader(team.scope));
      states[team.key] = state;
      for (const message of messages) newMessages.push([team.channel, message]);
    }
    const text = JSON.stringify(states);
    if (text === storedText && newMessages.length === 0) return;
    await store.transaction(async (tx) => {
      await deps.deliveries.queueMessages(newMessages, now, tx);
      await writeSetting(tx, statesKey, text);
    });
  };
}
