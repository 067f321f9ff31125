"use client";

import { IconChevronDown } from "@tabler/icons-react";
import { useState } from "react";
import { shortTitle } from "#app/_client/alert-queries.ts";
import { datacenterLabel } from "#app/_client/datacenter-label.ts";
import { Link } from "#app/_ui/controls/link.tsx";
import { ManualLink } from "#app/_ui/controls/manual-link.tsx";
import { Panel } from "#app/_ui/layout/panel.tsx";
import { StateIcon, StateText } from "#app/_ui/status/state-text.tsx";
import { LocalTimes } from "#app/_ui/text/local-times.tsx";
import { Time } from "#app/_ui/text/time.tsx";
import { ConditionAct, SilenceButton } from "#app/(console)/alerts/index.ts";
import { topicHref } from "#core/kernel/manual.ts";
import { keyOf } from "#core/kernel/permission.ts";
import { countOf } from "#core/kernel/words.ts";
import type { AlertGroup } from "#core/monitoring/datacenters/contract.ts";
import { datacenterHref } from "#core/platform/clusters/names.ts";
import css from "./alert-groups.module.css";

/** With more, the table would start below the first screen. */
const shownFirst = 6;

/** One row for each cause, worst first. */
export function AlertGroups({ groups }: { groups: readonly AlertGroup[] }) {
  const [isWhole, setWhole] = useState(false);
  const folded = groups.slice(shownFirst);
  const critical = folded.filter(({ severity }) => severity === "critical").length;
  return (
    <Panel className={css.panel}>
      <ul aria-label="Alerts by cause">
        {(isWhole ? groups : groups.slice(0, shownFirst)).map((group) => (
          <Group key={group.id} group={group} />
        ))}
      </ul>
      {folded.length > 0 && (
        <button type="button" className={css.more} aria-expanded={isWhole} onClick={() => setWhole(!isWhole)}>
          {isWhole ? "Show fewer" : `Show ${folded.length} more`}
          {!isWhole && critical > 0 && <span className="c-bad">{critical} critical</span>}
          <IconChevronDown size={12} aria-hidden />
        </button>
      )}
    </Panel>
  );
}

function Group({ group }: { group: AlertGroup }) {
  const { severity, title, detail, since, action, datacenters, alerts } = group;
  const [isOpen, setOpen] = useState(false);
  const only = datacenters.length === 1 ? datacenters[0] : undefined;
  return (
    <li className={css.group}>
      <StateText state={severity} />
      <p className={css.words}>
        <b className="med">
          <LocalTimes text={title} />
        </b>{" "}
        <span className="t3">
          <LocalTimes text={detail} />
        </span>{" "}
        {alerts[0] !== undefined && (
          <ManualLink href={topicHref("alert", alerts[0].condition)} about={title} />
        )}
      </p>
      <div className={css.where}>
        {only !== undefined && <Link href={datacenterHref(only)}>{datacenterLabel(only)}</Link>}
        {datacenters.length > 1 && (
          <button type="button" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
            {countOf(datacenters.length, "datacenter")}
            <IconChevronDown size={12} aria-hidden />
          </button>
        )}
      </div>
      <span className={css.since}>
        since <Time at={since} as="short" />
      </span>
      <div className={css.act}>
        <ConditionAct alert={{ clusterId: null, datacenter: null, ...only, action }} />
      </div>
      <div className={css.silence}>
        <SilenceButton alerts={alerts} />
      </div>
      {isOpen && datacenters.length > 1 && <Members group={group} />}
    </li>
  );
}

/** Each datacenter with its first alert. An alert of the cluster has no more to say about one of them. */
function Members({ group: { datacenters, alerts, action } }: { group: AlertGroup }) {
  const firstOf = new Map(alerts.toReversed().map((alert) => [keyOf(alert), alert]));
  return (
    <ul className={css.members}>
      {datacenters.map((dc) => {
        const alert = firstOf.get(keyOf(dc));
        return (
          <li key={keyOf(dc)}>
            {alert !== undefined && <StateIcon state={alert.severity} size={14} label={alert.severity} />}
            <p className="grow">
              <Link className="link" href={datacenterHref(dc)}>
                {alert === undefined ? datacenterLabel(dc) : <LocalTimes text={shortTitle(alert)} />}
              </Link>{" "}
              <span className="t3">
                <LocalTimes text={alert?.detail ?? ""} />
              </span>
            </p>
            {alert !== undefined && action === null && <ConditionAct alert={alert} />}
          </li>
        );
      })}
    </ul>
  );
}
