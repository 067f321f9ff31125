"use client";

import { IconCircleCheck, IconCircleX, IconClockExclamation } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { alertsQuery, shortTitle } from "#app/_client/alert-queries.ts";
import { schedulesQuery } from "#app/_client/schedule-queries.ts";
import { Glyph } from "#app/_ui/glyph.tsx";
import { Panel } from "#app/_ui/panel.tsx";
import { Utc } from "#app/_ui/time.tsx";
import type { UnreachedCluster } from "#core/clusters/contract.ts";
import { type DatacenterView, isDown, verdictDetail, verdictTitle } from "./model.ts";
import classes from "./overview.module.css";

type Props = {
  views: readonly DatacenterView[];
  unreached: readonly UnreachedCluster[];
  checkedAt: string | null;
  now: number;
};

const glyphs = {
  good: { tone: "good", icon: IconCircleCheck },
  late: { tone: "late", icon: IconClockExclamation },
  bad: { tone: "bad", icon: IconCircleX },
} as const;

function levelOf({ views, unreached }: Pick<Props, "views" | "unreached">): keyof typeof glyphs {
  if (unreached.length > 0 || views.some(isDown)) return "bad";
  return views.every(({ condition }) => condition.kind === "recoverable") ? "good" : "late";
}

export function VerdictPanel({ views, unreached, checkedAt, now }: Props) {
  const { data } = useQuery(schedulesQuery);
  const unscheduled = data?.places.filter(({ scheduleId }) => scheduleId === null) ?? [];
  const keys = new Set(unscheduled.map(({ clusterId, datacenter }) => `${clusterId}/${datacenter}`));
  const level = levelOf({ views, unreached });
  // A restore isn't finished while lookups return dead hosts or snapshots fail.
  const alerts = useQuery(alertsQuery).data?.alarms ?? [];
  const stale = alerts.find(({ condition, endedAt }) => condition === "repairs" && endedAt === null);
  const isStale = level !== "bad" && stale !== undefined;
  return (
    <Panel className={classes.verdict} aria-label="Summary">
      <Glyph {...glyphs[isStale ? "bad" : level]} size="lg" />
      <div className="grow">
        <h1>{isStale ? shortTitle(stale).replace(/\.$/, "") : verdictTitle(views, unreached)}</h1>
        <p>{isStale ? stale.detail : verdictDetail(views, now, keys)}</p>
      </div>
      {checkedAt !== null && (
        <div className={`t3 fs12 ${classes.checked}`}>
          Checked <Utc at={checkedAt} /> UTC
        </div>
      )}
    </Panel>
  );
}
