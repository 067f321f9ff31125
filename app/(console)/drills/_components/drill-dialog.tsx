"use client";

import { useQuery } from "@tanstack/react-query";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { ActionDialog, type DialogProps } from "#app/_ui/dialogs/action-dialog.tsx";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import { StateText } from "#app/_ui/status/state-text.tsx";
import { formatExactSnapshotName } from "#app/_ui/text/snapshot-name.ts";
import { useTimeFormatters } from "#app/_ui/text/time.tsx";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import type { DrillAbility } from "#core/restore/drills/contract.ts";
import { startDrill } from "../actions.ts";
import { drillAbilityQuery } from "../queries.ts";

type Props = DialogProps & { row: SnapshotDetail };

/** Explains a drill and whether it can run here. It starts without confirmation, because it touches no cluster. */
export function DrillDialog({ row, ...common }: Props) {
  const times = useTimeFormatters();
  const ability = useQuery(drillAbilityQuery);
  const start = useActionAndRefresh(() => startDrill({ snapshotId: row.id }), common.onClose);
  return (
    <ActionDialog
      {...common}
      title={`Run drill: ${formatExactSnapshotName(row, times)}`}
      act={start}
      verb="Run drill"
      failed="Could not start the drill."
      hint="The drill runs in the background. You can close this page."
      blocked={ability.data?.able === true ? null : "Can't run a drill yet"}
      onAct={start.mutate}
    >
      <p>
        Snapkeep starts a temporary Consul server on the Snapkeep host and restores the snapshot into it. It
        then compares every record, checks a sample of values and removes the server. The drill doesn't touch
        your clusters.
      </p>
      {ability.data === undefined && !ability.isError && (
        <StateText state="running" word="Looking for Consul" />
      )}
      <ErrorNote title="Could not check whether a drill can run." error={ability.error} />
      {ability.data !== undefined && <Ability ability={ability.data} row={row} />}
    </ActionDialog>
  );
}

function Ability({ ability, row }: { ability: DrillAbility; row: SnapshotDetail }) {
  if (!ability.able) {
    return (
      <Note tone="warn" title="Can't run a drill on the Snapkeep host.">
        {ability.problem}
      </Note>
    );
  }
  const other = row.consulVersion !== null && row.consulVersion !== ability.consulVersion;
  return (
    <>
      <StateText state="pass" word={`Found Consul ${ability.consulVersion ?? ""}`} />
      {other && (
        <Note tone="warn" title={`The snapshot is from Consul ${row.consulVersion}.`}>
          The drill proves only that Consul {ability.consulVersion} can restore it.
        </Note>
      )}
    </>
  );
}
