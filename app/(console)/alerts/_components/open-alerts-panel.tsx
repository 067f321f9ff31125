"use client";
import { useQuery } from "@tanstack/react-query";
import { useCan } from "#app/_client/session/use-viewer.ts";
import { formatAlertTitle } from "#app/_client/shared-data/alert-queries.ts";
import { ManualLink } from "#app/_ui/controls/manual-link.tsx";
import { Panel, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { AnswerPanel } from "#app/_ui/status/answer-panel.tsx";
import { Tag } from "#app/_ui/status/state-badge.tsx";
import { StateText } from "#app/_ui/status/state-text.tsx";
import { LocalTimes } from "#app/_ui/text/local-times.tsx";
import { Time } from "#app/_ui/text/time.tsx";
import { everywhere } from "#core/kernel/operations/scope.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { buildManualTopicHref } from "#core/kernel/text/manual-links.ts";
import type { AlertView } from "#core/monitoring/alerts/contract.ts";
import { mergeAlertsByCause } from "#core/monitoring/alerts/names.ts";
import { isHeartbeatKind } from "#core/monitoring/channels/names.ts";
import { channelsQuery } from "../queries.ts";
import { AlertActionButton } from "./alert-action-button.tsx";
import css from "./alerts.module.css";
import { SilenceButton } from "./silence-button.tsx";

/** The open alerts: when they started, who was notified, and the action that helps. */
export function OpenAlertsPanel({ alerts }: { alerts: readonly AlertView[] }) {
  const open = mergeAlertsByCause(alerts.filter(({ endedAt }) => endedAt === null));
  // The count in the navigation leaves notices out, too.
  const notices = open.filter(({ severity }) => severity === "notice").length;
  if (open.length === 0) return <NothingOpen />;
  return (
    <Panel>
      <PanelHeader title="Open alerts" actions={<span className="t3 fs12">checked every minute</span>}>
        <Tag>{open.length - notices}</Tag>
        {notices > 0 && <span className="t3 fs12">and {formatCountWithNoun(notices, "notice")}</span>}
      </PanelHeader>
      <ul className={`lines ${css.list} ${css.open}`} aria-label="Open alerts">
        {open.map((alert, index) => (
          <li key={alert.id}>
            <StateText state={alert.severity} />
            <div>
              <b className="med">
                <LocalTimes text={formatAlertTitle(alert)} />
              </b>
              <small>
                <LocalTimes text={alert.detail} />{" "}
                <ManualLink href={buildManualTopicHref("alert", alert.condition)} about={alert.title} />
              </small>
            </div>
            <div>
              since <Time at={alert.since} as="short" />
              <small>
                {alert.silence === null ? (
                  <NotifiedChannels alert={alert} />
                ) : (
                  <>
                    silenced until <Time at={alert.silence.endsAt} as="short" />
                  </>
                )}
              </small>
            </div>
            <div className={css.act}>
              <AlertActionButton alert={alert} primary={index === 0 && alert.severity === "critical"} />
              {alert.silence === null && <SilenceButton alerts={[alert]} />}
            </div>
          </li>
        ))}
      </ul>
    </Panel>
  );
}

/** The last notifications. Only users who manage channels can see them. */
function NotifiedChannels({ alert: { told } }: { alert: AlertView }) {
  const isManager = useCan("alert.manage", everywhere).allowed;
  if (!isManager) return null;
  const sent = told.filter(({ state }) => state === "sent");
  const missed = told.filter(({ state }) => state !== "sent");
  const latestSentAt = sent
    .map(({ at }) => at)
    .sort()
    .at(-1);
  if (told.length === 0) return "no notification sent";
  return (
    <>
      {latestSentAt !== undefined && (
        <>
          sent to {sent.map(({ channelName }) => channelName).join(", ")} at{" "}
          <Time at={latestSentAt} as="short" />
        </>
      )}
      {missed.length > 0 && (
        <span className="c-warn">
          {latestSentAt !== undefined && ", "}
          not delivered to {missed.map(({ channelName }) => channelName).join(", ")}
        </span>
      )}
    </>
  );
}

function NothingOpen() {
  const isManager = useCan("alert.manage", everywhere).allowed;
  const { data } = useQuery({ ...channelsQuery, enabled: isManager });
  const count = data?.channels.filter(({ enabled, kind }) => enabled && !isHeartbeatKind(kind)).length;
  return (
    <AnswerPanel tone={count === 0 ? "warn" : "good"} title="No open alerts">
      {count === 0
        ? "New alerts won't reach anyone. Add a notification channel."
        : `Snapkeep checks every minute${count === undefined ? "" : ` and notifies ${formatCountWithNoun(count, "channel")}`}.`}
    </AnswerPanel>
  );
}
