"use client";

import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import { Panel, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import { useNow } from "#app/_ui/text/time.tsx";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { ensureFullStop } from "#core/kernel/text/sentence.ts";
import type { PreflightView } from "#core/restore/full/contract.ts";
import { isPreflightOutdated } from "../../_lib/preflight-text.ts";
import classes from "../restores.module.css";
import { type CheckActions, CheckLine } from "./check-line.tsx";

/** What prevents the restore: a failed or outdated preflight, and its blockers. */
export function PreflightBlockers({
  preflight,
  again,
  onToken,
}: CheckActions & { preflight: PreflightView }) {
  const now = useNow(10_000);
  const blockers = preflight.lines.filter(({ result }) => result === "block");
  return (
    <>
      {preflight.state === "failed" && (
        <Note tone="bad" role="alert" title="The preflight failed.">
          {ensureFullStop(preflight.failureText ?? "")} No data was changed. Run the preflight again.
        </Note>
      )}
      {preflight.state === "ready" && isPreflightOutdated(preflight, now) && (
        <Note tone="warn" role="status" title="This preflight is out of date.">
          {formatDatacenterLabel(preflight.target)} may have changed since then.
          {preflight.restoreId === null && " Run the preflight again."}
        </Note>
      )}
      {blockers.length > 0 && (
        <Panel className={classes.blockers}>
          <PanelHeader title={formatCountWithNoun(blockers.length, "blocker")} />
          <ul className={`lines ${classes.checks}`} aria-label="Blockers">
            {blockers.map((line) => (
              <CheckLine
                key={line.name}
                line={line}
                snapshotId={preflight.snapshot.id}
                again={preflight.state === "running" ? null : again}
                onToken={onToken}
              />
            ))}
          </ul>
        </Panel>
      )}
    </>
  );
}
