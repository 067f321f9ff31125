import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import { Note } from "#app/_ui/status/note.tsx";
import { formatSnapshotDatacenter } from "#app/_ui/text/snapshot-name.ts";
import { useTimeFormatters } from "#app/_ui/text/time.tsx";
import { type Datacenter, toScopeKey } from "#core/kernel/operations/scope.ts";
import { type DisplayedSide, describeSideSnapshot } from "../_lib/side-text.ts";
import type { ComparisonState } from "./use-comparison.ts";

/** An unlabelled upload can be from any cluster. */
const areKnownAndDifferent = (a: string | null, b: string | null): boolean =>
  a !== null && b !== null && a !== b;

/**
 * Important notes about the sides, shown before the results.
 * @param target the datacenter that the user has chosen for a restore.
 */
export function SideNotes({ state, target }: { state: ComparisonState; target: Datacenter | null }) {
  const { side: a } = state.a;
  const { side: b } = state.b;
  if (a === null || b === null) return null;
  const areApart =
    areKnownAndDifferent(a.datacenter, b.datacenter) || areKnownAndDifferent(a.clusterId, b.clusterId);
  return (
    <>
      <Unsound side={a} />
      <Unsound side={b} />
      {areApart && (
        <Note tone="warn" title="Different datacenters.">
          Expect many differences between{" "}
          {a.datacenter === null ? "the uploaded file" : formatSnapshotDatacenter(a)} and{" "}
          {b.datacenter === null ? "the uploaded file" : formatSnapshotDatacenter(b)}.
        </Note>
      )}
      {target !== null && toScopeKey(target) !== toScopeKey(b) && (
        <Note tone="warn" title={`This list doesn't show the values in ${formatDatacenterLabel(target)}.`}>
          The plan shows what the restore changes there.
        </Note>
      )}
    </>
  );
}

function Unsound({ side }: { side: DisplayedSide }) {
  const name = describeSideSnapshot(side, useTimeFormatters());
  if (side.state === "corrupt") {
    return (
      <Note tone="bad" title={`${name} is corrupt.`}>
        Its checksums no longer match. These differences were recorded while it was intact.
      </Note>
    );
  }
  if (side.state === "archiveMissing") {
    return (
      <Note tone="bad" title={`${name} has lost its archive.`}>
        These differences were recorded before the archive went missing.
      </Note>
    );
  }
  if (side.state === "stale") {
    return (
      <Note tone="warn" title={`${name} is stale.`}>
        It was taken from a server that lagged behind the leader, so recent writes may be missing.
      </Note>
    );
  }
  return null;
}
