import { Note } from "#app/_ui/status/note.tsx";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type { NeededSnapshotsState } from "../_lib/use-needed-snapshots.ts";

type Props = { needs: NeededSnapshotsState; formatSnapshotName: (snapshotId: string) => string };

/** Warns before the deletion of snapshots that an open loss or an offer needs. */
export function NeededSnapshotNotes({ needs: { rows, hasFailed }, formatSnapshotName }: Props) {
  const blockedRows = rows.filter(({ blocksDeletion }) => blocksDeletion);
  const deletableRows = rows.filter(({ blocksDeletion }) => !blocksDeletion);
  const renderReasons = (neededRows: NeededSnapshotsState["rows"]) =>
    neededRows.map(({ snapshotId, text }) => (
      <span key={snapshotId} style={{ display: "block", overflowWrap: "anywhere" }}>
        <span className="med">{formatSnapshotName(snapshotId)}</span>: <bdi>{text}</bdi>
      </span>
    ));
  return (
    <>
      {hasFailed && (
        <Note tone="warn" title="Could not check for losses.">
          A snapshot may be the last one with records that were deleted from Consul.
        </Note>
      )}
      {deletableRows.length > 0 && (
        <Note
          tone="bad"
          title={`You are deleting ${formatCountWithNoun(deletableRows.length, "snapshot that is", "snapshots that are")} still needed.`}
        >
          {renderReasons(deletableRows)}
          Restore the data first, unless you no longer need it.
        </Note>
      )}
      {blockedRows.length > 0 && (
        <Note
          tone="warn"
          title={`${formatCountWithNoun(blockedRows.length, "snapshot")} will be kept for a critical loss.`}
        >
          {renderReasons(blockedRows)}
        </Note>
      )}
    </>
  );
}
