"use client";

import { IconPlayerStop } from "@tabler/icons-react";
import { useAction } from "#app/_client/use-action.ts";
import { CopyButton } from "#app/_ui/controls/copy-button.tsx";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { Panel } from "#app/_ui/layout/panel.tsx";
import layout from "#app/_ui/restores/restore-page.module.css";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { Glyph } from "#app/_ui/status/glyph.tsx";
import { states } from "#app/_ui/status/states.ts";
import { formatDuration } from "#app/_ui/text/format.ts";
import { Ago, Time, useTimes } from "#app/_ui/text/time.tsx";
import type { RestoreDetail } from "#core/restore/full/contract.ts";
import { appliedAt } from "../_lib/step-phases.tsx";
import { useOutageAlert } from "../_lib/use-outage-alert.ts";
import { verdictWords } from "../_lib/verdict-words.ts";
import { cancelRestore } from "../actions.ts";

/** Says first how the restore stands, and what that means for the data. */
export function VerdictPanel({ row }: { row: RestoreDetail }) {
  const times = useTimes();
  const words = verdictWords(row, times, useOutageAlert(row));
  return (
    <Panel aria-label="Result">
      <div className={layout.verdict}>
        <Glyph tone={words.tone} icon={states[words.name].icon} size="lg" />
        <div className="grow">
          <h2>{words.title}</h2>
          <p>{words.meaning}</p>
        </div>
        <Side row={row} />
      </div>
      {row.outcomeText !== null && row.state !== "succeeded" && (
        <div className="row" style={{ padding: "0 20px 16px", alignItems: "flex-start" }}>
          <pre className={`${layout.raw} grow`}>{row.outcomeText}</pre>
          <CopyButton text={row.outcomeText} label="Copy details" />
        </div>
      )}
    </Panel>
  );
}

function Side({ row }: { row: RestoreDetail }) {
  if (row.state === "running" || row.state === "waiting") return <Cancel row={row} />;
  if (row.state === "interrupted") {
    return (
      <div className={layout.verdictSide}>
        started <Time at={row.startedAt} />
      </div>
    );
  }
  const applied = row.state === "succeeded" ? appliedAt(row) : null;
  const tookMs = row.finishedAt === null ? null : Date.parse(row.finishedAt) - Date.parse(row.startedAt);
  return (
    <div className={layout.verdictSide}>
      {applied === null ? "Ended " : "Applied "}
      <Time at={applied ?? row.finishedAt} />
      {tookMs !== null && (
        <>
          <br />
          took {formatDuration(tookMs)} in total
        </>
      )}
    </div>
  );
}

/** Shown until the first byte is sent to Consul, because the restore can't be cancelled after that. */
function Cancel({ row }: { row: RestoreDetail }) {
  const cancel = useAction(() => cancelRestore({ id: row.id }));
  return (
    <div className={layout.verdictAct}>
      {row.cancellable && (
        <GuardedButton
          permission="restore.run"
          scopes={[row]}
          size="xs"
          leftSection={<IconPlayerStop size={14} aria-hidden />}
          loading={cancel.isPending}
          onClick={() => cancel.mutate()}
        >
          {row.returnOf === null ? "Cancel restore" : "Cancel rollback"}
        </GuardedButton>
      )}
      <span className="t3 fs12">
        {row.state === "waiting" ? "asked" : "started"} <Ago at={row.startedAt} suffix=" ago" />
      </span>
      {cancel.isError && <ErrorNote title="Could not cancel the restore." error={cancel.error} />}
    </div>
  );
}
