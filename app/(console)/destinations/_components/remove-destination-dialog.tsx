"use client";
import { useQuery } from "@tanstack/react-query";
import type { DialogProps } from "#app/_ui/dialogs/action-dialog.tsx";
import { RemoveDialog } from "#app/_ui/dialogs/remove-dialog.tsx";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import { formatShortSnapshotName } from "#app/_ui/text/snapshot-name.ts";
import { useTimeFormatters } from "#app/_ui/text/time.tsx";
import type { Destination, SoleCopies } from "#core/backup/destinations/contract.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { formatMoreSuffix } from "#core/restore/partial/sentence.ts";
import { removeDestination } from "../actions.ts";
import { soleCopiesQuery } from "../queries.ts";

type Props = DialogProps & { destination: Destination };

export function RemoveDestinationDialog({ destination, ...common }: Props) {
  // Read again for each dialog, but not after the removal, when the destination is gone.
  const { data, error } = useQuery({
    ...soleCopiesQuery(destination.id),
    subscribed: common.opened,
    staleTime: "static",
    gcTime: 0,
  });
  return (
    <RemoveDialog
      what={destination.name}
      remove={() => removeDestination({ id: destination.id })}
      details={<SoleCopiesNote data={data} error={error} />}
      blocked={data?.removalObstacle ? "Archives would be lost" : null}
      {...common}
    >
      Snapkeep stops copying to this destination and removes it from the list. Existing copies are not
      deleted, but Snapkeep can no longer bring back a deleted snapshot from them.
      {destination.isSealed && (
        <b className="med">
          {" "}
          They are encrypted, so you will need this destination's recovery kit to read them.
        </b>
      )}
    </RemoveDialog>
  );
}

function SoleCopiesNote({ data, error }: { data: SoleCopies | undefined; error: Error | null }) {
  const times = useTimeFormatters();
  if (error !== null) return <ErrorNote title="Could not check which snapshots only it has." error={error} />;
  if (data === undefined) return <p className="t2">Checking which snapshots only it has…</p>;
  const { count, latest, removalObstacle } = data;
  if (removalObstacle !== null)
    return (
      <Note tone="bad" title="It can't be removed yet.">
        {removalObstacle}
      </Note>
    );
  if (count === 0) return <p className="t2">No snapshot is stored only there.</p>;
  return (
    <Note
      tone="warn"
      title={`${formatCountWithNoun(count, "snapshot is", "snapshots are")} stored only there:`}
    >
      {latest.map((copy) => formatShortSnapshotName(copy, times)).join(", ")}
      {formatMoreSuffix(count - latest.length)}
    </Note>
  );
}
