"use client";

import { IconAlertTriangle } from "@tabler/icons-react";
import { buildDifferencesHref } from "#app/_client/url/restore-url.ts";
import { Link } from "#app/_ui/controls/link.tsx";
import { Panel } from "#app/_ui/layout/panel.tsx";
import { describeForeignSource } from "#app/_ui/restores/foreign-source.ts";
import { formatRestorePoint } from "#app/_ui/restores/restore-text.ts";
import { Note } from "#app/_ui/status/note.tsx";
import { ProgressBar } from "#app/_ui/status/progress-bar.tsx";
import { formatNumber } from "#app/_ui/text/format.ts";
import { useTimeFormatters } from "#app/_ui/text/time.tsx";
import type { Times } from "#app/_ui/text/times.ts";
import { ensureFullStop } from "#core/kernel/text/sentence.ts";
import type { PreflightView } from "#core/restore/full/contract.ts";
import { describeImpact } from "../../_lib/impact-text.ts";
import { describePreflightPhase, isTargetEmpty } from "../../_lib/preflight-text.ts";
import classes from "./impact.module.css";
import { ImpactRows } from "./impact-rows.tsx";

type Props = {
  preflight: PreflightView | undefined;
  /** The target. */
  name: string;
  /** The time of the snapshot. */
  takenAt: string | null;
  /** Whether a preflight is being started. */
  isStarting: boolean;
};

/** What a full restore does to the target. It is red even without differences, because all data is replaced. */
export function ImpactPanel({ preflight, name, takenAt, isStarting }: Props) {
  const times = useTimeFormatters();
  const source = describeForeignSource(preflight?.origin);
  const time = formatRestorePoint(takenAt, times);
  const from = source === null ? time : `${source}, as of ${time}`;
  if (isTargetEmpty(preflight))
    return (
      <Note title={`The preflight found ${name} empty.`}>
        The restore fills it with all data from {from}.
      </Note>
    );
  const impact = preflight?.impact ?? null;
  const isChecking =
    impact === null && (preflight === undefined ? isStarting : preflight.state === "running");
  const comparison = preflight !== undefined && (
    <span className={classes.partial}>
      To restore only some keys:{" "}
      <Link className="link" href={buildDifferencesHref(preflight.snapshot.id, preflight.target)}>
        Compare with now
      </Link>
    </span>
  );
  return (
    <Panel aria-label="Impact" aria-busy={isChecking} className={classes.impact}>
      <div className={classes.head}>
        <span className={classes.glyph}>
          <IconAlertTriangle aria-hidden />
        </span>
        <div className="grow">
          <h2>{isChecking ? "Checking the impact…" : formatImpactHeading(preflight, times)}</h2>
          <p>
            <b>A restore replaces all data in {name}.</b> KV, catalog, ACLs, sessions, prepared queries and
            config entries are all {source === null ? "reset to" : "replaced by those from"} {from}.
            {impact !== null &&
              impact.replicated > 0 &&
              ` The primary datacenter will replicate ${formatNumber(impact.replicated)} of the changed records again.`}
          </p>
        </div>
      </div>
      {isChecking && <Progress preflight={preflight} />}
      {!isChecking && impact === null && (
        <footer className={classes.footer}>
          <span className="t2">{explainUnknownImpact(preflight)}</span>
          {comparison}
        </footer>
      )}
      {preflight !== undefined && impact !== null && (
        <ImpactRows preflight={preflight} impact={impact}>
          {comparison}
        </ImpactRows>
      )}
    </Panel>
  );
}

function formatImpactHeading(preflight: PreflightView | undefined, times: Times): string {
  if (!preflight?.impact) return "The impact is unknown";
  return (
    describeImpact(preflight.impact, preflight.isCopy) ||
    `No differences as of ${times.exact(preflight.impact.readAt)}`
  );
}

function explainUnknownImpact(preflight: PreflightView | undefined): string {
  if (preflight === undefined) return "The preflight hasn't run yet.";
  const { lines, failureText } = preflight;
  const cause =
    lines.find(({ name, result }) => name === "impact" && result !== "pass") ??
    lines.find(({ result }) => result === "block");
  const reason = failureText ?? cause?.title;
  return `Could not compare with the live data.${reason === undefined ? "" : ` ${ensureFullStop(reason)}`}`;
}

function Progress({ preflight }: Pick<Props, "preflight">) {
  const percent = preflight?.progress == null ? null : preflight.progress * 100;
  return (
    <div className={classes.progress}>
      <div className="row between fs12 t2">
        <span>{preflight === undefined ? "Starting the preflight" : describePreflightPhase(preflight)}</span>
        {percent !== null && <span className="tn">{Math.floor(percent)}%</span>}
      </div>
      <ProgressBar percent={percent} label="Preflight" />
    </div>
  );
}
