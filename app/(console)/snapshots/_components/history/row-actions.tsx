"use client";

import {
  IconDownload,
  IconFolderOpen,
  IconPinned,
  IconPinnedOff,
  IconRestore,
  IconTrash,
} from "@tabler/icons-react";
import { useCan } from "#app/_client/session/use-viewer.ts";
import {
  explainNoArchive,
  explainNotRestorable,
  isArchiveExpected,
  isSnapshotInProgress,
} from "#app/_client/shared-data/snapshot-state.ts";
import { buildRestoreOptionsHref } from "#app/_client/url/restore-url.ts";
import { ActionItems, type MenuAction } from "#app/_ui/popups/action-menu.tsx";
import type { SnapshotRow } from "#core/backup/snapshots/contract.ts";
import type { Permission } from "#core/kernel/operations/permission.ts";
import type { Scope } from "#core/kernel/operations/scope.ts";

/**
 * Actions that the page runs for a menu or the selection bar. The functions don't change, so rows don't render again.
 */
export type SnapshotRowHandlers = {
  download: (row: SnapshotRow) => void;
  pin: (row: SnapshotRow, pinned: boolean) => void;
  remove: (rows: readonly SnapshotRow[]) => void;
};

type Props = { row: SnapshotRow; acts: SnapshotRowHandlers };

/** The actions of one row. Disabled ones stay visible with the reason. */
export function RowActions({ row, acts }: Props) {
  const disabledReasons = useDisabledReasons(row);
  const actions: MenuAction[] = [
    { label: "Open", icon: IconFolderOpen, href: `/snapshots/${row.id}` },
    {
      label: "Download",
      icon: IconDownload,
      disabledReason: disabledReasons.download,
      onSelect: () => acts.download(row),
    },
    {
      label: row.pinned ? "Unpin" : "Pin",
      icon: row.pinned ? IconPinnedOff : IconPinned,
      disabledReason: disabledReasons.pin,
      onSelect: () => acts.pin(row, !row.pinned),
    },
    {
      label: "Restore…",
      icon: IconRestore,
      disabledReason: disabledReasons.restore,
      href: buildRestoreOptionsHref(row.id),
    },
    {
      label: "Delete…",
      icon: IconTrash,
      danger: true,
      rule: true,
      disabledReason: disabledReasons.remove,
      onSelect: () => acts.remove([row]),
    },
  ];
  return <ActionItems actions={actions} />;
}

/** The reason why each action is disabled, permissions first; null if it is enabled. */
function useDisabledReasons(row: SnapshotRow) {
  const noArchive = explainNoArchive(row);
  const cannotPin = isArchiveExpected(row) ? null : noArchive;
  const cannotDelete = isSnapshotInProgress(row) ? "Still in progress" : null;
  return {
    download: useDisabledReason("snapshot.download", row, noArchive),
    pin: useDisabledReason("snapshot.pin", row, cannotPin),
    restore: useDisabledReason("restore.run", row, explainNotRestorable(row)),
    remove: useDisabledReason(
      "snapshot.delete",
      row,
      row.pinned ? "Pinned snapshots can't be deleted" : cannotDelete,
    ),
  };
}

function useDisabledReason(permission: Permission, scope: Scope, reason: string | null): string | null {
  const decision = useCan(permission, scope);
  return decision.allowed ? reason : decision.reason;
}
