"use client";
import { formatAlertTitle } from "#app/_client/alert-queries.ts";
import { Panel, PanelBody, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { StateText } from "#app/_ui/status/state-text.tsx";
import { LocalTimes } from "#app/_ui/text/local-times.tsx";
import { Time } from "#app/_ui/text/time.tsx";
import type { AlertView } from "#core/monitoring/alerts/contract.ts";
import css from "./alerts.module.css";

/** The recently resolved alerts. */
export function ResolvedPanel({ alerts }: { alerts: readonly AlertView[] }) {
  const over = alerts.filter(({ endedAt }) => endedAt !== null);
  return (
    <Panel>
      <PanelHeader title="Recently resolved" />
      {over.length === 0 && (
        <PanelBody className="t2">No warnings or critical alerts have been resolved yet.</PanelBody>
      )}
      <ul className={`lines ${css.list} ${css.resolved}`} aria-label="Recently resolved alerts">
        {over.map((alert) => (
          <li key={alert.id}>
            <StateText state="done" word="Resolved" />
            <div>
              <b className="med">
                <LocalTimes text={formatAlertTitle(alert)} />
              </b>
              <small>
                <LocalTimes text={alert.detail} />
              </small>
            </div>
            <span className="tn t3">
              <Time at={alert.since} as="short" /> to <Time at={alert.endedAt} as="short" />
            </span>
          </li>
        ))}
      </ul>
    </Panel>
  );
}
