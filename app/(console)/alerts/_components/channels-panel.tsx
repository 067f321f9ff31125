"use client";
import { Button } from "@mantine/core";
import {
  type Icon,
  IconBell,
  IconBrandSlack,
  IconBrandTeams,
  IconHeartbeat,
  IconMail,
  IconPencil,
  IconServer,
  IconTrash,
  IconUrgent,
  IconWebhook,
} from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { pickPanelError } from "#app/_client/requests/staleness.ts";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { DialogSlot } from "#app/_ui/dialogs/dialog-slot.tsx";
import { lazyDialog } from "#app/_ui/dialogs/lazy-dialog.tsx";
import type { DialogController } from "#app/_ui/dialogs/use-dialog.ts";
import { Panel, PanelBody, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { ActionMenu } from "#app/_ui/popups/action-menu.tsx";
import { Empty } from "#app/_ui/status/empty.tsx";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import { SkeletonList } from "#app/_ui/status/skeleton-rows.tsx";
import { StateText } from "#app/_ui/status/state-text.tsx";
import { Time } from "#app/_ui/text/time.tsx";
import type { ChannelView } from "#core/monitoring/alerts/contract.ts";
import type { ChannelKind } from "#core/monitoring/channels/names.ts";
import { describeChannelAlerts, toDeliveryBadge } from "../_lib/channel-text.ts";
import { testChannel } from "../actions.ts";
import { channelsQuery } from "../queries.ts";
import css from "./alerts.module.css";
import { ChannelDialog } from "./later.ts";

const RemoveChannelDialog = lazyDialog(() => import("./remove-channel-dialog.tsx"), "RemoveChannelDialog");

export type OpenChannelDialog = { act: "add" } | { act: "edit" | "remove"; channel: ChannelView };

const icons: Record<ChannelKind, Icon> = {
  email: IconMail,
  slack: IconBrandSlack,
  teams: IconBrandTeams,
  pagerduty: IconUrgent,
  ntfy: IconBell,
  webhook: IconWebhook,
  heartbeat: IconHeartbeat,
  consul: IconServer,
};

/** The notification channels and their last results. */
export function ChannelsPanel({ dialog }: { dialog: DialogController<OpenChannelDialog> }) {
  const query = useQuery(channelsQuery);
  const test = useActionAndRefresh((id: string) => testChannel({ id }));
  const channels = query.data?.channels;
  return (
    <Panel aria-busy={query.isPending}>
      <PanelHeader id="channels" title="Notification channels" />
      {(test.isError || test.isSuccess || query.isError) && (
        <PanelBody>
          <ErrorNote title="Could not deliver the test notification." error={test.error} />
          {test.isSuccess && <Note tone="good" title="Test notification delivered." role="status" />}
          <ErrorNote title="Could not load notification channels." error={pickPanelError(query)} />
        </PanelBody>
      )}
      {query.isPending && <SkeletonList rows={2} height={52} />}
      {channels?.length === 0 && (
        <Empty title="No notification channels" picture={false}>
          Alerts are shown only here and on the overview. Add a channel to get notified, and a heartbeat to
          find out when Snapkeep itself is down.
        </Empty>
      )}
      <ul className={`lines ${css.list} ${css.channels}`} aria-label="Notification channels">
        {channels?.map((channel) => (
          <Line
            key={channel.id}
            channel={channel}
            isTesting={test.isPending && test.variables === channel.id}
            onTest={() => test.mutate(channel.id)}
            onAsk={(action) => dialog.open({ act: action, channel })}
          />
        ))}
      </ul>
      <DialogSlot dialog={dialog}>
        {(common, request) =>
          request.act === "remove" ? (
            <RemoveChannelDialog channel={request.channel} {...common} />
          ) : (
            <ChannelDialog saved={request.act === "edit" ? request.channel : null} {...common} />
          )
        }
      </DialogSlot>
    </Panel>
  );
}

type LineProps = {
  channel: ChannelView;
  isTesting: boolean;
  onTest: () => void;
  onAsk: (action: "edit" | "remove") => void;
};

function Line({ channel, isTesting, onTest, onAsk }: LineProps) {
  const { name, kind, host, last, enabled, fixed } = channel;
  const Picture = icons[kind];
  return (
    <li>
      <Picture aria-hidden />
      <div>
        <b className="med">{name}</b> <span className="t3">{host}</span>
        {!enabled && <b className="c-warn med"> Disabled</b>}
        <small className={last?.state === "failed" ? "c-bad" : undefined}>
          {last?.text ?? describeChannelAlerts(channel)}
        </small>
      </div>
      <LastDeliveryResult last={last} />
      <div className={css.act}>
        <Button size="xs" loading={isTesting} onClick={onTest}>
          Test<span className="sr-only"> {name}</span>
        </Button>
        <ActionMenu
          label={`Actions for ${name}`}
          actions={[
            { label: "Edit…", icon: IconPencil, disabledReason: fixed, onSelect: () => onAsk("edit") },
            {
              label: "Remove…",
              icon: IconTrash,
              danger: true,
              rule: true,
              disabledReason: fixed,
              onSelect: () => onAsk("remove"),
            },
          ]}
        />
      </div>
    </li>
  );
}

/** The result of the latest message. */
function LastDeliveryResult({ last }: Pick<ChannelView, "last">) {
  if (last === null) return <span className="t3">not used yet</span>;
  const { name, word } = toDeliveryBadge(last);
  return (
    <StateText
      state={name}
      word={
        <>
          {last.state === "sent" && last.text === null ? <span className="sr-only">{word}</span> : word}{" "}
          <Time at={last.at} as="short" />
        </>
      }
    />
  );
}
