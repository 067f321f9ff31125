"use client";

import { Button } from "@mantine/core";
import { Link } from "#app/_ui/controls/link.tsx";
import { ResultPanel } from "#app/_ui/restores/result-panel.tsx";
import { Announcement } from "#app/_ui/status/announcement.tsx";
import { useTimes } from "#app/_ui/text/time.tsx";
import type { RestoreDetail } from "#core/restore/full/contract.ts";
import { relabelOutcomeDatacenter } from "../_lib/stored-text.ts";
import { useOutageAlert } from "../_lib/use-outage-alert.ts";
import { describeRestoreResult } from "../_lib/verdict-words.ts";
import { CheckAgain } from "./check-again.tsx";
import { NextAction } from "./next-action.tsx";
import { Rollback } from "./rollback.tsx";

/** Says how the restore stands, what that means for the data, and what the user can do next. */
export function VerdictPanel({ row }: { row: RestoreDetail }) {
  const { title, meaning, ...state } = describeRestoreResult(row, useTimes(), useOutageAlert(row));
  return (
    <>
      <ResultPanel
        label="Result"
        state={state}
        title={title}
        meaning={meaning}
        errorText={
          row.state === "succeeded" || row.isRolledBack || row.outcomeText === null
            ? null
            : relabelOutcomeDatacenter(row.outcomeText, row)
        }
        actions={<Actions row={row} />}
      />
      <Announcement
        goesOn={row.state === "running" || row.state === "waiting"}
        words={`${title}. ${meaning}`}
      />
    </>
  );
}

function Actions({ row }: { row: RestoreDetail }) {
  if (row.isRolledBack)
    return (
      <Button component={Link} href={`/restores/${row.returnedBy.at(-1)}`}>
        Open the rollback
      </Button>
    );
  if (row.hasMetOtherServers)
    return (
      <>
        <Button variant="primary" component={Link} href="/clusters">
          Check cluster…
        </Button>
        <CheckAgain row={row} isSuggested={false} />
      </>
    );
  return (
    <>
      <CheckAgain row={row} />
      <NextAction row={row} />
      <Rollback row={row} />
    </>
  );
}
