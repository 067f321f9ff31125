"use client";
import { useQuery } from "@tanstack/react-query";
import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import { Link } from "#app/_ui/controls/link.tsx";
import { Panel, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { StateText } from "#app/_ui/status/state-text.tsx";
import { formatNumber } from "#app/_ui/text/format.ts";
import { Time, useTimeFormatters } from "#app/_ui/text/time.tsx";
import type { RecentRuns } from "#core/backup/schedules/contract.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { toRunBadge } from "../_lib/run-text.ts";
import { recentRunsQuery } from "../queries.ts";
import css from "./watch.module.css";

const shownMost = 4;

/** Runs of the last 30 days without a good snapshot, grouped by reason. */
export function BadRunsPanel() {
  const { data } = useQuery(recentRunsQuery);
  if (data === undefined || data.count === 0) return null;
  const { count, badCount, bad } = data;
  if (bad.length === 0)
    return <p className={css.quiet}>Every run in the last 30 days produced a good snapshot.</p>;
  return (
    <Panel aria-label="Runs with problems">
      <PanelHeader
        title="Runs with problems"
        sub={`${formatNumber(badCount)} of ${formatCountWithNoun(count, "run")} in the last 30 days`}
      />
      <ul className={`lines ${css.list}`} aria-label="Runs without a good snapshot">
        {bad.slice(0, shownMost).map((run) => (
          <Line key={run.id} run={run} />
        ))}
      </ul>
    </Panel>
  );
}

function Line({ run }: { run: RecentRuns["bad"][number] }) {
  const times = useTimeFormatters();
  const { clusterId, datacenter, snapshotId, dueAt, text, runs, state } = run;
  const { name, word } = toRunBadge(state);
  const href =
    snapshotId === null
      ? `/schedules/runs?${new URLSearchParams({ clusterId, datacenter })}`
      : `/snapshots/${snapshotId}`;
  const often = runs === 1 ? "" : `This affected ${formatCountWithNoun(runs, "run")}.`;
  return (
    <li>
      <StateText state={name} word={word} className={css.state ?? ""} />
      <div className="grow">
        <div>
          <b className="med">{formatDatacenterLabel(run)}</b> <Time at={dueAt} as="short" />
        </div>
        <small>{[text ?? "", often].filter((part) => part !== "").join(" ")}</small>
      </div>
      <Link
        className="link"
        href={href}
        prefetch={false}
        aria-label={`Open the run of ${formatDatacenterLabel(run)}, ${times.short(dueAt)}`}
      >
        Open
      </Link>
    </li>
  );
}
