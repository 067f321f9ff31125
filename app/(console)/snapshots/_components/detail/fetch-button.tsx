"use client";

import { useAction } from "#app/_client/use-action.ts";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import { fetchArchive } from "../../actions.ts";

/** Downloads an archive from its destination before it is needed. */
export function FetchButton({ row }: { row: SnapshotDetail }) {
  const fetching = useAction(() => fetchArchive({ id: row.id }));
  return (
    <GuardedButton
      permission="snapshot.read"
      scopes={[row]}
      size="xs"
      loading={fetching.isPending}
      onClick={() => fetching.mutate()}
    >
      Download to Snapkeep
    </GuardedButton>
  );
}
