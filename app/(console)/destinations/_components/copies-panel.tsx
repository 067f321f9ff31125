"use client";
import { useRouter } from "next/navigation";
import { awaitActionData } from "#app/_client/server-actions/action-result.ts";
import { useAction } from "#app/_client/server-actions/use-action.ts";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { Link } from "#app/_ui/controls/link.tsx";
import { createStateColumn, datacenterColumn } from "#app/_ui/lists/job-columns.tsx";
import { PagedTable } from "#app/_ui/lists/paged-table.tsx";
import { toCopyBadge } from "#app/_ui/status/copy-state.ts";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import type { TableColumn } from "#app/_ui/table/column.ts";
import { formatBytes } from "#app/_ui/text/format.ts";
import { Time } from "#app/_ui/text/time.tsx";
import type { CopyPage } from "#core/backup/destinations/contract.ts";
import { bringBack } from "../actions.ts";
import { CopyLockText } from "./copy-lock-text.tsx";

type Copy = CopyPage["rows"][number];
type Props = { page: CopyPage; cursor: string | null; onCursor: (cursor: string | null) => void };

/** Every copy, also of snapshots that were deleted in Snapkeep. */
export function CopiesPanel(props: Props) {
  const router = useRouter();
  const bringBackMutation = useAction({
    mutationFn: (id: string) => awaitActionData(bringBack({ id })),
    onSuccess: ({ snapshotId }) => router.push(`/snapshots/${snapshotId}`),
  });
  const details: TableColumn<Copy> = {
    head: "Details",
    className: "t2",
    wraps: true,
    phone: "line",
    cell: (copy) => (
      <>
        {copy.text} <CopyLockText copy={copy} />
        {isGoodCopyOfRemovedSnapshot(copy) && (
          <BringBack
            copy={copy}
            busy={bringBackMutation.isPending && bringBackMutation.variables === copy.id}
            onBack={bringBackMutation.mutate}
          />
        )}
      </>
    ),
  };
  return (
    <>
      <ErrorNote title="Could not restore the snapshot to the history." error={bringBackMutation.error} />
      <PagedTable label="Copies" {...props} columns={[...columns, details]} />
    </>
  );
}

const columns: readonly TableColumn<Copy>[] = [
  createStateColumn(({ state }) => toCopyBadge(state)),
  {
    head: "Snapshot",
    sorted: "descending",
    className: "tn",
    phone: "side",
    cell: (copy) => <Taken copy={copy} />,
  },
  datacenterColumn,
  { head: "Destination", cell: ({ destinationName }) => destinationName },
  { head: "Size", numeric: true, phone: "value", cell: ({ bytes }) => formatBytes(bytes) },
  {
    head: "Last verified",
    className: "tn",
    cell: ({ checkedAt }) => checkedAt && <Time at={checkedAt} as="short" />,
  },
];

function Taken({ copy: { leftAt, snapshotId, takenAt } }: { copy: Copy }) {
  const time = <Time at={takenAt} as="short" />;
  if (leftAt !== null) return time;
  return (
    <Link href={`/snapshots/${snapshotId}`} prefetch={false} data-opens>
      {time}
    </Link>
  );
}

const isGoodCopyOfRemovedSnapshot = ({ leftAt, state }: Copy): boolean => leftAt !== null && state === "good";

function BringBack({ copy, busy, onBack }: { copy: Copy; busy: boolean; onBack: (id: string) => void }) {
  return (
    <>
      Snapshot deleted.{" "}
      <GuardedButton
        permission="snapshot.upload"
        scopes={[copy]}
        size="xs"
        loading={busy}
        onClick={() => onBack(copy.id)}
      >
        Restore to history
      </GuardedButton>
    </>
  );
}
