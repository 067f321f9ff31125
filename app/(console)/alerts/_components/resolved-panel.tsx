"use client";
import { shortTitle } from "#app/_client/alert-queries.ts";
import { Panel, PanelBody, PanelHeader } from "#app/_ui/panel.tsx";
import { ShortTimes } from "#app/_ui/short-times.tsx";
import { StateText } from "#app/_ui/state-text.tsx";
import { Utc } from "#app/_ui/time.tsx";
import type { AlarmView } from "#core/notifications/contract.ts";
import css from "./alerts.module.css";

/** The recently resolved alerts. */
export function ResolvedPanel({ alarms }: { alarms: readonly AlarmView[] }) {
  const over = alarms.filter(({ endedAt }) => endedAt !== null);
  return (
    <Panel>
      <PanelHeader title="Recently resolved" />
      {over.length === 0 && (
        <PanelBody className="t2">No critical alert or warning was resolved yet.</PanelBody>
      )}
      <ul className={`lines ${css.list} ${css.resolved}`} aria-label="Recently resolved alerts">
        {over.map((alarm) => (
          <li key={alarm.id}>
            <StateText state="done" word="Resolved" />
            <div>
              <b className="med">
                <ShortTimes text={shortTitle(alarm)} />
              </b>
              <small>
                <ShortTimes text={alarm.detail} />
              </small>
            </div>
            <span className="tn t3">
              <Utc at={alarm.since} as="short" /> to <Utc at={alarm.endedAt} as="short" />
            </span>
          </li>
        ))}
      </ul>
    </Panel>
  );
}
