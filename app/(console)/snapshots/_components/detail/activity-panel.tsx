"use client";

import { Button } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { Fragment } from "react";
import { ApiError } from "#app/_client/requests/api.ts";
import { useCan } from "#app/_client/session/use-viewer.ts";
import { Link } from "#app/_ui/controls/link.tsx";
import { Panel, PanelFooter, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { ErrorNote, getErrorMessage } from "#app/_ui/status/error-panel.tsx";
import { SkeletonList } from "#app/_ui/status/skeleton-rows.tsx";
import { formatActor } from "#app/_ui/text/actor-name.ts";
import { Time, useTimeFormatters } from "#app/_ui/text/time.tsx";
import { everywhere } from "#core/kernel/operations/scope.ts";
import type { ActivityEvent } from "#core/platform/audit/contract.ts";
import { activityQuery } from "../../queries.ts";
import classes from "./activity.module.css";
import { toActivityLine } from "./activity-text.ts";

/** Every event of a snapshot from the audit log, newest first. */
export function ActivityPanel({ id }: { id: string }) {
  const query = useQuery(activityQuery(id));
  const mayOpenLog = useCan("audit.read", everywhere).allowed;
  const events = query.data?.events ?? [];
  return (
    <Panel aria-label="Activity" aria-busy={query.isPending}>
      <PanelHeader title="Activity" {...(mayOpenLog ? { actions: <LogLink id={id} /> } : {})} />
      {query.isPending && <SkeletonList rows={3} height={32} />}
      {query.data === undefined && query.error !== null && (
        <Unreadable error={query.error} onRetry={() => void query.refetch()} />
      )}
      {query.data !== undefined && events.length === 0 && (
        <p className={classes.message}>
          No activity in the audit log. Archived audit entries aren't shown here.
        </p>
      )}
      {events.length > 0 && <Events events={events} id={id} />}
      {query.data?.more === true && <PanelFooter>Older entries are in the audit log.</PanelFooter>}
    </Panel>
  );
}

/** Uses the search, because the snapshot's ID can be in different columns. */
function LogLink({ id }: { id: string }) {
  return (
    <Button
      size="xs"
      variant="ghost"
      component={Link}
      href={`/audit?q=${encodeURIComponent(id)}`}
      prefetch={false}
    >
      Open in audit log
    </Button>
  );
}

function Unreadable({ error, onRetry }: { error: Error; onRetry: () => void }) {
  if (error instanceof ApiError && error.code === "forbidden") {
    return <p className={classes.message}>{getErrorMessage(error)}</p>;
  }
  return (
    <div className={classes.message}>
      <ErrorNote title="Could not load the activity." error={error}>
        Activity is still recorded.
      </ErrorNote>
      <Button size="xs" onClick={onRetry}>
        Try again
      </Button>
    </div>
  );
}

/** The events below the heading of their day. */
function Events({ events, id }: { events: readonly ActivityEvent[]; id: string }) {
  const times = useTimeFormatters();
  return (
    <ol className={classes.events}>
      {events.map((event, index) => {
        const newDay = times.dayKey(event.at) !== times.dayKey(events[index - 1]?.at);
        return (
          <Fragment key={event.entry}>
            {newDay && <li className={classes.day}>{times.dayHeading(event.at)}</li>}
            <Event event={event} id={id} />
          </Fragment>
        );
      })}
    </ol>
  );
}

function Event({ event, id }: { event: ActivityEvent; id: string }) {
  const { icon: Picture, tone, words, about, more, why, address } = toActivityLine(event, id);
  const isHighlighted = tone === "bad" || tone === "warn";
  return (
    <li className={classes.event}>
      <span className={classes.mark} data-tone={tone}>
        <Picture size={14} aria-hidden />
      </span>
      <Time at={event.at} as="time" className="t2" />
      <span className={classes.words}>
        <b className={isHighlighted ? `med c-${tone}` : `med ${classes.done}`}>{words}</b>
        {about !== null && ` ${about}`}
        {beforeActor[event.outcome]} {formatActor(event.actorName, event.actorKind)}
        {event.approval !== undefined &&
          ` (requested by ${event.approval.requestedBy}, approved by ${event.approval.approvedBy})`}
        {address !== null && address !== "local" && ` from ${address}`}
        {more !== null && ` · ${more}`}
        {address !== null && (
          <>
            , request <span className="mono nowrap">{event.requestId}</span>
          </>
        )}
        {why !== null && `: ${why}`}
        {event.reallyOf !== null && (
          <>
            . An older version of Snapkeep logged this snapshot by mistake. The restored snapshot is{" "}
            <Link className="link mono" href={`/snapshots/${event.reallyOf}`}>
              {event.reallyOf}
            </Link>
          </>
        )}
      </span>
    </li>
  );
}

/** A user starts an action, but doesn't cause its failure. */
const beforeActor = {
  ok: " by",
  intent: " by",
  denied: " to",
  failed: ". Started by",
  unknown: ". Started by",
};
