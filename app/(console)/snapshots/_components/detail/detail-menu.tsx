"use client";

import {
  IconCopy,
  IconFlask2,
  IconGitCompare,
  IconPencil,
  IconPinned,
  IconPinnedOff,
  IconTrash,
} from "@tabler/icons-react";
import { useAccessDecider } from "#app/_client/session/viewer.tsx";
import {
  explainNoArchive,
  explainNotRestorable,
  isArchiveExpected,
  isSnapshotInProgress,
} from "#app/_client/shared-data/snapshot-state.ts";
import { buildDifferencesHref } from "#app/_client/url/restore-url.ts";
import { ActionMenu, type MenuAction } from "#app/_ui/popups/action-menu.tsx";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import type { Permission } from "#core/kernel/operations/permission.ts";
import { buildNewCopyHref } from "#core/restore/full/names.ts";
import { useCopyRestoreBlocker } from "../../_lib/use-copy-restore-blocker.ts";
import { usePinSnapshot } from "../../_lib/use-snapshot-actions.tsx";

type Props = { row: SnapshotDetail; onDrill: () => void; onNote: () => void; onDelete: () => void };

export function DetailMenu({ row, onDrill, onNote, onDelete }: Props) {
  const decide = useAccessDecider();
  const pin = usePinSnapshot();
  const whyNoCopy = useCopyRestoreBlocker(row);
  function explainDisabled(permission: Permission, reason: string | null): string | null {
    const decision = decide(permission, row);
    return decision.allowed ? reason : decision.reason;
  }
  const inProgress = isSnapshotInProgress(row) ? "Still in progress" : null;
  const actions: MenuAction[] = [
    {
      label: "Compare with now",
      icon: IconGitCompare,
      href: buildDifferencesHref(row.id),
      disabledReason: explainDisabled("snapshot.take", explainNotRestorable(row)),
    },
    {
      label: "Compare…",
      icon: IconGitCompare,
      href: `/comparisons?a=${row.id}`,
      disabledReason: explainNoArchive(row),
    },
    {
      label: "Copy into…",
      icon: IconCopy,
      href: buildNewCopyHref(row.id),
      disabledReason: explainDisabled("restore.run", whyNoCopy),
    },
    {
      label: "Run drill…",
      icon: IconFlask2,
      onSelect: onDrill,
      disabledReason: explainDisabled("drill.run", explainNoArchive(row)),
    },
    {
      label: row.pinned ? "Unpin" : "Pin",
      icon: row.pinned ? IconPinnedOff : IconPinned,
      rule: true,
      onSelect: () => pin.mutate({ row, pinned: !row.pinned }),
      disabledReason: explainDisabled("snapshot.pin", isArchiveExpected(row) ? null : explainNoArchive(row)),
    },
    {
      label: row.note === "" ? "Add note" : "Edit note",
      icon: IconPencil,
      onSelect: onNote,
      disabledReason: explainDisabled("snapshot.pin", null),
    },
    {
      label: "Delete…",
      icon: IconTrash,
      rule: true,
      danger: true,
      onSelect: onDelete,
      disabledReason: explainDisabled(
        "snapshot.delete",
        row.pinned ? "Pinned snapshots can't be deleted" : inProgress,
      ),
    },
  ];
  return <ActionMenu label="More actions" size="sm" variant="default" actions={actions} />;
}
