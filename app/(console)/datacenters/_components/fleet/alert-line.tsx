"use client";

import { Button } from "@mantine/core";
import { formatAlertTitle } from "#app/_client/shared-data/alert-queries.ts";
import { Link } from "#app/_ui/controls/link.tsx";
import { ManualLink } from "#app/_ui/controls/manual-link.tsx";
import { StateIcon } from "#app/_ui/status/state-text.tsx";
import { LocalTimes } from "#app/_ui/text/local-times.tsx";
import { Time } from "#app/_ui/text/time.tsx";
import { AlertActionButton, SilenceButton } from "#app/(console)/alerts/index.ts";
import { buildManualTopicHref } from "#core/kernel/text/manual-links.ts";
import type { FleetRow } from "#core/monitoring/datacenters/contract.ts";
import { buildDatacenterHref } from "#core/platform/clusters/names.ts";
import css from "./alert-groups.module.css";
import type { OverviewAlertLine } from "./alert-lines.ts";

/** An alert's sentence and actions, above the table or in the row of its datacenter. */
export function AlertLine({ line }: { line: OverviewAlertLine }) {
  const { severity, condition, detail, since, alerts } = line;
  const title = formatAlertTitle(line);
  return (
    <li className={css.line}>
      <StateIcon state={severity} size={14} label={severity} />
      <p>
        <b>
          <LocalTimes text={title} />
        </b>{" "}
        <LocalTimes text={detail} />{" "}
        <ManualLink href={buildManualTopicHref("alert", condition)} about={title} />
      </p>
      <div className={css.actions}>
        <span className={css.since}>
          since <Time at={since} as="short" />
        </span>
        <AlertActionButton alert={line} />
        <SilenceButton alerts={alerts} />
      </div>
    </li>
  );
}

/** A datacenter's problem while no alert describes it. */
export function DatacenterStatusLine({ row }: { row: FleetRow }) {
  const severity = row.verdict.isInTrouble ? "critical" : "warning";
  return (
    <li className={css.line}>
      <StateIcon state={severity} size={14} label={severity} />
      <p>
        <b>
          <LocalTimes text={`${row.verdict.headline}.`} />
        </b>
      </p>
      <div className={css.actions}>
        <Button size="xs" component={Link} href={buildDatacenterHref(row)}>
          Show details
        </Button>
      </div>
    </li>
  );
}
